// SPDX-License-Identifier: GPL-3.0-or-later
//
// The flows and their members. It is replicated. A member stays as long as its message, and its count as long
// as its flow. The table only records: FlowJobs.cpp tells it what has become of each job.
#pragma once

#include <map>
#include <set>

#include "core/queues/Flow.h"
#include "core/queues/JobTypes.h"
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

struct FlowMember
{
    Seq seq;
    std::string queue{};
    std::string id{};
    MemberState state = MemberState::Waiting;
    Seq flow{};
    std::uint64_t counts = 0; ///< its place in Flow::counts
};

class FlowTable
{
public:
    /// `rows` outlives the table.
    explicit FlowTable(QueueRows& rows)
        : rows_(rows)
    {
    }

    /// Call this after the rows are loaded.
    void load();
    bool wasUsed() const { return wasUsed_; }

    std::optional<Flow> find(Seq flow) const;
    std::optional<FlowMember> member(Seq seq) const;
    /// None also if the message counts in another queue.
    std::optional<FlowMember> member(std::string_view queue, Seq seq) const;
    /// The flow that has this job, or began with it; 0: none.
    Seq flowOf(Seq seq) const;
    /// What keeps the job from beginning; Stop::None also for a job in no flow.
    Flow::Stop stopOf(std::string_view queue, Seq seq) const;
    /// The next member in that state. Done and replaced ones are not listed.
    std::optional<FlowMember> memberAfter(Seq flow, MemberState state, Seq after) const;
    /// The next member with `unique_for` "flow". The flow's first job is not listed.
    std::optional<Seq> nameKeeperAfter(Seq flow, Seq after) const;
    /// The next older flow; for 0, the newest. `isUnfinished`: only one that is neither done nor cancelled.
    Seq flowBefore(Seq before, bool isUnfinished) const;

    void beginCommand(UnixTime stamp) { stamp_ = stamp; }
    /// Begins the flow, with the facts of its first job.
    void begin(Flow flow);
    void add(FlowMember member, const JobOptions& options);
    void set(FlowMember member, MemberState state);
    void cancel(Seq flow);
    void countOutput(Seq flow, bool isPending);
    void removed(Seq seq);
    /// The open members of the queue up to `through` are given up.
    void purged(std::string_view queue, Seq through);

    /// Whether one of the next two calls has work.
    bool hasNews() const;
    /// The next member that a purge has met.
    std::optional<FlowMember> takePurged();
    /// Up to `most` members that wait in a stopped flow, or are dead in a cancelled one.
    std::vector<FlowMember> toCancel(std::size_t most);

    /// The flows that have begun since write(), or that had ended and go on.
    std::vector<Seq> started() const;
    /// Puts the changed flows into the rows, and returns those that have ended.
    std::vector<Seq> write();

private:
    std::string listOf(Seq flow, MemberState state) const;
    std::string openListOf(std::string_view queue) const;
    Flow& edit(Seq flow);
    /// Puts the member into its lists, or takes it out.
    void list(const FlowMember& member, bool lists);
    void put(const FlowMember& member);
    void stop(Flow& flow, Flow::Stop why);

    QueueRows& rows_;
    /// The flows that differ from their rows, until write().
    std::map<Seq, Flow> changed_;
    /// Those of them whose rows say that they have not ended.
    std::set<Seq> wereUnderway_;
    UnixTime stamp_{};
    /// False only while the table has no row, so plain jobs need no lookup.
    bool wasUsed_ = false;
};

} // namespace dsmsg::queues
