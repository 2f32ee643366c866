// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/flood/Regulars.h"

#include <sys/eventfd.h>
#include <unistd.h>

#include "app/cli/bench/HttpProtocol.h"
#include "app/cli/bench/Load.h"
#include "core/base/Assert.h"

namespace dsmsg::flood {

Regulars::Regulars(std::string url, std::size_t connections)
    : url_(std::move(url))
    , connections_(connections)
    , stop_(eventfd(0, EFD_CLOEXEC))
    , thread_([this] { run(); })
{
}

Regulars::~Regulars()
{
    eventfd_write(stop_, 1);
    thread_.join();
    close(stop_);
}

void Regulars::run()
{
    bench::Targets targets(trusting());
    DSMSG_ASSERT(targets.add(url_).ok(), "a node of our own has an address");
    const bench::MessageFormat format("regular-" + std::to_string(systemSeed()), 128);
    bench::Plan plan;
    plan.connections = connections_;
    plan.protocol = [&format] { return std::make_unique<bench::HttpProtocol>(format, 1); };
    plan.duration = std::chrono::hours(1);
    plan.seed = systemSeed();
    bench::Load load(std::move(plan), targets);
    bench::Load::Hooks hooks;
    hooks.second = [this](const bench::SecondFigures& figures, double) {
        const std::lock_guard guard(lock_);
        acknowledged_ += figures.acknowledged;
        ++seconds_;
        lastPassed_ = std::chrono::steady_clock::now();
        passed_.notify_all();
    };
    hooks.measuringBegins = hooks.measuringEnds = [] {};
    const auto ran = load.run(stop_, hooks);
    DSMSG_ASSERT(ran.ok(), "the load runs");
}

double Regulars::rate(int seconds)
{
    std::unique_lock guard(lock_);
    const auto until = [&](int second) { passed_.wait(guard, [&] { return seconds_ >= second; }); };
    if (std::chrono::steady_clock::now() - lastPassed_ > std::chrono::milliseconds(100))
        until(seconds_ + 1); // the current second began before this call
    const std::uint64_t before = acknowledged_;
    until(seconds_ + seconds);
    return static_cast<double>(acknowledged_ - before) / seconds;
}

} // namespace dsmsg::flood
