// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state of all queues after each entry, worked out from the committed log alone. It keeps every open job
// in one map, and finds statuses by looking at all of them. It shares no code with the queues of the product.
#pragma once

#include <array>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "app/sim/checkers/FlowModel.h"
#include "app/sim/checkers/GraphModel.h"
#include "app/sim/checkers/GroupModel.h"
#include "core/messaging/Command.h"
#include "core/messaging/jobs/JobStatus.h"
#include "core/queues/state/JobLedger.h"
#include "core/raft/Raft.h"

namespace dsmsg::sim {

struct ModelJob
{
    Seq seq;
    const messaging::Message* message = nullptr;
    std::shared_ptr<const messaging::Job> record{}; ///< the last one in the log; null: there was none
    UnixTime due{};
    bool mayBeRemoved = false; ///< although it is open: it has a ttl, or is older than its queue
    bool isRerun = false;
    UnixTime received{}; ///< or freed by its predecessors; a job that is due then is never delayed
    ModelWait wait{};
    /// It was freed twice, while it ran, or by a wrong clock. Nodes may then differ on when it became due.
    bool hasVagueDue = false;

    void follow(const ModelWait& next);
    bool awaits() const { return wait.awaits() && is(messaging::JobState::Waiting); }
    bool is(messaging::JobState state) const
    {
        return (record ? record->state : messaging::JobState::Waiting) == state;
    }
    messaging::Suspicion suspicion() const { return record ? record->suspicion : messaging::Suspicion::None; }
    int priority() const { return message->priority.value_or(0); }
    std::string name() const { return message->job ? message->job->name : std::string(); }
    bool isStopping() const { return record && record->stopping; }
    /// The job's own setting, or else that of its queue.
    template <class Value>
    Value setting(std::optional<Value> messaging::JobOptions::*own, Value ofQueue) const
    {
        return message->job ? ((*message->job).*own).value_or(ofQueue) : ofQueue;
    }
    /// The due time that the job's message specifies.
    UnixTime firstDue() const { return std::max(message->receiveTs, message->at.value_or(UnixTime::min())); }
};

/// The jobs of a recipient, whether or not its queue exists.
struct ModelQueue
{
    bool exists = false;
    messaging::QueueRule rule;
    queues::JobTotals totals;
    std::map<Seq, ModelJob> open;
    std::set<Seq> cancelled; ///< or failed
    std::set<Seq> failed;    ///< says which, for a job in `cancelled`
    std::set<Seq> replaced;  ///< likewise; by its unique name, or resent
    /// For each name, how many jobs are done, and how many have failed.
    std::map<std::string, std::pair<std::uint64_t, std::uint64_t>> ends;
    std::map<std::string, messaging::Schedule> schedules;
    GroupModel groups;
    std::set<Seq> purged;
    Seq purgedThrough; ///< by a release before 2.0, which notes no purged jobs
    Seq position;      ///< of the last purge by a later release; it outlasts the queue

    GroupRule ruleOf(const std::string& group) const { return groups.ruleOf(group, rule); }
    std::size_t leasedIn(const std::string& group) const;
    /// Null if the job is not open.
    const ModelJob* find(Seq seq) const;
    /// The statuses of all open jobs, ascending.
    std::vector<std::pair<const ModelJob*, messaging::JobStatus>> statuses(UnixTime now) const;
    /// The jobs that may be handed out.
    std::set<Seq> ready(UnixTime now) const;
};

class JobModel
{
public:
    using History = std::map<LogIndex, ModelQueue>; ///< a queue after each entry that changed it

    /// The open job whose unique name keeps the message from being stored; 0: none.
    Seq holderOfName(const messaging::Message& message, std::size_t position, const messaging::Batch& batch,
                     LogIndex index);
    /// Begins an entry.
    void beginFlows(const messaging::Batch& batch, LogIndex index);
    /// After link(). `stored`: the seq of each stored message, by its position from 1 on.
    void joinFlows(const messaging::Batch& batch, const std::map<Seq, Seq>& stored, LogIndex index);
    /// Gives the message the next seq.
    void add(messaging::Message message, LogIndex index);
    /// Makes a job wait, after all messages of its entry are added.
    void link(Seq seq, const std::vector<Seq>& predecessors, LogIndex index);
    /// Ends the entry.
    void applyOrders(const messaging::Batch& batch, LogIndex index);

