// SPDX-License-Identifier: GPL-3.0-or-later
//
// The applied state with everything that a replica asks of it. It belongs to one thread, that of its store;
// the replica reaches it through StatePort only.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "core/queues/dispatch/QueueDispatcher.h"
#include "core/raft/Raft.h"
#include "core/replica/Admission.h"
#include "core/replica/Settings.h"
#include "core/state/StateMachine.h"
#include "core/state/owners/PurgeScan.h"
#include "core/state/retention/AgeScan.h"
#include "core/state/retention/DoneScan.h"
#include "core/state/retention/ForgettingScan.h"
#include "core/state/retention/RetentionPreview.h"
#include "core/state/retention/RetentionScan.h"
#include "core/state/room/QueueShares.h"
#include "core/state/room/RoomScan.h"
#include "core/state/room/RoomSurvey.h"
#include "core/state/snapshots/SnapshotSource.h"

namespace dsmsg::replica {

/// The progress of the state, and the outcomes of the applied entries.
struct StateReport
{
    std::vector<messaging::AppliedEntry> entries; ///< applied since the last report
    messaging::AppliedState state;
    std::size_t held = 0;               ///< messages that wait for their delivery
    std::optional<UnixTime> oldestHeld; ///< time of the first of them
    std::uint64_t bytes = 0;            ///< of the entries' data
    LogIndex durable{};                 ///< the state is on disk up to here
    bool replaced = false;              ///< by a snapshot, since the last report

    messaging::SessionOutlook sessions{};
    messaging::Room room{};
    bool isRoomUrgent = false;  ///< see messaging::RoomScan::isUrgent()
    bool isRoomDecided = false; ///< a room was ever set or taken away
    bool hasQueues = false;
    bool hasQueueUpkeep = false;          ///< see queues::Leavers, and queues::JobGraph::hasNews()
    std::vector<std::string> queueNews{}; ///< queues that may have a message for a waiting taker
    std::string expiredIn{};              ///< a queue in which an open job has expired; empty: none
    std::shared_ptr<const messaging::Access> access = std::make_shared<const messaging::Access>();
    std::shared_ptr<const messaging::BridgeRegistry::Bridges> bridges =
        std::make_shared<const messaging::BridgeRegistry::Bridges>();
    messaging::BackupNote backup{};
    std::shared_ptr<const messaging::FanOut> fanOut{}; ///< null: no queue has a filter
    std::uint64_t rowBytes = 0;                        ///< of the rows of queues and sessions
};

/// What a search for history has found out.
struct RoomLook
{
    std::shared_ptr<const messaging::RoomGate> gate;
    std::shared_ptr<const messaging::RoomReport> report;
    bool isFullOfSessions = false; ///< see messaging::SessionSteps::lacksRoom
};

class State
{
public:
    /// The arguments outlive this object. `reader` must also show the `tail` (see messaging::StateMachine).
    State(messaging::Store& store, messaging::MessageReader& reader, const queues::QueueLimits& limits = {},
          std::shared_ptr<AnswerBudget> budget = std::make_shared<AnswerBudget>(),
          messaging::SharedTail* tail = nullptr);

    /// Must be called first.
    Result<void> load();
    /// As messaging::StateMachine::apply(): the report may have fewer entries.
    Result<StateReport> apply(std::span<const raft::EntryPtr> entries,
                              const messaging::StateMachine::MayRemove& mayRemove = {});
    StateReport report() const;
    /// As messaging::StateMachine::commit().
    Result<void> commit() { return machine_.commit(); }
    /// A step of the work on the index of queues and on the accounts, for idle times. True: more is left.
    Result<bool> upkeep() { return upkeep(machine_.queues().limits().slice); }

    /// For an asynchronous leader; see Admission.
    Result<std::vector<Foreseen>> admit(const std::vector<messaging::IdHash>& ids);
    void dropAdmissions() { admission_.drop(); }
    /// Call it when the ids that removals() found last will perhaps not be forgotten after all.
    void dropForgetting() { admission_.forgets({}); }

