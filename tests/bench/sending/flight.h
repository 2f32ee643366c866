// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the loads of this folder share, so that the same is measured of each system: a number of messages is
// always in flight. When one is acknowledged, the next is sent. The warm-up does not count.
#pragma once

#include <atomic>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "tests/bench/shared/figures.h"

namespace sending {

using bench::Clock;
using bench::fail;

/// PORT,PORT,PORT PID,PID,PID SECONDS IN_FLIGHT CONNECTIONS BYTES
struct Workload
{
    std::vector<int> ports;     ///< of the three nodes
    std::vector<pid_t> servers; ///< whose processor time counts
    int seconds = 0;
    int inFlight = 0; ///< on all connections together
    int connections = 0;
    std::size_t bytes = 0; ///< of the payload of each message

    /// The name of the stream or the queue. Each run has a new one.
    std::string name() const
    {
        return "sent-" + std::to_string(inFlight) + '-' + std::to_string(connections);
    }
};

Workload readWorkload(int count, char** words);

class Flight;

/// The messages of one connection. One thread at a time may use it.
class Lane
{
public:
    int inFlight() const { return inFlight_; }
    /// False when the time is over: nothing is sent any more, and what is in flight is awaited.
    bool goesOn() const;
    /// Returns a unique message id.
    std::string nextId();
    /// How many ids the lane gave out before this one.
    static std::size_t place(std::string_view id);
    void acknowledged(Clock::time_point sent);

private:
    friend class Flight;
    Lane(Flight& flight, int number, int inFlight)
        : flight_(flight)
        , number_(number)
        , inFlight_(inFlight)
    {
    }

    Flight& flight_;
    int number_;
    int inFlight_;
    int ids_ = 0;
    int acknowledged_ = 0;
    std::vector<float> milliseconds_; ///< latencies of the measured messages
};

class Flight
{
public:
    explicit Flight(const Workload& workload)
        : workload_(workload)
    {
    }

    /// Runs `send` in a thread for each connection until all have returned. Returns how many messages were
    /// acknowledged, the first and the last included.
    int run(const std::function<void(Lane&)>& send);
    /// The figures of bench::print(), once it is certain that the system has stored what it acknowledged.
    void print() const;

private:
    friend class Lane;

    const Workload& workload_;
    std::atomic<bool> counts_ = false;
    std::atomic<bool> over_ = false;
    bench::Reading begin_;
    bench::Reading end_;
    std::vector<float> milliseconds_;
};

} // namespace sending
