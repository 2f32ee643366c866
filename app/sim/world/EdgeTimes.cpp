// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/EdgeTimes.h"

#include <array>

namespace dsmsg::sim {

void drawEdgeTimes(replica::Draft& draft, Random& random)
{
    constexpr Duration tick{1};
    constexpr Duration timeMax{std::int64_t{1} << 61};
    constexpr Duration ttlMax{std::int64_t{1} << 60};
    constexpr Duration delayMax = std::chrono::seconds(2'000'000'000'000);
    constexpr std::array delays{-timeMax, -tick, Duration{}, delayMax, delayMax + tick, timeMax};
    constexpr std::array times{-timeMax, Duration{}, timeMax - tick, timeMax};
    constexpr std::array ttls{tick, ttlMax, ttlMax + tick, timeMax};
    const auto oneOf = [&](const auto& values) { return values[random.below(values.size())]; };
    draft.key.clear();
    do {
        switch (random.below(5)) {
        case 0:
            draft.ts = UnixTime(oneOf(times));
            break;
        case 1:
            draft.ttl = oneOf(ttls);
            break;
        case 2:
            draft.at = UnixTime(oneOf(times));
            draft.delay.reset();
            break;
        default:
            draft.delay = oneOf(delays);
            draft.at.reset();
        }
    } while (random.chance(1, 4));
}

} // namespace dsmsg::sim