    struct Removals
    {
        messaging::RetentionScan::Found found;
        LogIndex seen; ///< the last entry that this takes into account
        std::optional<RoomLook> room{}; ///< none: it was not the room's turn
        std::vector<messaging::QuotaUse> quotas{};
    };
    /// The messages that retention, ttl and queues remove at `now`, in the cluster's time, and the ids that
    /// are forgotten. admit() treats those ids as forgotten at once.
    /// `mqttKeep`: see Settings. `stamp`: see messaging::RetentionScan.
    Result<Removals> removals(UnixTime now, Duration mqttKeep = Settings().mqttKeep,
                              UnixTime stamp = UnixTime::max());
    /// What takes the room, or what `previewed` would do if it is set.
    Result<messaging::RoomReport> showRoom(const messaging::Room& previewed, UnixTime now);
    /// Begins to work out what `rule` would remove. It replaces the previous preview.
    void beginPreview(const messaging::RetentionRule& rule, UnixTime now);
    /// Reads one more page; the effect is complete after the last. Busy: no preview was begun on this state.
    Result<messaging::RetentionEffect> continuePreview();
    /// The lowest watermark that leaves at most `count` messages undelivered; none when no more are.
    std::optional<UnixTime> watermarkLeaving(std::size_t count) const;
    Result<std::optional<messaging::StoredMessage>> find(Seq seq) { return reader_.bySeq(seq); }
    /// See MessageReader::bySeqs().
    Result<std::vector<messaging::StoredMessage>> findAll(std::span<const Seq> seqs)
    {
        return reader_.bySeqs(seqs);
    }
    /// A piece of the state for a follower, of about `bytes` bytes.
    Result<raft::SnapshotRead> piece(const raft::SnapshotReadRequest& request, std::size_t bytes);

    /// A piece of the state for a backup, which cannot begin again. On a full disk it lacks the tail.
    Result<messaging::StateChunk> chunk(std::uint64_t position, std::size_t bytes,
                                        const messaging::SnapshotReader& reader)
    {
        const auto committed = tryToCommit();
        return committed ? snapshots_.read(position, bytes, reader) : committed.error();
    }
    Result<const messaging::UnstoredTopics*> unstoredTopics() { return machine_.unstoredTopics(); }
    Result<std::vector<messaging::RetentionRule>> rules() { return store_.rules(); }
    queues::QueueDispatcher& dispatcher() { return dispatcher_; }

    const messaging::StateMachine& machine() const { return machine_; }

private:
    /// As commit(), but ignores a full disk. For work that reads the store and can do with an earlier state.
    Result<void> tryToCommit();
    Result<bool> upkeep(std::size_t budget);
    Result<messaging::RetentionScan::Found> findRemovals(messaging::Holders& holders, UnixTime now,
                                                         Duration mqttKeep, UnixTime stamp);

    messaging::Store& store_;
    messaging::MessageReader& reader_;
    messaging::StateMachine machine_;
    Admission admission_;
    messaging::RetentionScan scan_;
    messaging::DoneScan done_;
    messaging::AgeScan aged_;
    messaging::PurgeScan purged_{machine_.queues().owners(), reader_};
    messaging::QueueShares shares_{machine_, reader_};
    messaging::RoomScan room_{machine_, reader_};
    messaging::RoomSurvey survey_{machine_, reader_};
    messaging::ForgettingScan forgetting_;
    queues::QueueDispatcher dispatcher_;
    messaging::SnapshotSource snapshots_;
    std::optional<messaging::RetentionPreview> preview_;
    // What has arrived since the last search for removals.
    std::uint64_t arrivedMessages_ = 0;
    std::uint64_t arrivedBytes_ = 0;

    std::size_t nextCause_ = 0; ///< the cause of removals to check next
    bool moreIsLeft_ = false;   ///< an earlier cause has more to remove
};

} // namespace dsmsg::replica
