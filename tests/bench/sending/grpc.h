// SPDX-License-Identifier: GPL-3.0-or-later
//
// The part of gRPC that a load needs: calls with one request and one response, many at a time on one
// connection. It takes a fraction of the processor time of the official library, which the servers need. Not
// for other programs: it ends the program at the first error.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include <nghttp2/nghttp2.h>

namespace sending {

class Grpc
{
public:
    using Answered = std::function<void(std::string_view answer)>;

    explicit Grpc(int port);
    ~Grpc();
    Grpc(const Grpc&) = delete;
    Grpc& operator=(const Grpc&) = delete;

    /// Leaves with the next turn(). `answered` may start other calls.
    void start(const char* method, std::string_view question, Answered answered);
    /// Sends what was started, then waits for answers and reports those that are there.
    void turn();

    std::string ask(const char* method, std::string_view question);

private:
    struct Call;
    struct Callbacks;

    int socket_;
    nghttp2_session* session_ = nullptr;
    std::string authority_;
    std::string out_;
};

} // namespace sending
