// SPDX-License-Identifier: GPL-3.0-or-later
//
// The applied state of all queues: the ledger and the schedules, which are replicated, and the index, which
// this node derives. It lives in the store; memory holds the head of each queue and a cache.
//
// The index tracks every existing queue. It also tracks a recipient that has had a message with a key, a
// time, a priority or a group, or that a client has queried, so that its first take finds the jobs sorted.
#pragma once

#include "core/messaging/AppliedEntry.h"
#include "core/messaging/Command.h"
#include "core/queues/state/FlowJobs.h"
#include "core/queues/state/FormerConsumers.h"
#include "core/queues/state/GroupTable.h"
#include "core/queues/state/JobGraph.h"
#include "core/queues/state/JobIndex.h"
#include "core/queues/state/JobLedger.h"
#include "core/queues/state/JobOptionTable.h"
#include "core/queues/state/OwnerLedger.h"
#include "core/queues/state/QueueLimits.h"
#include "core/queues/state/ScheduleTable.h"

namespace dsmsg::queues {

/// Whether a message has a property that only queues use.
inline bool isMeantForQueue(const messaging::MessageView& message)
{
    return (!message.key.empty() || message.at || message.priority != 0 || !message.group.empty()) &&
           message.recipient != messaging::everybody;
}

class QueueState
{
public:
    /// `store` outlives this.
    explicit QueueState(messaging::Store& store, const QueueLimits& limits = {});
    ~QueueState();
    QueueState(const QueueState&) = delete;
    QueueState& operator=(const QueueState&) = delete;

    /// Loads the state from the store. `parts` must be all the parts that the store has.
    Result<void> load(const std::vector<messaging::StatePart>& parts);
    /// The first failed read. What was read since is wrong.
    Result<void> health() const { return replicated_.health() ? local_.health() : replicated_.health(); }

    const QueueLimits& limits() const { return limits_; }
    const JobLedger& ledger() const { return ledger_; }
    const ScheduleTable& schedules() const { return schedules_; }
    const JobOptionTable& options() const { return options_; }
    const JobGraph& graph() const { return graph_; }
    const FlowTable& flows() const { return flows_; }
    const StagedOutputs& outputs() const { return outputs_; }
    FlowJobs& flowJobs() { return flowJobs_; }
    const FlowJobs& flowJobs() const { return flowJobs_; }
    const GroupTable& groups() const { return groups_; }
    FormerConsumers& formerConsumers() { return former_; }
    const FormerConsumers& formerConsumers() const { return former_; }
    OwnerLedger& owners() { return owners_; }
    const OwnerLedger& owners() const { return owners_; }
    JobIndex& index() { return index_; }
    const JobIndex& index() const { return index_; }
    /// The replicated rows. Those of the number 0 belong to no queue.
    QueueRows& rows() { return replicated_; }
    const QueueRows& rows() const { return replicated_; }
    /// The rows that this node derives. Here, too, the number 0 is free.
    QueueRows& localRows() { return local_; }
    const QueueRows& localRows() const { return local_; }

    /// What the options, the links and the histories of a message take.
    std::uint64_t rowBytesOf(Seq seq) const { return optionBytesOf(seq) + ledger_.histories().bytesOf(seq); }
    /// The part of that which stays the same from link() on.
    std::uint64_t optionBytesOf(Seq seq) const
    {
        return options_.wasUsed() ? options_.bytesOf(seq) + graph_.bytesOf(seq) : 0;
    }
    std::uint64_t rowBytes() const { return replicated_.leafSizes().total() + local_.leafSizes().total(); }
    /// The part of that which rowBytesOf() does not cover.
    std::uint64_t otherRowBytes() const;

    /// Enforces unique names among jobs that were sent before their queue existed. Call it before `seq` is
    /// first handed out. Returns Cancelled records for the jobs of its name that lose, perhaps `seq` itself.
    std::vector<Job> outdatedNamesakes(const QueueHead* queue, Seq seq, UnixTime now) const;
    /// The first job that holds this name, by itself or for its flow, and is not of `ownFlow`; 0: none.
    Seq holderOf(const JobOptionTable::Name& name, const std::string& queue, UnixTime now,
                 Seq ownFlow = {}) const;
    /// The record of a job that has ended, if a later job has replaced it; else none.
    std::optional<Job> asReplaced(const Job& job, UnixTime now) const;
    /// Whether endCommand() has work, which any entry lets it do.
    bool hasNews() const { return graph_.hasNews() || flows_.hasNews(); }

