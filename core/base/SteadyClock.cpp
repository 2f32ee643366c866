// SPDX-License-Identifier: MIT
#include "core/base/SteadyClock.h"

#include <algorithm>

#include <ctime>

namespace dsmsg {

namespace {

/// How often a new Mark is taken. A slew can add at most this interval times followedPpm unnoticed.
constexpr std::chrono::nanoseconds markInterval = std::chrono::seconds(1);
/// Allows for the delay between the readings of the two clocks.
constexpr std::chrono::nanoseconds readingNoise = std::chrono::microseconds(2);

} // namespace

SteadyClock::Rates SteadyClock::kernelRates()
{
#ifdef CLOCK_MONOTONIC_RAW
    const auto read = [](clockid_t id) {
        timespec ts{};
        clock_gettime(id, &ts);
        return std::chrono::seconds(ts.tv_sec) + Nanoseconds(ts.tv_nsec);
    };
    const Nanoseconds raw = read(CLOCK_MONOTONIC_RAW);
    return {read(CLOCK_MONOTONIC), raw};
#else
    return {};
#endif
}

SteadyClock::SteadyClock(const Clock& base, std::function<Rates()> read)
    : base_(base)
    , read_(std::move(read))
    , mark_(std::make_shared<const Mark>(Mark{read_()}))
{
}

SteadyClock::~SteadyClock() = default;

SteadyClock::Nanoseconds SteadyClock::Mark::leftOutAt(const Rates& now) const
{
    const Nanoseconds elapsed = std::max(now.raw - at.raw, Nanoseconds::zero());
    const Nanoseconds gained = (now.slewed - at.slewed) - (now.raw - at.raw);
    const Nanoseconds followed = elapsed * followedPpm / 1'000'000 + readingNoise;
    return leftOut + gained - std::clamp(gained, -followed, followed);
}

Instant SteadyClock::now() const
{
    // The base is read last, so that a preempted thread still gets a time within this call, not before it.
    const auto mark = mark_.load();
    const Rates rates = read_();
    const Nanoseconds leftOut = mark->leftOutAt(rates);
    if (rates.raw - mark->at.raw >= markInterval)
        mark_.store(std::make_shared<const Mark>(Mark{rates, leftOut}));
    return base_.now() - std::chrono::floor<Duration>(leftOut);
}

} // namespace dsmsg
