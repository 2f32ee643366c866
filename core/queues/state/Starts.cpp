// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/state/Starts.h"

#include "core/messaging/MessageCodec.h"

namespace dsmsg::queues {

void noteStart(std::vector<Starts>& starts, Duration period, UnixTime at)
{
    constexpr int itemsPerPeriod = 32;
    std::erase_if(starts, [&](const Starts& old) { return isFromWrongClock(old.at, at); });
    const Duration grain = period / itemsPerPeriod + Duration(1);
    if (!starts.empty() && starts.back().at.time_since_epoch() / grain >= at.time_since_epoch() / grain) {
        starts.back() = {std::max(starts.back().at, at), starts.back().count + 1};
        return;
    }
    std::erase_if(starts, [&](const Starts& old) { return old.at + period <= at; });
    starts.push_back({at, 1});
}

std::uint64_t startedWithin(const std::vector<Starts>& starts, Duration period, UnixTime now, UnixTime& wake)
{
    std::uint64_t started = 0;
    for (const Starts& some : starts) {
        if (some.at + period <= now || isFromWrongClock(some.at, now))
            continue;
        started += some.count;
        wake = std::min(wake, some.at + period);
    }
    return started;
}

std::string packed(const std::vector<Starts>& starts)
{
    CborWriter writer;
    for (const Starts& some : starts) {
        writer.integer(some.at.time_since_epoch().count());
        writer.unsignedInteger(some.count);
    }
    return writer.take();
}

std::vector<Starts> startsIn(std::string_view packed)
{
    std::vector<Starts> starts;
    for (CborReader reader(packed); reader.ok() && !reader.finished();) {
        const UnixTime at(messaging::readDuration(reader, messaging::timeMax));
        starts.push_back({at, reader.unsignedInteger()});
    }
    return starts;
}

} // namespace dsmsg::queues
