// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/flood/Crowd.h"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <sys/epoll.h>
#include <unistd.h>

#include "core/base/Random.h"

namespace dsmsg::flood {

namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds turn{10};
constexpr int nagEvery = 100; ///< turns: each guest says a little once a second
constexpr std::size_t comingAtOnce = 50;
constexpr std::size_t heldBytes = 60;
constexpr std::size_t outMax = 64 * 1024; ///< of a guest that writes faster than the node reads

/// So that a node can tell the crowd from others by its address.
bool comeFrom(int socket, const char* address)
{
    sockaddr_in from{};
    from.sin_family = AF_INET;
    return inet_pton(AF_INET, address, &from.sin_addr) == 1 &&
           bind(socket, reinterpret_cast<const sockaddr*>(&from), sizeof from) == 0;
}

/// One ClientHello for all connections: they never finish the handshake, so they can share it.
std::string helloTo(const bench::Target& target)
{
    std::string nothing, hello;
    bench::TlsSession(*target.tls, target.host).encrypt(nothing, hello);
    return hello;
}

} // namespace

Crowd::Crowd(CrowdPlan plan, bench::Target target)
    : plan_(plan)
    , target_(std::move(target))
    , format_("flood-" + std::to_string(systemSeed()), 128)
    , guests_(plan.guests)
    , hello_(target_.tls ? helloTo(target_) : std::string())
    , begun_(Clock::now())
    , epoll_(epoll_create1(EPOLL_CLOEXEC))
    , thread_([this] { run(); })
{
}

Crowd::~Crowd()
{
    over_ = true;
    thread_.join();
    for (Guest& guest : guests_)
        leave(guest);
    close(epoll_);
}

void Crowd::run()
{
    std::size_t newcomer = 0;
    for (std::size_t turns = 0; !over_; ++turns) {
        listen(Clock::now() + turn);
        for (std::size_t looked = 0, came = 0; looked < guests_.size() && came < comingAtOnce; ++looked) {
            newcomer = (newcomer + 1) % guests_.size();
            if (guests_[newcomer].socket < 0 && ++came > 0)
                come(newcomer);
        }
        if (plan_.manner == Manner::Requests)
            ask(Clock::now());
        else
            for (std::size_t at = turns % nagEvery; at < guests_.size(); at += nagEvery)
                nag(guests_[at]);
    }
}

void Crowd::listen(Moment until)
{
    std::array<epoll_event, 1024> events{};
    while (Clock::now() < until) {
        const int ready = epoll_wait(epoll_, events.data(), static_cast<int>(events.size()), 1);
        for (int i = 0; i < ready; ++i) {
            const epoll_event& event = events[static_cast<std::size_t>(i)];
            heard(guests_[event.data.u32], event.events);
        }
    }
}

void Crowd::come(std::size_t at)
{
    Guest& guest = guests_[at];
    guest.socket = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    epoll_event event{};
    event.events = EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET;
    event.data.u32 = static_cast<std::uint32_t>(at);
    const auto* address = reinterpret_cast<const sockaddr*>(&target_.address);
    if (guest.socket < 0 || !comeFrom(guest.socket, "127.0.0.2") ||
        (connect(guest.socket, address, target_.addressLength) != 0 && errno != EINPROGRESS) ||
        epoll_ctl(epoll_, EPOLL_CTL_ADD, guest.socket, &event) != 0)
        leave(guest);
}

void Crowd::leave(Guest& guest)
{
    if (guest.socket >= 0)
        close(guest.socket);
    present_ -= guest.connected ? 1 : 0;
    guest = {};
}

/// What a guest says as soon as it is in.
void Crowd::greet(Guest& guest)
{
    guest.connected = true;
    ++present_;
    if (target_.tls && plan_.manner != Manner::Handshakes)
        guest.tls = std::make_unique<bench::TlsSession>(*target_.tls, target_.host);
    if (plan_.manner == Manner::Handshakes) {
        guest.out = hello_;
        guest.held = std::min(heldBytes, hello_.size());
    } else if (plan_.manner == Manner::Connections) {
        guest.plain = "GET /livez HTTP/1.1\r\nHost: " + target_.authority + "\r\n\r\n";
    } else if (plan_.manner == Manner::Headers) {
        guest.plain = "POST /send HTTP/1.1\r\nHost: " + target_.authority + "\r\n";
    }
    flush(guest);
}

/// Once a second, to seem alive.
void Crowd::nag(Guest& guest)
{
    if (!guest.connected)
        return;
    if (plan_.manner == Manner::Headers)
        guest.plain += "X-More: to come\r\n";
    else if (guest.held > 1)
        --guest.held;
    else
        return;
    flush(guest);
}

void Crowd::heard(Guest& guest, std::uint32_t events)
{
    if (guest.socket < 0)
        return;
    if (!guest.connected && (events & EPOLLOUT) != 0 && (events & (EPOLLERR | EPOLLHUP)) == 0)
        greet(guest);
    char piece[32 * 1024];
    std::string answers;
    for (;;) {
        const ssize_t count = recv(guest.socket, piece, sizeof piece, MSG_DONTWAIT);
        const bool gone = count == 0 || (count < 0 && errno != EAGAIN);
        if (gone || (count > 0 && guest.tls &&
                     !guest.tls->decrypt({piece, static_cast<std::size_t>(count)}, answers))) {
            ++turnedOut_;
            return leave(guest);
        }
        if (count < 0)
            break;
    }
    flush(guest);
}

void Crowd::flush(Guest& guest)
{
    if (!guest.connected)
        return;
    if (guest.tls)
        guest.tls->encrypt(guest.plain, guest.out);
    else
        guest.out += std::exchange(guest.plain, {});
    if (guest.out.size() <= guest.held)
        return;
    const ssize_t count =
        send(guest.socket, guest.out.data(), guest.out.size() - guest.held, MSG_NOSIGNAL | MSG_DONTWAIT);
    if (count > 0)
        guest.out.erase(0, static_cast<std::size_t>(count));
}

/// What is due by now, a few messages of each guest in turn.
void Crowd::ask(Moment now)
{
    constexpr std::uint64_t together = 16;
    const auto due =
        static_cast<std::uint64_t>(std::chrono::duration<double>(now - begun_).count() * plan_.perSecond);
    for (std::size_t tried = 0; requests_ < due && tried < guests_.size(); ++tried) {
        Guest& guest = guests_[nextGuest_++ % guests_.size()];
        if (!guest.connected || guest.out.size() + guest.plain.size() > outMax)
            continue;
        for (std::uint64_t i = 0; i < together; ++i) {
            guest.plain +=
                "POST /send HTTP/1.1\r\nHost: x\r\nContent-Length: " + std::to_string(format_.size()) +
                "\r\n\r\n";
            format_.append(guest.plain, requests_++);
        }
        flush(guest);
    }
}

} // namespace dsmsg::flood
