// SPDX-License-Identifier: GPL-3.0-or-later
//
// A deadline for connecting to NATS. libnats 3.4 ignores its own timeout in the TLS handshake, and while it
// waits for the answer to CONNECT. Only the end of the connection stops both waits. The library does not show
// its socket, so this program defines connect() to see it.
#pragma once

#include <chrono>
#include <mutex>
#include <thread>

namespace dsmsg::bridge {

/// From the deadline on and until it is destroyed, it shuts down the socket that its thread connected last.
class NatsAlarm
{
public:
    explicit NatsAlarm(std::chrono::milliseconds deadline);
    ~NatsAlarm();
    NatsAlarm(const NatsAlarm&) = delete;
    NatsAlarm& operator=(const NatsAlarm&) = delete;

    /// Called by this program's connect().
    void watch(int socket);

private:
    std::mutex mutex_;
    int socket_ = -1; ///< a duplicate: the library may close its descriptor, and another thread reuse it
    std::jthread watcher_;
};

} // namespace dsmsg::bridge
