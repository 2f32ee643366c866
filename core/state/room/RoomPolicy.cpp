// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/room/RoomPolicy.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t smallPercent = 1;
constexpr std::uint64_t crowdPercent = 50;
constexpr std::uint64_t inCrowdPercent = 10;   ///< the small accounts of one kind of holder
constexpr std::uint64_t overdraftPercent = 20; ///< beyond fullPercent

struct Threshold
{
    std::uint64_t bytes = UINT64_MAX; ///< an account that needs so many is refused
    /// If small accounts fill the room: the lower threshold for the kinds of holder that make up this crowd.
    /// New accounts are then refused, too.
    std::map<Holder::Kind, std::uint64_t> ofCrowd{};

    bool refuses(const AccountNeed& need) const
    {
        const auto lower = ofCrowd.find(need.holder);
        return need.bytes >= (lower != ofCrowd.end() ? lower->second : bytes);
    }
};

Threshold thresholdOf(const Room& room, std::uint64_t inNoAccount, std::span<const AccountNeed> needs)
{
    const std::uint64_t full = room.percent(fullPercent);
    std::uint64_t needed = inNoAccount;
    std::uint64_t largest = 0;
    std::uint64_t crowd = 0;
    std::uint64_t inCrowd = 0;
    std::map<Holder::Kind, std::uint64_t> crowdByKind;
    for (const AccountNeed& need : needs) {
        // What an account holds beyond the room, as after the room was lowered, is no fault of the others.
        needed += std::min(need.bytes, full);
        largest = std::max(largest, std::min(need.bytes, full));
        if (need.bytes > 0 && need.bytes < room.percent(smallPercent)) {
            crowd += need.bytes;
            crowdByKind[need.holder] += need.bytes;
            ++inCrowd;
        }
    }
    if (needed < full)
        return {};
    if (inCrowd > 0 && crowd >= room.percent(crowdPercent) && needed >= room.bytes) {
        Threshold crowded{room.percent(smallPercent)};
        for (const auto& [kind, bytes] : crowdByKind) {
            if (bytes >= room.percent(inCrowdPercent))
                crowded.ofCrowd[kind] = crowd / inCrowd / 2 + 1;
        }
        return crowded;
    }
    const std::uint64_t overdraft = std::min((needed - full) / (room.percent(1) + 1), overdraftPercent);
    return {std::max(largest - largest / overdraftPercent * overdraft, room.percent(smallPercent))};
}

} // namespace

std::shared_ptr<RoomGate> gateFor(const Room& room, std::uint64_t used, std::uint64_t idBytes,
                                  std::span<const AccountNeed> needs)
{
    auto gate = std::make_shared<RoomGate>();
    gate->isFullOfIds = idBytes >= room.percent(fullPercent);
    if (gate->isFullOfIds)
        return gate;
    std::uint64_t inNoAccount = used;
    std::uint64_t needed = 0;
    for (const AccountNeed& need : needs) {
        inNoAccount = excessOf(inNoAccount, need.account->size());
        needed += need.bytes;
    }
    gate->isOverrun = inNoAccount + needed >= room.percent(overrunPercent);
    const Threshold threshold = thresholdOf(room, std::max(inNoAccount, idBytes), needs);
    for (const AccountNeed& need : needs) {
        if (threshold.refuses(need))
            gate->accounts.emplace(need.account->name, need.holder);
    }
    if (gate->accounts.empty())
        return nullptr;
    gate->refusesUnlisted = !threshold.ofCrowd.empty() || gate->accounts.contains(sharedAccount);
    for (const AccountNeed& need : needs) {
        if (gate->refusesUnlisted || gate->itemOf(need.account->name) != nullptr)
            gate->accounts.try_emplace(need.account->name);
    }
    return gate;
}

} // namespace dsmsg::messaging
