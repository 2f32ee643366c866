// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/room/RoomSurvey.h"

#include <bit>

#include "core/state/StateMachine.h"
#include "core/state/room/RoomScan.h"

namespace dsmsg::messaging {

namespace {

using HeldBytes = std::map<Holder, double>;

std::pair<Holder, double> mainOf(const HeldBytes& held)
{
    std::pair<Holder, double> main;
    for (const auto& one : held) {
        if (one.first && one.second > main.second)
            main = one;
    }
    return main;
}

/// As mainOf(), but a holder that is small beside a crowd of one kind is not at fault. The crowd has no name.
std::pair<Holder, double> mainOrCrowdOf(const HeldBytes& held)
{
    constexpr double crowdFactor = 10;
    HeldBytes byKind;
    for (const auto& [holder, bytes] : held)
        byKind[{holder.kind}] += bytes;
    const auto single = mainOf(held);
    const auto crowd = mainOf(byKind);
    return crowd.second > crowdFactor * single.second ? crowd : single;
}

/// The bytes that an account loses if none keeps history beyond the size `level`.
std::uint64_t lossAt(std::uint64_t level, const AccountNeed& need)
{
    return excessOf(need.account->size(), std::max(level, need.bytes));
}

} // namespace

Result<void> RoomSurvey::findOldest(const Account& account, Holders& holders, UnixTime now, Sample& sample)
{
    constexpr int pagesMax = 32; // the next call goes on from there
    for (int pages = 0; pages < pagesMax && account.walk.head < account.last; ++pages) {
        PageQuery query = account.pageAfter(account.walk.head);
        query.limit = pages == 0 ? 1 : query.limit;
        const auto page = reader_.page(query);
        if (!page)
            return page.error();
        for (const StoredMessage& stored : page->messages) {
            if (!machine_.accounts().isIn(account, stored))
                continue;
            account.walk.head = stored.seq.previous();
            sample.oldest = stored.message.receiveTs;
            sample.oldestHolder = holders.of(stored, respectOfRoom(now));
            return {};
        }
        account.walk.head = std::min(page->scannedThrough, account.last);
    }
    return {};
}

Result<void> RoomSurvey::sample(const Account& account, Holders& holders, UnixTime now)
{
    constexpr std::uint64_t stretchesMax = 16;
    constexpr std::uint64_t bytesPerStretch = 256 * 1024;
    Sample& sample = samples_[account.name] = {};
    if (auto found = findOldest(account, holders, now, sample); !found)
        return found;
    const std::uint64_t meanBytes = account.bytes / account.messages + 1;
    const std::uint64_t stretches =
        std::clamp<std::uint64_t>(stretchesMax * bytesPerStretch / meanBytes, 2, stretchesMax);
    const std::uint64_t length = (account.last - account.walk.head) / stretches + 1;
    HeldBytes held;
    double all = 0;
    for (Seq begin = account.walk.head; begin < account.last; begin = begin + length) {
        PageQuery query = account.pageAfter(begin);
        query.limit = static_cast<std::uint32_t>(std::min<std::uint64_t>(length, 32));
        query.bytesMax = bytesPerStretch;
        const auto page = reader_.page(query);
        if (!page)
            return page.error();
        // The page stands for its whole stretch.
        const double weight =
            static_cast<double>(length) / static_cast<double>(std::clamp<std::uint64_t>(
                                              page->more ? page->scannedThrough - begin : length, 1, length));
        for (const StoredMessage& stored : page->messages) {
            if (stored.seq > begin + length || !machine_.accounts().isIn(account, stored))
                continue;
            const double bytes = weight * static_cast<double>(machine_.accounts().bytesOf(stored));
            Hold hold = holders.of(stored, respectOfRoom(now));
            if (hold.isAwaited() && account.name != sharedAccount) // a rule for one topic would free little
                hold.name = account.name;
            held[hold] += bytes;
            all += bytes;
        }
    }
    if (all > 0) {
        sample.needed = 1 - held[Holder()] / all;
        std::tie(sample.mainHolder, sample.mainHeld) = mainOf(held);
        sample.mainHeld /= all;
    }
    return holders.health();
}

Result<void> RoomSurvey::sampleAll(Holders& holders, UnixTime now)
{
    samples_.clear();
    for (const Account* account : machine_.accounts().largest(RoomReport::accountsMax)) {
        if (auto sampled = sample(*account, holders, now); !sampled)
            return sampled;
    }
    return {};
}

Result<void> RoomSurvey::sampleNext(Holders& holders, UnixTime now)
{
    if (std::chrono::abs(now - sampledAt_) < std::chrono::seconds(1))
        return {};
    sampledAt_ = now;
    const bool isWatched = usedOfRoom(machine_) >= machine_.room().percent(RoomReport::watchedPercent);
    const auto largest =
        isWatched ? machine_.accounts().largest(RoomReport::accountsMax) : std::vector<const Account*>();
    std::erase_if(samples_, [&](const auto& named) {
        return std::ranges::count(largest, named.first, &Account::name) == 0;
    });
    return largest.empty() ? Result<void>() : sample(*largest[turn_++ % largest.size()], holders, now);
}

RoomReport RoomSurvey::report(const RoomGate* gate) const
{
    const RoomAccounts& accounts = machine_.accounts();
    const std::uint64_t ids = idBytesOf(machine_.applied());
    RoomReport report{machine_.room().bytes, usedOfRoom(machine_), ids, accounts.size(),
                      accounts.isCounted()};
    HeldBytes held;
    // While senders are refused, the scan knows the holders of the smaller accounts.
    for (const Account* account : accounts.largest(gate != nullptr ? SIZE_MAX : RoomReport::accountsMax)) {
        const bool isRefused = gate != nullptr && gate->refuses(account->name);
        report.refusedAccounts += isRefused ? 1 : 0;
        const auto bytes = static_cast<double>(account->bytes);
        const auto needAt = [&](double part) {
            return account->needWith(static_cast<std::uint64_t>(part * bytes));
        };
        const auto found = samples_.find(account->name);
        Sample sample = found != samples_.end() ? found->second : Sample();
        if (isRefused && !sample.mainHolder) {
            sample.mainHolder = account->walk.holder;
            sample.needed = sample.mainHeld =
                static_cast<double>(account->walk.pinned) / std::max(bytes, 1.0);
        }
        held[sample.mainHolder] += static_cast<double>(needAt(sample.mainHeld));
        if (report.largest.size() < RoomReport::accountsMax)
            report.largest.push_back({account->name, account->messages, account->size(), sample.oldest,
                                      sample.oldestHolder, needAt(sample.needed), sample.mainHolder, 0,
                                      isRefused});
    }
    report.refusesNewNames = gate != nullptr && gate->refusesUnlisted;
    report.isFullOfIds = gate != nullptr && gate->isFullOfIds;
    const auto [holder, bytes] = mainOrCrowdOf(held);
    report.mainHolder = holder;
    report.mainHeld = static_cast<std::uint64_t>(bytes);
    return report;
}

RoomReport RoomSurvey::preview(const Room& room) const
{
    const RoomReport today = report(nullptr);
    std::vector<AccountNeed> needs;
    for (const Account* account : machine_.accounts().largest())
        needs.push_back(
            {account, needs.size() < today.largest.size() ? today.largest[needs.size()].needed : 0});
    const auto lossOfAllAt = [&](std::uint64_t level) {
        std::uint64_t loss = 0;
        for (const AccountNeed& need : needs)
            loss += lossAt(level, need);
        return loss;
    };
    RoomReport previewed = report(gateFor(room, today.used, today.ids, needs).get());
    previewed.room = room.bytes;
    if (today.used <= room.percent(fullPercent))
        return previewed;
    previewed.removes = std::min(today.used - room.percent(trimmedPercent),
                                 excessOf(lossOfAllAt(0), room.percent(historyPercent)));
    std::uint64_t level = 0; // the highest at which that much is lost
    for (std::uint64_t bit = std::bit_floor(today.used); bit > 0; bit /= 2)
        level += lossOfAllAt(level + bit) >= previewed.removes ? bit : 0;
    for (std::size_t i = 0; i < previewed.largest.size(); ++i)
        previewed.largest[i].removes = lossAt(level, needs[i]);
    return previewed;
}

} // namespace dsmsg::messaging
