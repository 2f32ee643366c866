// SPDX-License-Identifier: GPL-3.0-or-later
//
// Workers on a queue of dsmsg. Each has a persistent connection to the leader (the first port on the command
// line), or two when it works ahead. It settles a batch and takes the next one in one request.
//
// At the end nothing may be leased any more, and the queue must hold exactly what was not settled.
#include "tests/bench/queues/shift.h"

#include <charconv>
#include <memory>
#include <string_view>
#include <vector>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

namespace {

using namespace queues;

constexpr int jobsPerRequest = 500;

/// One request at a time; reads just as much of an answer as it needs.
class Link
{
public:
    explicit Link(const Order& order)
        : socket_(socket(AF_INET, SOCK_STREAM, 0))
    {
        const int on = 1;
        setsockopt(socket_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_port = htons(std::uint16_t(order.ports.front()));
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        if (connect(socket_, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
            fail("cannot connect");
    }
    ~Link() { close(socket_); }
    Link(const Link&) = delete;
    Link& operator=(const Link&) = delete;

    std::string_view request(std::string_view line, std::string_view body = {})
    {
        send(line, body);
        return answer();
    }
    void send(std::string_view line, std::string_view body)
    {
        out_.assign(line);
        out_ +=
            " HTTP/1.1\r\nHost: bench\r\nContent-Type: application/json\r\nPrefer: return=minimal\r\nContent-Length: ";
        out_ += std::to_string(body.size());
        out_ += "\r\n\r\n";
        out_ += body;
        for (std::string_view left = out_; !left.empty();) {
            const ssize_t count = ::send(socket_, left.data(), left.size(), MSG_NOSIGNAL);
            if (count <= 0)
                fail("the node closed the connection");
            left.remove_prefix(std::size_t(count));
        }
    }
    /// Its body, until the next request.
    std::string_view answer()
    {
        constexpr std::string_view headEnd = "\r\n\r\n";
        constexpr std::string_view lengthName = "Content-Length: ";
        in_.clear();
        std::size_t head = receiveUntil([&] { return in_.find(headEnd); }) + headEnd.size();
        const std::size_t at = in_.find(lengthName);
        std::size_t length = 0;
        if (at > head)
            fail("an answer without a length");
        std::from_chars(in_.data() + at + lengthName.size(), in_.data() + head, length);
        receiveUntil([&] { return in_.size() < head + length ? std::string::npos : 0; });
        const std::string_view body = std::string_view(in_).substr(head, length);
        if (in_.compare(9, 3, "200") != 0)
            fail("the node answered: " + in_.substr(9, 3) + ' ' + std::string(body));
        return body;
    }

private:
    template <class Found>
    std::size_t receiveUntil(Found found)
    {
        for (;;) {
            if (const std::size_t at = found(); at != std::string::npos)
                return at;
            char piece[65536];
            const ssize_t count = recv(socket_, piece, sizeof piece, 0);
            if (count <= 0)
                fail("the node closed the connection");
            in_.append(piece, std::size_t(count));
        }
    }

    int socket_;
    std::string out_;
    std::string in_;
};

/// The queue exists before its jobs do, as in the other systems.
void fill(Link& link, const Order& order)
{
    link.request("PUT /queue/" + order.queue(), "{}");
    const std::string job =
        R"({"recipient":")" + order.queue() + R"(","payload":")" + std::string(jobBytes, 'x') + "\"}";
    for (int sent = 0; sent < order.stock();) {
        std::string body = R"({"messages":[)";
        for (int i = 0; i < jobsPerRequest && sent < order.stock(); ++i, ++sent)
            body.append(i > 0 ? "," : "").append(job);
        link.request("POST /send/batch", body + "]}");
    }
}

/// Checks that the queue has `left` jobs, and that none is leased.
void checkWhatIsLeft(Link& link, const Order& order, int left)
{
    std::string_view state;
    do // a node counts a long queue in steps
        state = link.request("GET /queue/" + order.queue());
    while (state.find("\"ready_counted\":false") != std::string_view::npos);
    if (state.find("\"ready\":" + std::to_string(left) + ",\"ready_counted\":true,\"leased\":0,") ==
        std::string_view::npos)
        fail(std::to_string(left) +
             " jobs were not settled, but the node says: " + std::string(state.substr(0, 200)));
}

/// The jobs that a worker took at once.
struct Batch
{
    Clock::time_point asked;
    int jobs = 0;
    std::string results; ///< what settles them
};

/// A connection with a batch that its worker has: it settles one and gets the next in the same request.
class Lane
{
public:
    explicit Lane(const Order& order)
        : link_(order)
        , queue_("POST /queue/" + order.queue())
        , max_("{\"max\":" + std::to_string(order.batch) + '}')
    {
    }
    void begin()
    {
        const Clock::time_point asked = Clock::now();
        batch_ = read(link_.request(queue_ + "/take", max_), asked);
        if (batch_.jobs == 0)
            fail("the queue was empty");
    }
    bool hasJobs() const { return batch_.jobs > 0; }
    void settle(bool andTake)
    {
        asked_ = Clock::now();
        link_.send(queue_ + "/settle", batch_.results + (andTake ? ",\"take\":" + max_ : "") + '}');
    }
    /// What was settled; the next batch is there. All may be leased for a moment.
    void finish(Worker& worker, bool andTake)
    {
        const std::string_view answer = link_.answer();
        if (!answer.starts_with(R"({"status":"ok")"))
            fail("not everything was settled: " + std::string(answer.substr(0, 200)));
        const Batch next = read(answer.substr(std::min(answer.find("\"messages\""), answer.size())), asked_);
        worker.settled(batch_.asked, batch_.jobs);
        batch_ = next;
        while (andTake && batch_.jobs == 0)
            begin();
    }

private:
    static Batch read(std::string_view taken, Clock::time_point asked)
    {
        constexpr std::string_view leaseName = R"("lease":")";
        Batch batch{.asked = asked, .results = R"({"results":[)"};
        for (std::size_t at = 0; (at = taken.find(leaseName, at)) != std::string_view::npos; ++batch.jobs) {
            const std::size_t end = taken.find('"', at + leaseName.size());
            batch.results.append(batch.jobs > 0 ? ",{" : "{").append(taken, at, end + 1 - at);
            batch.results += R"(,"do":"done"})";
            at = end;
        }
        batch.results += ']';
        return batch;
    }

    Link link_;
    std::string queue_;
    std::string max_;
    Batch batch_;
    Clock::time_point asked_;
};

void work(Worker& worker, const Order& order)
{
    std::vector<std::unique_ptr<Lane>> lanes;
    for (int i = 0; i < (order.ahead() ? 2 : 1); ++i)
        lanes.push_back(std::make_unique<Lane>(order));
    worker.begin();
    for (const auto& lane : lanes)
        lane->begin();
    for (const auto& lane : lanes)
        lane->settle(true);
    while (worker.goesOn()) {
        for (const auto& lane : lanes) {
            lane->finish(worker, true);
            lane->settle(true);
        }
    }
    for (const auto& lane : lanes) {
        lane->finish(worker, false);
        if (!lane->hasJobs())
            continue;
        lane->settle(false);
        lane->finish(worker, false);
    }
}

} // namespace

int main(int words, char** text)
{
    const Order order = readOrder(words, text);
    Link link(order);
    if (order.fills) {
        fill(link, order);
        return 0;
    }
    Shift shift(order);
    shift.run([&](Worker& worker) { work(worker, order); });
    checkWhatIsLeft(link, order, order.stock() - shift.settled());
}
