// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/room/RoomAccounts.h"

#include "core/messaging/room/RoomGate.h"

namespace dsmsg::messaging {

namespace {

/// What a message takes beside its content. A topic is listed by its first parents and by its last level.
std::uint64_t overheadOf(std::string_view recipient)
{
    return bytesPerMessage + (recipient.contains('/') ? bytesPerTopic : 0);
}

} // namespace

std::vector<const Account*> RoomAccounts::largest(std::size_t most) const
{
    std::vector<const Account*> all;
    all.reserve(accounts_.size());
    for (const auto& [name, account] : accounts_)
        all.push_back(&account);
    const auto end = all.begin() + static_cast<std::ptrdiff_t>(std::min(most, all.size()));
    std::partial_sort(all.begin(), end, all.end(), [](const Account* a, const Account* b) {
        return a->size() != b->size() ? a->size() > b->size() : a->from < b->from;
    });
    all.erase(end, all.end());
    return all;
}

const Account* RoomAccounts::find(std::string_view recipient, Seq seq) const
{
    const auto named = [&](std::string_view name) {
        const auto found = accounts_.find(name);
        return found != accounts_.end() && found->second.from <= seq ? &found->second : nullptr;
    };
    const Account* found = findNarrowest(recipient, named);
    return found != nullptr ? found : named(sharedAccount);
}

bool RoomAccounts::isIn(const Account& account, const StoredMessage& stored) const
{
    return !account.isWide() || find(stored.message.recipient, stored.seq) == &account;
}

std::uint64_t RoomAccounts::bytesOf(const StoredMessage& stored) const
{
    const Message& message = stored.message;
    return contentBytes(message) + message.key.size() + overheadOf(message.recipient) +
           queues_.rowBytesOf(stored.seq);
}

Account& RoomAccounts::open(std::string_view name, Seq seq)
{
    if (const auto found = accounts_.find(name); found != accounts_.end())
        return found->second;
    Account& account = accounts_[std::string(name)];
    account.name = name;
    account.from = seq;
    account.walk.head = account.walk.front = seq.previous();
    return account;
}

Account& RoomAccounts::accountForNew(std::string_view recipient, Seq seq, std::uint64_t bytes)
{
    if (const auto own = accounts_.find(recipient); own != accounts_.end())
        return own->second;
    const bool hasNames = accounts_.size() < namesMax;
    const bool maySplit = accounts_.size() < 3 * namesMax;
    const bool isTopic = recipient.contains('/');
    if ((hasNames && !isTopic) || (maySplit && queues_.ledger().find(recipient) != nullptr))
        return open(recipient, seq);
    Account* wide = findToChange(recipient, seq);
    if (wide == nullptr || (hasNames && wide->name == sharedAccount))
        wide = &open(branchOf(recipient, hasNames ? 1 : 0), seq);
    const std::string branch =
        branchOf(recipient, static_cast<std::size_t>(std::ranges::count(wide->name, '/')) + 1);
    const std::string_view part = branch.empty() ? recipient : branch;
    return wide->heavy.add(part, bytes) && maySplit ? open(part, seq) : *wide;
}

void RoomAccounts::change(Account& account, Seq seq, std::int64_t bytes)
{
    const auto changed = [bytes](std::uint64_t sum) {
        return static_cast<std::uint64_t>(std::max<std::int64_t>(static_cast<std::int64_t>(sum) + bytes, 0));
    };
    bytes_ -= account.bytes;
    account.bytes = account.messages == 0 ? 0 : changed(account.bytes);
    bytes_ += account.bytes;
    if (seq <= account.walk.pinnedThrough)
        account.walk.pinned = changed(account.walk.pinned);
    if (std::exchange(account.isWritten, false))
        unwritten_.push_back(account.name);
}

void RoomAccounts::count(std::string_view recipient, Seq seq, std::uint64_t bytes)
{
    Account& account = accountForNew(recipient, seq, bytes);
    counted_ = account.last = seq;
    ++account.messages;
    ++messages_;
    change(account, seq, static_cast<std::int64_t>(bytes));
}

void RoomAccounts::added(std::string_view recipient, Seq seq, std::uint64_t bytes)
{
    hasChanged_ = true;
    if (isCounted())
        count(recipient, seq, bytes + overheadOf(recipient));
    last_ = seq;
}

void RoomAccounts::addedOptions(std::string_view recipient, Seq seq)
{
    if (Account* account = seq <= counted_ ? findToChange(recipient, seq) : nullptr)
        change(*account, seq, static_cast<std::int64_t>(queues_.optionBytesOf(seq)));
}

void RoomAccounts::followHistories()
{
    for (const queues::JobHistories::Growth& growth : queues_.takeGrowth()) {
        if (growth.seq > counted_)
            continue;
        hasChanged_ = true;
        const queues::QueueHead* queue = queues_.ledger().find(growth.queue);
        if (Account* account =
                queue != nullptr && !queue->rule.filter ? findToChange(queue->name, growth.seq) : nullptr)
            change(*account, growth.seq, growth.bytes);
        else
            unplaced_[growth.seq] += growth.bytes;
    }
}

void RoomAccounts::removed(const RemovedMessage& message)
{
    hasChanged_ = true;
    Account* account = message.seq <= counted_ ? findToChange(message.recipient, message.seq) : nullptr;
    if (account == nullptr)
        return;
    const std::uint64_t bytes =
        message.bytes + message.keyBytes + overheadOf(message.recipient) + queues_.rowBytesOf(message.seq);
    const auto unplaced = unplaced_.extract(message.seq);
    --account->messages;
    --messages_;
    change(*account, message.seq, (unplaced ? unplaced.mapped() : 0) - static_cast<std::int64_t>(bytes));
    if (AccountWalk& walk = account->walk; message.seq == walk.lastTaken)
        walk.front = std::max(walk.front, walk.frontAfterRemoval);
    if (account->messages == 0)
        accounts_.erase(accounts_.find(account->name));
}

Result<void> RoomAccounts::placeGrowth(MessageReader& reader)
{
    constexpr std::size_t readAtOnce = 32; // few, because their sizes are unknown
    while (!unplaced_.empty()) {
        std::vector<Seq> seqs;
        auto end = unplaced_.begin();
        for (; end != unplaced_.end() && seqs.size() < readAtOnce; ++end)
            seqs.push_back(end->first);
        const auto messages = reader.bySeqs(seqs);
        if (!messages)
            return messages.error();
        for (const StoredMessage& stored : *messages) {
            if (Account* account = findToChange(stored.message.recipient, stored.seq))
                change(*account, stored.seq, unplaced_[stored.seq]);
        }
        unplaced_.erase(unplaced_.begin(), end);
        hasChanged_ = true;
    }
    return {};
}

Result<void> RoomAccounts::upkeep(MessageReader& reader, std::size_t budget)
{
    while (!isCounted() && budget > 0) {
        PageQuery query = Account{std::string(sharedAccount)}.pageAfter(counted_);
        query.limit = static_cast<std::uint32_t>(std::min<std::size_t>(budget, query.limit));
        budget -= query.limit;
        const auto page = reader.page(query);
        if (!page)
            return page.error();
        for (const StoredMessage& stored : page->messages)
            count(stored.message.recipient, stored.seq, bytesOf(stored));
        counted_ = page->more ? page->scannedThrough : last_;
        hasChanged_ = true;
    }
    return placeGrowth(reader);
}

} // namespace dsmsg::messaging
