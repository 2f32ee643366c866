// SPDX-License-Identifier: GPL-3.0-or-later
//
// The faults of the network: links that are cut, reset, slow or lossy.
#include "app/sim/world/FaultPlan.h"

namespace dsmsg::sim {

using std::chrono::milliseconds;
using std::chrono::seconds;

void FaultPlan::isolate()
{
    if (count() < 2)
        return;
    lab_.coverage.seen(Kind::FaultIsolate);
    const int alone = victim().slot();
    std::vector<std::pair<int, int>> links;
    for (int other = 0; other < count(); ++other) {
        if (other == alone)
            continue;
        links.emplace_back(alone, other);
        links.emplace_back(other, alone);
    }
    cutLinks(links, lasting(milliseconds(100), seconds(6)));
}

void FaultPlan::split()
{
    if (count() < 3)
        return;
    lab_.coverage.seen(Kind::FaultSplit);
    const std::uint64_t sides = random_.below(1u << count());
    std::vector<std::pair<int, int>> links;
    for (int from = 0; from < count(); ++from) {
        for (int to = 0; to < count(); ++to) {
            if (((sides >> from) ^ (sides >> to)) & 1)
                links.emplace_back(from, to);
        }
    }
    cutLinks(links, lasting(milliseconds(100), seconds(5)));
}

void FaultPlan::oneWay()
{
    if (count() < 2)
        return;
    lab_.coverage.seen(Kind::FaultOneWay);
    std::vector<std::pair<int, int>> links;
    const int target = victim().slot();
    const std::uint64_t shape = random_.below(3); // deaf, dumb, or any links
    for (int from = 0; from < count(); ++from) {
        for (int to = 0; to < count(); ++to) {
            const bool deaf = shape == 0 && to == target;
            const bool dumb = shape == 1 && from == target;
            if (from != to && (deaf || dumb || (shape == 2 && random_.chance(1, 3))))
                links.emplace_back(from, to);
        }
    }
    cutLinks(links, lasting(milliseconds(100), seconds(5)));
}

void FaultPlan::bridge()
{
    if (count() < 3)
        return;
    lab_.coverage.seen(Kind::FaultBridge);
    const int middle = static_cast<int>(random_.below(victims_.nodes.size()));
    std::vector<std::pair<int, int>> links;
    for (int from = 0; from < count(); ++from) {
        for (int to = 0; to < count(); ++to) {
            // Around the circle, the first half after the middle against the second half.
            const auto half = [&](int slot) { return (slot - middle + count()) % count() > count() / 2; };
            if (from != middle && to != middle && half(from) != half(to))
                links.emplace_back(from, to);
        }
    }
    cutLinks(links, lasting(milliseconds(500), seconds(6)));
}

void FaultPlan::flap()
{
    if (count() < 2)
        return;
    const int a = static_cast<int>(random_.below(victims_.nodes.size()));
    const int b = (a + 1 + static_cast<int>(random_.below(victims_.nodes.size() - 1))) % count();
    if (!victims_.links.connected(a, b))
        return;
    lab_.coverage.seen(Kind::FaultLinkFlap);
    lab_.trace.line("the connection of ", nameOfSlot(a), " and ", nameOfSlot(b), " is reset");
    victims_.links.reset(a, b);
}

void FaultPlan::delayStorm()
{
    lab_.coverage.seen(Kind::FaultDelay);
    const Duration most = lasting(milliseconds(10), milliseconds(400));
    spoilLinks([&](LinkQuality& link) { link.delayMax = most; }, lasting(milliseconds(200), seconds(5)));
}

void FaultPlan::loss()
{
    lab_.coverage.seen(Kind::FaultLoss);
    const auto percent = static_cast<std::uint32_t>(random_.between(1, 40));
    spoilLinks([&](LinkQuality& link) { link.lossPercent = percent; },
               lasting(milliseconds(200), seconds(5)));
}

void FaultPlan::duplication()
{
    lab_.coverage.seen(Kind::FaultDuplication);
    const auto percent = static_cast<std::uint32_t>(random_.between(5, 60));
    spoilLinks(
        [&](LinkQuality& link) {
            link.twicePercent = percent;
            link.reorder = random_.chance(1, 2);
        },
        lasting(milliseconds(200), seconds(5)));
}

void FaultPlan::reorder()
{
    lab_.coverage.seen(Kind::FaultReorder);
    const Duration most = lasting(milliseconds(2), milliseconds(100));
    spoilLinks(
        [&](LinkQuality& link) {
            link.reorder = true;
            link.stragglerPercent = 8;
            link.delayMax = most;
        },
        lasting(milliseconds(200), seconds(6)));
}

} // namespace dsmsg::sim
