// SPDX-License-Identifier: GPL-3.0-or-later
//
// Applies committed entries: decides duplicates, gives out seq, delivers in order of
// time, and carries out orders. Reads nothing but the entry and the store, so every node comes to the same
// state.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <span>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/AppliedEntry.h"
#include "core/messaging/sessions/Unstored.h"
#include "core/queues/dispatch/StateView.h"
#include "core/queues/state/QueueState.h"
#include "core/raft/Entry.h"
#include "core/state/Tail.h"
#include "core/state/owners/Ownership.h"
#include "core/state/retention/KeepingHooks.h"
#include "core/state/room/RoomAccounts.h"
#include "core/state/sessions/SessionState.h"
#include "core/state/snapshots/RecentRemovals.h"

namespace dsmsg::messaging {

class StateMachine final : public queues::StateView
{
public:
    /// `store` and `shown` must outlive the state machine. Without `shown`, apply() commits all that it
    /// applies.
    explicit StateMachine(Store& store, const queues::QueueLimits& limits = {}, SharedTail* shown = nullptr);

    /// Called before each transaction that removes messages. False postpones the removal.
    using MayRemove = std::function<bool()>;

    /// Applies consecutive entries, the first right after applied().index. They join the tail or share a
    /// transaction, but a removal has its own, or several (StateMachineRemovals.cpp). The result has fewer
    /// entries if `mayRemove` says no, or if the disk becomes full after the first. After DiskFull no entry
    /// is applied, and the call may be repeated. After any other error the caller must stop applying.
    Result<std::vector<AppliedEntry>> apply(std::span<const raft::EntryPtr> entries,
                                            const MayRemove& mayRemove = {});
    AppliedState applied() const override
    {
        return tail_.newest() ? tail_.newest()->state : store_.applied();
    }
    const Tail& tail() const { return tail_; }
    /// Writes the tail into the store. After DiskFull the tail is unchanged.
    Result<void> commit();
    /// Like the store's functions, but they include the ids of the tail.
    Result<std::vector<std::optional<Seq>>> findIds(std::span<const IdHash> ids) const override;
    Result<std::optional<Seq>> findId(const IdHash& id) const override;

    /// What is applied and waits for its time; to be asked after load() or apply() succeeded.
    const DeliveryOrder& order() const { return order_; }
    /// The tokens and their rights, as applied; valid when order() is.
    const std::shared_ptr<const Access>& access() const override { return access_; }
    /// Whether the hook with that token has the keepingHookMark.
    bool keepsEventsOf(const std::string& token) const { return keepingHooks_.contains(token); }
    /// The queue state; valid when order() is.
    const queues::QueueState& queues() const { return queues_; }
    queues::QueueState& queues() { return queues_; }
    /// What takes the room; valid when order() is.
    const RoomAccounts& accounts() const { return accounts_; }
    RoomAccounts& accounts() { return accounts_; }
    /// The bridge registry; valid when order() is.
    const BridgeRegistry& bridges() const { return bridges_; }
    /// The last regular backup; valid when order() is.
    const BackupNote& backup() const { return backup_; }
    /// The room; valid when order() is.
    const Room& room() const override { return room_; }
    /// Whether a room was ever set or taken away.
    bool isRoomDecided() const { return isRoomDecided_; }
    /// The MQTT sessions; valid when order() is.
    const SessionState& sessions() const { return sessions_; }
    std::uint64_t subscribersOf(const std::string& queue) const override
    {
        return sessions_.rows().members(queue);
    }
    /// The topics that bypass the log. Call it between transactions; the result is valid until the next call.
    Result<const UnstoredTopics*> unstoredTopics();
    const RecentRemovals& recentRemovals() const { return recentRemovals_; }