    // --- applying, within a transaction ---
    void beginCommand(const messaging::CommandRules& rules, UnixTime stamp, const messaging::Access& access);
    /// The open job that has the message's unique name, and so keeps it from being stored; 0: none.
    /// `position` and `operations` are those in the command that carries the message.
    Seq holderOfName(const messaging::MessageView& message, std::size_t position,
                     std::span<const messaging::Order> operations);
    void added(const messaging::MessageView& message, Seq seq);
    /// Stores a message's job options, after added(). Appends the cancellations that its unique name causes.
    /// True: the job has predecessors, and needs link().
    bool takeName(const messaging::MessageView& message, Seq seq, std::size_t position,
                  std::span<const messaging::Order> operations, std::vector<JobChange>& cancelled);
    /// Call before `operation` is carried out. Gives the changes to carry out after it: they cancel the jobs
    /// that come back from a worker, and were replaced while they ran.
    std::vector<JobChange> followNames(const JobChange& operation);
    /// Makes the job at `position` wait for its predecessors, after all messages of its command are added.
    void link(std::span<const messaging::MessageView> messages,
              std::span<const messaging::AppliedMessage> outcomes, std::size_t position);
    /// Does a bounded part of the work on successors and stopped flows, and reports it in `entry`.
    void endCommand(messaging::AppliedEntry& entry);
    void carryOut(const FlowChange& operation) { flowJobs_.carryOut(operation); }
    void carryOut(const OutputStep& operation);
    void removed(const messaging::RemovedMessage& message);
    /// These three return false if the limit of queues is reached.
    bool carryOut(const messaging::SetQueue& operation);
    bool carryOut(const JobChange& operation);
    bool carryOut(const SetSchedule& operation);
    /// The leases that the last JobChange could not give, because their jobs were no longer open.
    const std::vector<Seq>& voided() const { return voided_; }
    /// See JobLedger::takeExpiry().
    std::string takeExpiry() { return ledger_.takeExpiry(); }
    std::vector<JobHistories::Growth> takeGrowth() { return ledger_.takeGrowth(); }
    Result<void> write();
    void committed();
    /// Whether the unwritten changes are many.
    bool isOverdue() const { return replicated_.isOverdue() || local_.isOverdue(); }
    /// While the store lacks entries that are applied here, only the transaction that adds them may write.
    void holdWrites(bool holds) { holdsWrites_ = holds; }

    // --- between transactions (QueueUpkeep.cpp) ---
    /// As track(), but null at the limit of tracked recipients without a queue, which equals that of queues.
    TrackedQueue* tryToTrack(const std::string& queue);
    TrackedQueue& track(const std::string& queue);
    /// Stops tracking a recipient that has neither a queue nor a message.
    void release(const std::string& queue);
    /// Works towards TrackedQueue::isExact() at `now`, and subtracts the work from `budget`.
    Result<void> advance(TrackedQueue& queue, messaging::MessageReader& reader, UnixTime now,
                         std::size_t& budget);
    /// Calls advance() for the queues that need it, and erases the rows of dropped ones. True: more is left
    /// to do.
    Result<bool> upkeep(messaging::MessageReader& reader, UnixTime now, std::size_t budget);
    /// Writes the changes of this work if they are many. Otherwise the next entry's transaction writes them.
    Result<void> writeIfOverdue();

private:
    // --- UniqueJobs.cpp ---
    struct Namesakes
    {
        /// The queues of the recipient. Null stands for its own queue, if that does not exist yet.
        std::vector<const QueueHead*> queues;
        std::vector<JobOptionTable::Named>
            jobs; ///< that wait or run in one of them, or whose flow keeps the name
    };
    /// The record of a job that waits or runs, a default one if the ledger has none. None: the job has ended.
    std::optional<Job> liveJob(const QueueHead* queue, Seq seq) const;
    /// Finds the waiting and running jobs of a unique name, and takes ended jobs off that name's list.
    Namesakes namesakesOf(const messaging::MessageView& message, std::string_view unique);
    Seq holderIn(const QueueHead* queue, const Namesakes& namesakes, std::size_t position,
                 std::span<const messaging::Order> operations) const;
    JobChange cancellation(std::string_view queue, const Job& job, Seq successor) const;

