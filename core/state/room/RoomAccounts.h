// SPDX-License-Identifier: GPL-3.0-or-later
//
// Counts what takes the room, by account (README.md). Every node derives the counts for itself, and stores
// them with each commit. After a snapshot, a restore or an upgrade it counts anew, in steps.
#pragma once

#include <unordered_map>

#include "core/messaging/room/Room.h"
#include "core/queues/state/QueueState.h"
#include "core/state/room/Account.h"

namespace dsmsg::messaging {

class RoomAccounts
{
public:
    /// Beyond so many, only queues and heavy recipients get an account, up to three times as many.
    static constexpr std::size_t namesMax = 50'000;

    /// `queues` outlives this.
    explicit RoomAccounts(queues::QueueState& queues)
        : queues_(queues)
    {
    }

    /// False: older messages are still being counted, and all figures are lower bounds.
    bool isCounted() const { return counted_ == last_; }
    std::uint64_t messages() const { return messages_; }
    std::uint64_t bytes() const { return bytes_; }
    std::size_t size() const { return accounts_.size(); }
    const auto& byName() const { return accounts_; }
    /// The narrowest account of the recipient that was open at `seq`; null: there is none.
    const Account* find(std::string_view recipient, Seq seq) const;
    /// Descending by Account::size(). The pointers are valid until the state changes.
    std::vector<const Account*> largest(std::size_t most = SIZE_MAX) const;
    /// Whether a message that Account::pageAfter() has found belongs to that account.
    bool isIn(const Account& account, const StoredMessage& stored) const;
    /// What a message takes, with its options, its links and the histories of its jobs.
    std::uint64_t bytesOf(const StoredMessage& stored) const;

    // --- applying ---
    /// `bytes`: contentBytes(), and those of its key.
    void added(std::string_view recipient, Seq seq, std::uint64_t bytes);
    /// Call this for each new message with options, once it is linked.
    void addedOptions(std::string_view recipient, Seq seq);
    /// Call this after the queues have carried out operations.
    void followHistories();
    /// Call this before the queues hear of the removal.
    void removed(const RemovedMessage& message);
    /// Between transactions: counts up to about `budget` older messages.
    Result<void> upkeep(MessageReader& reader, std::size_t budget);

    // --- RoomAccountRows.cpp ---
    /// Call this after the queues are loaded.
    void load(const AppliedState& state);
    /// Call this in the transaction that commits `state`, before the queues write.
    void write(const AppliedState& state);

private:
    struct NameHash : std::hash<std::string_view>
    {
        using is_transparent = void;
    };

    Account* findToChange(std::string_view recipient, Seq seq)
    {
        return const_cast<Account*>(find(recipient, seq));
    }
    Account& open(std::string_view name, Seq seq);
    Account& accountForNew(std::string_view recipient, Seq seq, std::uint64_t bytes);
    void count(std::string_view recipient, Seq seq, std::uint64_t bytes);
    void change(Account& account, Seq seq, std::int64_t bytes);
    Result<void> placeGrowth(MessageReader& reader);
    bool readRows(const AppliedState& state);

    queues::QueueState& queues_;
    std::unordered_map<std::string, Account, NameHash, std::equal_to<>> accounts_; ///< none is empty
    std::uint64_t messages_ = 0; ///< the sum over `accounts_`
    std::uint64_t bytes_ = 0;    ///< likewise
    Seq counted_;                ///< the accounts have the kept messages up to here, and no later one
    Seq last_;                   ///< the last applied message
    /// Growth of histories that is in no account yet. A queue with a filter does not know the recipients of
    /// its jobs, and messages cannot be read while an entry is applied. upkeep() empties it.
    std::map<Seq, std::int64_t> unplaced_;
    std::vector<std::string> unwritten_; ///< the accounts that have changed or closed since write()
    bool hasChanged_ = false;            ///< anything has, since write()
    std::uint64_t storedItems_ = 0;      ///< in the journal, outdated ones too; 0: it is to be written anew
};

} // namespace dsmsg::messaging