    /// The state of the queue after the entry `index`.
    const ModelQueue& at(const std::string& queue, LogIndex index) const;
    const std::map<std::string, History>& all() const { return queues_; }
    const messaging::Message& message(Seq seq) const { return messages_[seq.value - 1]; }
    Seq lastSeq() const { return Seq(messages_.size()); }
    /// The first entry whose operations find the job cancelled by a later one of its unique name, or by the
    /// end of a predecessor; 0: it never was.
    LogIndex cancelledAt(Seq seq) const;
    /// 0: the message is kept.
    LogIndex removedAt(Seq seq) const;
    /// The job's history after the entry `index`; empty once its message is removed.
    const messaging::JobHistory& history(Seq seq, LogIndex index) const;

    const GraphModel& graph() const { return graph_; }
    const FlowModel& flows() const { return flows_; }
    /// A successor that has been open from its entry up to `index`; 0: there is none.
    Seq successorThatNeeds(Seq predecessor, LogIndex index) const;
    /// How many jobs the end of a predecessor has cancelled.
    std::uint64_t cancelledSuccessors() const { return cancelledSuccessors_; }

private:
    void addJob(ModelQueue& queue, Seq seq) const;
    /// The jobs with the unique name of the message that wait or run.
    std::vector<ModelJob> namesakes(const messaging::Message& message, LogIndex index);
    /// `from`: see cancelledAt().
    void cancel(Seq seq, LogIndex index, LogIndex from, bool isReplaced);
    void listName(Seq seq);
    ModelQueue& edit(const std::string& queue, LogIndex index);
    ModelQueue& create(const std::string& queue, LogIndex index);
    void change(const messaging::JobChange& change, const messaging::Batch& batch, LogIndex index);
    void tell(const messaging::JobNote& note, LogIndex index);
    messaging::JobHistory& editHistory(Seq seq, LogIndex index);
    /// Forgets the queue, so that its kept messages after its position are open again.
    void forget(const std::string& queue, LogIndex index);
    void dropPosition(const std::string& queue, LogIndex index);
    void remove(Seq seq, LogIndex index);

    // --- JobModelGraphs.cpp ---
    messaging::LinkState stateOf(Seq seq, LogIndex index) const;
    /// Copies what the graph says of the job into its queue.
    void showWait(Seq seq, LogIndex index);
    void purgePredecessors(const std::string& queue, Seq through, LogIndex index);
    void followInGraph(const messaging::JobChange& change, const messaging::Batch& batch, LogIndex index);
    void tellSuccessors(UnixTime stamp, LogIndex index);

    // --- JobModelFlows.cpp ---

    queues::MemberState memberStateOf(Seq seq, LogIndex index) const;
    Seq flowNamedBy(Seq seq, LogIndex index) const;
    /// The job's flow, if that holds the job's unique name; else 0.
    Seq flowThatKeepsName(Seq seq, LogIndex index) const;
    void addToFlow(Seq flow, Seq seq, LogIndex index);
    void followInFlow(Seq seq, LogIndex index);
    /// The flows that this entry lets go on have their unique names again.
    void retakeNames(LogIndex index);
    void changeFlow(const messaging::Order& order, LogIndex index);
    void purgeMembers(const std::string& queue, Seq through, LogIndex index);
    /// Cancels the jobs of the stopped flows.
    void stopFlows(LogIndex index);

    std::map<std::string, History> queues_;
    std::deque<messaging::Message> messages_; ///< by seq
    std::map<Seq, LogIndex> removed_;
    /// The jobs that may be open, by recipient, id space and unique name. A job that was found to have ended
    /// is not listed again when its queue is forgotten.
    std::map<std::array<std::string, 3>, std::set<Seq>> names_;
    std::map<Seq, LogIndex> cancelledAt_;
    std::map<Seq, std::map<LogIndex, messaging::JobHistory>> histories_;
    GraphModel graph_;
    FlowModel flows_;
    std::set<Seq> purgedMembers_; ///< by this entry
    /// By job, the flow of each committed output, and its parts that are not stored yet.
    std::map<Seq, std::pair<Seq, std::uint64_t>> outputs_;
    std::uint64_t cancelledSuccessors_ = 0;
};

} // namespace dsmsg::sim
