// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/mqtt/crowd.h"

#include <array>
#include <sys/epoll.h>
#include <unistd.h>
#include <utility>

#include "tests/bench/shared/sockets.h"

namespace bench {

namespace {

std::string twoBytes(std::size_t number)
{
    return {static_cast<char>(number >> 8U), static_cast<char>(number)};
}

std::string sized(const std::string& text)
{
    return twoBytes(text.size()) + text;
}

} // namespace

Crowd::Crowd(const std::vector<int>& ports, const std::string& name, int size, bool lasting)
    : poll_(epoll_create1(0))
{
    for (int client = 0; client < size; ++client) {
        const int socket = connectTo(ports[std::size_t(client) % ports.size()]);
        clients_.push_back({.socket = socket});
        epoll_event event{EPOLLIN, {.fd = client}};
        if (epoll_ctl(poll_, EPOLL_CTL_ADD, socket, &event) != 0)
            fail("cannot poll client " + std::to_string(client));
        send(client, 0x10,
             sized("MQTT") + '\4' + (lasting ? '\0' : '\2') + twoBytes(600) +
                 sized(name + std::to_string(client)));
        flush();
    }
}

Crowd::~Crowd()
{
    for (int client = 0; std::cmp_less(client, clients_.size()); ++client)
        send(client, '\xe0', {});
    flush();
    for (const Client& client : clients_)
        close(client.socket);
    close(poll_);
}

void Crowd::send(int client, char first, const std::string& body)
{
    std::string& out = clients_[std::size_t(client)].out;
    if (out.empty())
        unflushed_.push_back(client);
    out += first;
    if (body.size() >= 128)
        out += static_cast<char>(body.size() | 128U);
    out += static_cast<char>(body.size() >= 128 ? body.size() >> 7U : body.size());
    out += body;
}

std::string Crowd::nextId(int client)
{
    return twoBytes(clients_[std::size_t(client)].lastId++ % 65535 + 1);
}

void Crowd::subscribe(int client, const std::string& filter, char qos)
{
    send(client, '\x82', nextId(client) + sized(filter) + qos);
}

void Crowd::publish(int client, const std::string& topic)
{
    send(client, 0x32, sized(topic) + nextId(client) + std::string(128, 'x'));
}

void Crowd::flush()
{
    for (const int number : std::exchange(unflushed_, {})) {
        Client& client = clients_[std::size_t(number)];
        sendAll(client.socket, client.out);
        client.out.clear();
    }
}

void Crowd::take(int client, unsigned first, std::string_view body)
{
    const unsigned type = first >> 4U;
    if ((type == 2 && body.back() != 0) || (type == 9 && body.back() == '\x80'))
        fail("the broker refuses a client or a subscription");
    connected += type == 2 ? 1 : 0;
    received += type == 3 ? 1 : 0;
    acknowledged += type == 4 ? 1 : 0;
    subscribed += type == 9 ? 1 : 0;
    if (type == 3 && (first & 6U) != 0)
        send(client, 0x40, std::string(body.substr(2 + static_cast<unsigned char>(body[1]), 2)));
    if (type == 4 && onAcknowledged)
        onAcknowledged(client);
}

void Crowd::read(int client)
{
    std::string& in = clients_[std::size_t(client)].in;
    receive(clients_[std::size_t(client)].socket, in);
    std::string_view rest = in;
    const auto at = [&](std::size_t place) {
        return place < rest.size() ? static_cast<unsigned char>(rest[place]) : 0U;
    };
    for (;;) {
        const std::size_t head = at(1) < 128 ? 2 : 3; // no packet here has 16 KiB
        const std::size_t length = (at(1) & 127U) + (head == 3 ? at(2) * 128 : 0);
        if (rest.size() < head + length)
            break;
        take(client, at(0), rest.substr(head, length));
        rest.remove_prefix(head + length);
    }
    in.erase(0, in.size() - rest.size());
}

void Crowd::runUntil(const std::function<bool()>& done)
{
    const Clock::time_point deadline = Clock::now() + std::chrono::minutes(2);
    std::array<epoll_event, 256> events{};
    for (flush(); !done(); flush()) {
        if (Clock::now() > deadline)
            fail("the broker has not done its work within two minutes");
        for (int ready = epoll_wait(poll_, events.data(), events.size(), 100); ready > 0; --ready)
            read(events.at(std::size_t(ready - 1)).data.fd);
    }
}

} // namespace bench
