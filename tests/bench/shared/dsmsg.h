// SPDX-License-Identifier: GPL-3.0-or-later
//
// A connection to one node of dsmsg, with the token in DSMSG_TOKEN if there is one.
#pragma once

#include <charconv>
#include <cstdlib>
#include <string>
#include <string_view>

#include <unistd.h>

#include "tests/bench/shared/sockets.h"

namespace bench::dsmsg {

/// One request at a time; reads just as much of an answer as it needs.
class Link
{
public:
    explicit Link(int port)
        : socket_(connectTo(port))
    {
        if (const char* token = std::getenv("DSMSG_TOKEN"))
            authorization_ = std::string("\r\nAuthorization: Bearer ") + token;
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
        out_ += authorization_;
        out_ += "\r\n\r\n";
        out_ += body;
        sendAll(socket_, out_);
    }
    /// The body of the answer, valid until the next request.
    std::string_view answer()
    {
        constexpr std::string_view headEnd = "\r\n\r\n";
        constexpr std::string_view lengthName = "Content-Length: ";
        in_.clear();
        while (in_.find(headEnd) == std::string::npos)
            receive(socket_, in_);
        const std::size_t head = in_.find(headEnd) + headEnd.size();
        const std::size_t at = in_.find(lengthName);
        std::size_t length = 0;
        if (at > head)
            fail("an answer without a length");
        std::from_chars(in_.data() + at + lengthName.size(), in_.data() + head, length);
        while (in_.size() < head + length)
            receive(socket_, in_);
        const std::string_view body = std::string_view(in_).substr(head, length);
        if (in_.compare(9, 3, "200") != 0)
            fail("the node answered: " + in_.substr(9, 3) + ' ' + std::string(body));
        return body;
    }

private:
    int socket_;
    std::string authorization_;
    std::string out_;
    std::string in_;
};

struct Settlement
{
    int jobs = 0;
    std::string results; ///< the body of a request to settle, without its closing brace
};

/// Reports every job of an answer as done.
inline Settlement allDone(std::string_view taken)
{
    constexpr std::string_view leaseName = R"("lease":")";
    Settlement all{.results = R"({"results":[)"};
    for (std::size_t at = 0; (at = taken.find(leaseName, at)) != std::string_view::npos; ++all.jobs) {
        const std::size_t end = taken.find('"', at + leaseName.size());
        all.results.append(all.jobs > 0 ? ",{" : "{").append(taken, at, end + 1 - at);
        all.results += R"(,"do":"done"})";
        at = end;
    }
    all.results += ']';
    return all;
}

} // namespace bench::dsmsg
