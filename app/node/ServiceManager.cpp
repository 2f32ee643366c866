// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/node/ServiceManager.h"

#include <poll.h>
#include <sys/eventfd.h>
#include <systemd/sd-daemon.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

#include "core/server/NodeServer.h"

namespace dsmsg::app {

namespace {

/// The interval of watchdog pings: a third of systemd's timeout, so that one late ping is not fatal. None:
/// there is no watchdog.
std::optional<Milliseconds> watchdogBeat()
{
    std::uint64_t microseconds = 0;
    if (sd_watchdog_enabled(0, &microseconds) <= 0)
        return std::nullopt;
    return std::chrono::duration_cast<Milliseconds>(std::chrono::microseconds(microseconds / 3));
}

} // namespace

ServiceManager::ServiceManager(server::NodeServer& server)
    : server_(server)
{
    sd_notifyf(0, "READY=1\nSTATUS=Serving %s", server.url().c_str());
    const auto beat = watchdogBeat();
    if (!beat)
        return;
    // One query at a time: a Raft thread that was stalled would answer all of them at once, and systemd's
    // socket blocks its sender after ten messages.
    connect(&feeding_, &QTimer::timeout, this, [this, asked = std::make_shared<bool>(false)] {
        if (std::exchange(*asked, true))
            return;
        server_.ping([asked] {
            *asked = false;
            sd_notify(0, "WATCHDOG=1");
        });
    });
    feeding_.start(*beat);
}

ServiceManager::~ServiceManager() = default;

void ServiceManager::stopping()
{
    feeding_.stop();
    sd_notify(0, "STOPPING=1\nSTATUS=Handing over and stopping");
}

LongStep::LongStep(std::string what, std::optional<Milliseconds> longest)
    : ended_(::eventfd(0, EFD_CLOEXEC))
    , thread_([this, what = std::move(what), longest] { run(what, longest, -1, {}); })
{
}

LongStep::LongStep(std::string what, int descriptor, std::function<void()> told)
    : ended_(::eventfd(0, EFD_CLOEXEC))
    , thread_([this, what = std::move(what), descriptor, told = std::move(told)] {
        run(what, std::nullopt, descriptor, told);
    })
{
}

LongStep::~LongStep()
{
    ::eventfd_write(ended_, 1);
    thread_.join();
    ::close(ended_);
}

void LongStep::run(const std::string& what, std::optional<Milliseconds> longest, int descriptor,
                   const std::function<void()>& told) const
{
    // Without a descriptor the thread could not be stopped, so systemd's own timeout applies.
    if (ended_ < 0)
        return;
    constexpr Milliseconds often{5000};
    constexpr Milliseconds more{60'000}; // requested each time
    const Milliseconds every = std::min(often, watchdogBeat().value_or(often));
    for (Milliseconds passed{0}; !longest || passed < *longest; passed += every) {
        const std::string since =
            passed < often ? "" : ", since " + std::to_string(passed / std::chrono::seconds(1)) + " s";
        sd_notifyf(0, "EXTEND_TIMEOUT_USEC=%lld\nWATCHDOG=1\nSTATUS=%s%s",
                   static_cast<long long>(std::chrono::microseconds(more).count()), what.c_str(),
                   since.c_str());
        pollfd awaited[] = {{ended_, POLLIN, 0}, {descriptor, POLLIN, 0}}; // poll() ignores a negative fd
        if (::poll(awaited, 2, static_cast<int>(every.count())) <= 0)
            continue;
        if (awaited[0].revents == 0)
            told();
        return;
    }
}

void tellStatus(const std::string& text)
{
    sd_notifyf(0, "STATUS=%s", text.c_str());
}

} // namespace dsmsg::app

#include "moc_ServiceManager.cpp"