    // --- AwaitingJobs.cpp ---
    void reindex(const Successor& job);
    void followInGraph(const JobChange& operation);
    /// Tells some successors of their predecessors, and appends the jobs that this cancels.
    void tellSuccessors(std::vector<JobChange>& cancelled);

    void reopen(QueueHead& head, const messaging::Reopening& job);
    /// What the index tracks for the messages to this name; null: nothing.
    TrackedQueue* trackedByName(std::string_view recipient);
    Result<void> catchUp(TrackedQueue& queue, messaging::MessageReader& reader, std::size_t& budget);
    Result<void> catchUpJobs(TrackedQueue& queue, const QueueHead& head, Seq through,
                             messaging::MessageReader& reader, std::size_t& budget);
    void index(TrackedQueue& queue, const messaging::StoredMessage& stored);

    messaging::Store& store_;
    const QueueLimits limits_;
    /// The rows that only applied entries change. Their contents are the same on all nodes, and in snapshots.
    QueueRows replicated_;
    /// The rows of the index. Upkeep changes them, too, so they differ between nodes.
    QueueRows local_;
    JobOptionTable options_{replicated_};
    JobLedger ledger_{replicated_, options_};
    JobGraph graph_{replicated_, ledger_};
    FlowTable flows_{replicated_};
    StagedOutputs outputs_{replicated_};
    FlowJobs flowJobs_{flows_, outputs_, options_, ledger_, graph_};
    GroupTable groups_{replicated_};
    ScheduleTable schedules_{replicated_};
    OwnerLedger owners_{replicated_, limits_.shared};
    FormerConsumers former_{replicated_};
    JobIndex index_{local_};
    /// See voided(). Valid after carryOut() of a JobChange has returned true.
    std::vector<Seq> voided_;
    /// The rules of the command being applied, from beginCommand().
    messaging::CommandRules rules_{false, false, false, false, false, false};
    std::size_t ownerlessRoom_ = 0; ///< up to this many queues, one may be made that nobody is charged for
    /// The leader's time of that command. No replicated row depends on any other clock.
    UnixTime stamp_{};
    /// See holdWrites(). It keeps the stored rows from getting ahead of the stored messages.
    bool holdsWrites_ = false;
    /// The store has the laterFieldsMark. write() adds it with the first row that release 1.0 cannot read.
    bool hasLaterMark_ = false;
    /// The same for the release12Mark. `hasOutcomeFlags_`: a job has got a flag that needs it.
    bool hasMark12_ = false;
    bool hasOutcomeFlags_ = false;
    /// The same for the release20Mark. `hasFlowFields_`: a row outside the FlowTable needs it.
    bool hasMark20_ = false;
    bool hasFlowFields_ = false;
};

/// The IndexedJob::expires of a message that is cancelled instead of handed out: see messaging::Token::reach.
inline constexpr UnixTime notForWorkers{Duration(1)};

/// Whether the message has the messaging::mqttOnlyHeader, and the queue takes no such message. A queue with a
/// filter takes it, because it has asked for topics. `queue`: null stands for one without a filter.
bool isKeptFromWorkers(const messaging::Message& message, const QueueHead* queue);
bool isKeptFromWorkers(const messaging::MessageView& message, const QueueHead* queue);

inline std::string jobNameIn(const messaging::Message& message)
{
    return message.job ? message.job->name : std::string();
}

inline std::string jobNameIn(const messaging::MessageView& message)
{
    return message.job.empty() ? std::string() : jobOptionsIn(message).name;
}

/// The job of a message that no operation has touched.
IndexedJob indexedJobOf(const auto& message, Seq seq, std::int8_t priority, const QueueHead* queue)
{
    const auto expires = message.ttl ? std::optional(message.receiveTs + *message.ttl) : std::nullopt;
    return {.seq = seq,
            .priority = priority,
            .bytes = carriedBytes(message),
            .received = message.receiveTs,
            .due = std::max(message.receiveTs, message.at.value_or(message.receiveTs)),
            .key = shortName(message.key),
            .group = shortName(message.group),
            .expires = isKeptFromWorkers(message, queue) ? notForWorkers : expires,
            .name = jobNameIn(message)};
}

} // namespace dsmsg::queues
