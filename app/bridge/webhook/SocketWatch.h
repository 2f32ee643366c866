// SPDX-License-Identifier: GPL-3.0-or-later
//
// Watches the sockets of a C library in this thread's event loop.
#pragma once

#include <QSocketNotifier>
#include <functional>
#include <map>

namespace dsmsg::bridge {

class SocketWatch
{
public:
    using Ready = std::function<void(int socket, QSocketNotifier::Type type)>;
    struct Wanted
    {
        bool read = false;
        bool write = false;
    };

    explicit SocketWatch(Ready ready)
        : ready_(std::move(ready))
    {
    }

    /// Stop watching a socket before it is closed. The callback `ready` may call this.
    void watch(int socket, Wanted wanted);

private:
    const Ready ready_;
    QObject owner_; ///< of the notifiers
    std::map<std::pair<int, QSocketNotifier::Type>, QSocketNotifier*> notifiers_;
};

} // namespace dsmsg::bridge
