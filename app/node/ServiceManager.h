// SPDX-License-Identifier: GPL-3.0-or-later
//
// What systemd is told of a node (sd_notify(3), Type=notify): that it serves, that it still lives, that it
// stops, and what it does while a start or a stop takes long. The watchdog is fed only when the Raft thread
// has answered: a node whose Raft thread hangs must be restarted, even if its event loop runs. Without
// systemd all of this does nothing.
#pragma once

#include <QObject>
#include <QTimer>
#include <functional>
#include <optional>
#include <string>
#include <thread>

#include "core/base/Clock.h"

namespace dsmsg::server {
class NodeServer;
} // namespace dsmsg::server

namespace dsmsg::app {

class ServiceManager : public QObject
{
    Q_OBJECT

public:
    /// Says that the node is ready, and feeds the watchdog from now on. `server` outlives it.
    explicit ServiceManager(server::NodeServer& server);
    ~ServiceManager() override;

    void stopping(); ///< no more is promised; the time to stop begins

private:
    server::NodeServer& server_;
    QTimer feeding_;
};

/// Work that blocks the main thread for as long as the disk needs. While this exists, systemd is asked
/// for more time every few seconds, by a thread of its own.
class LongStep
{
public:
    /// `what` is shown by `systemctl status`. After `longest`, systemd's own limit counts.
    explicit LongStep(std::string what, std::optional<Milliseconds> longest = std::nullopt);
    /// Calls `told` in its thread once `descriptor` is readable.
    LongStep(std::string what, int descriptor, std::function<void()> told);
    ~LongStep();
    LongStep(const LongStep&) = delete;
    LongStep& operator=(const LongStep&) = delete;

private:
    void run(const std::string& what, std::optional<Milliseconds> longest, int descriptor,
             const std::function<void()>& told) const;

    const int ended_;
    std::thread thread_;
};

/// Shown by `systemctl status` after the node has ended, too.
void tellStatus(const std::string& text);

} // namespace dsmsg::app