    /// Reads the undelivered messages, the tokens and the queues from the store. apply() calls it when
    /// needed.
    Result<void> load();

private:
    Result<void> applyTogether(std::span<const raft::EntryPtr> entries, std::vector<AppliedEntry>& outcomes);
    Result<void> beginCommand(const Batch& batch);
    Result<AppliedEntry> applyOne(const raft::EntryPtr& entry, AppliedState& state);
    Result<void> applyBatch(TailEntry& added, AppliedState& state, AppliedEntry& out);
    Result<void> addMessages(const Batch& batch, const SessionState::Effect* effect, TailEntry& added,
                             AppliedState& state, AppliedEntry& out);
    /// Whether the command makes a change that the tail cannot hold.
    bool needsStore(const Batch& batch) const;
    Result<void> applyOrders(std::vector<Order> orders, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const MoveCursor& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const SetCursor& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const RetentionRule& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const Room& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const BackupNote& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const Removal& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const Forgetting& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const SetToken& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const SetQueue& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(JobChange& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(JobOffer& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const FlowChange& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const OutputStep& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const SetBridge& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const SetSchedule& order, AppliedState& state, AppliedEntry& out);

    Result<OrderOutcome> carryOut(const Claim& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const Departure& order, AppliedState& state, AppliedEntry& out);
    Result<OrderOutcome> carryOut(const OwnerUpkeep& order, AppliedState& state, AppliedEntry& out);
    // applySessions() has already applied these two.
    static Result<OrderOutcome> carryOut(const SessionSteps&, AppliedState&, AppliedEntry&)
    {
        return OrderOutcome{true};
    }
    static Result<OrderOutcome> carryOut(const SessionUpkeep&, AppliedState&, AppliedEntry&)
    {
        return OrderOutcome{true};
    }

    // --- StateMachineCommits.cpp ---
    /// Runs `work`, and commits if it has begun a transaction. After an error, call recover().
    Result<void> transact(const std::function<Result<void>(AppliedState&)>& work);
    Result<void> openStore();
    Result<void> commitStore(const AppliedState& state);
    void showTail();
    /// Restores the state in memory after a failure. Returns `error`, or the error of the recovery.
    Error recover(const Error& error);
    // --- StateMachineRemovals.cpp ---
    /// Carries out one slice of a large removal. True: more is left. False: the entry can be applied now.
    Result<bool> removeSlice(const raft::Entry& entry);
    Result<bool> keepsAny(std::span<const SeqRange> ranges);
    // --- StateMachineTopics.cpp ---
    void loadTopics(const std::vector<StatePart>& parts);
    Result<void> markTopics();
    /// Applies the command's Order for MQTT sessions. None: it has no such Order.
    std::optional<SessionState::Effect> applySessions(const Batch& batch, const AppliedState& state,
                                                      AppliedEntry& out);

    Store& store_;
    SharedTail* const shown_;
    Tail tail_;
    bool isStoreOpen_ = false; ///< a transaction is open; the tail is then empty
    DeliveryOrder order_;
    std::shared_ptr<const Access> access_ = std::make_shared<const Access>();
    std::shared_ptr<Access> changedAccess_; ///< a writable alias of `access_`, if this entry has copied it
    queues::QueueState queues_;
    SessionState sessions_{queues_};
    RoomAccounts accounts_{queues_};
    BridgeRegistry bridges_;
    Cursors cursors_{store_, queues_.owners(), queues_.formerConsumers()};
    Ownership ownership_{store_, access_, queues_, sessions_, cursors_, bridges_};
    Room room_;
    BackupNote backup_;
    RecentRemovals recentRemovals_;
    const std::size_t removalBytes_;
    Seq slicedBefore_;                   ///< the next entry's slices have removed its messages before this
    std::vector<RemovedMessage> sliced_; ///< those messages
    KeepingHooks keepingHooks_;
    bool marksHooks_ = false; ///< of the command being applied
    UnstoredTopics unstored_;
    std::optional<std::uint64_t> unstoredAt_; ///< JobLedger::headChanges() of `unstored_`; none: it is stale
    bool isRoomDecided_ = false;
    bool hasTopicsMark_ = false;
    bool loaded_ = false; ///< the members above match the store
};

} // namespace dsmsg::messaging
