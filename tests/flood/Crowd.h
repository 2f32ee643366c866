// SPDX-License-Identifier: GPL-3.0-or-later
//
// Thousands of connections from another address of this machine, none of which does what a client ought to.
// A connection that the node closes is opened again.
#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "app/cli/bench/MessageFormat.h"
#include "app/cli/bench/Targets.h"
#include "app/cli/bench/TlsSession.h"

namespace dsmsg::flood {

enum class Manner
{
    Handshakes,  ///< that never end; without TLS, connections that say nothing
    Connections, ///< that ask once and stay
    Headers,     ///< of requests that never end
    Requests     ///< at a rate, whatever is answered
};

struct CrowdPlan
{
    Manner manner = Manner::Connections;
    std::size_t guests = 10'000;
    double perSecond = 0; ///< Manner::Requests: messages, in all
};

class Crowd
{
public:
    Crowd(CrowdPlan plan, bench::Target target);
    /// Closes all connections.
    ~Crowd();
    Crowd(const Crowd&) = delete;
    Crowd& operator=(const Crowd&) = delete;

    std::size_t present() const { return present_; } ///< connected, as far as this side knows
    std::uint64_t turnedOut() const { return turnedOut_; }
    std::uint64_t requests() const { return requests_; } ///< written

private:
    using Moment = std::chrono::steady_clock::time_point;

    struct Guest
    {
        int socket = -1;
        std::unique_ptr<bench::TlsSession> tls{};
        std::string plain{};  ///< to be encrypted
        std::string out{};    ///< to be sent
        std::size_t held = 0; ///< of `out`, at its end, to be sent byte by byte
        bool connected = false;
    };

    void run();
    void listen(Moment until);
    void come(std::size_t at);
    void leave(Guest& guest);
    void greet(Guest& guest);
    void nag(Guest& guest);
    void heard(Guest& guest, std::uint32_t events);
    void flush(Guest& guest);
    void ask(Moment now);

    const CrowdPlan plan_;
    const bench::Target target_;
    const bench::MessageFormat format_;
    std::vector<Guest> guests_;
    const std::string hello_; ///< the first record of TLS
    std::size_t nextGuest_ = 0;
    Moment begun_;
    int epoll_ = -1;
    std::atomic<bool> over_ = false;
    std::atomic<std::size_t> present_ = 0;
    std::atomic<std::uint64_t> turnedOut_ = 0;
    std::atomic<std::uint64_t> requests_ = 0;
    std::thread thread_;
};

} // namespace dsmsg::flood
