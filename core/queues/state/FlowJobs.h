// SPDX-License-Identifier: GPL-3.0-or-later
//
// The jobs of flows: what the ledger and the JobGraph say of them is brought into the FlowTable, and the jobs
// of a stopped flow are cancelled. That happens when an entry is applied, so it goes on through an election.
#pragma once

#include "core/messaging/AppliedEntry.h"
#include "core/queues/state/FlowTable.h"
#include "core/queues/state/JobGraph.h"
#include "core/queues/state/JobOptionTable.h"
#include "core/queues/state/StagedOutputs.h"

namespace dsmsg::queues {

class FlowJobs
{
public:
    /// All arguments outlive this.
    FlowJobs(FlowTable& flows, StagedOutputs& outputs, JobOptionTable& options, const JobLedger& ledger,
             const JobGraph& graph)
        : flows_(flows)
        , outputs_(outputs)
        , options_(options)
        , ledger_(ledger)
        , graph_(graph)
    {
    }

    /// The state of a kept message as a job of the queue, by the ledger and the graph.
    MemberState memberStateIn(const std::string& queue, Seq seq) const;
    /// The flow that the message at that position of a command joins; 0: none, or a new one.
    Seq flowJoinedBy(std::size_t position, std::span<const messaging::Order> operations) const;
    /// The job's flow, if the job's unique name holds for it, and it has not ended; else 0.
    Seq flowThatKeepsName(Seq seq) const;
    /// The kept jobs of the flow whose unique names hold for all of it. A lone job counts as a flow.
    std::vector<Seq> nameKeepersOf(Seq flow) const;
    /// A queue that needs this message: for a successor, for one that a large output of its flow may have, or
    /// for the unique name of its flow. Empty: there is none.
    std::string neededBy(Seq seq) const;

    /// Begins the flows that begin with earlier jobs, before the messages of the command are added.
    void beginFlows(std::span<const messaging::Order> operations);
    /// Adds the messages of a command to their flows, after QueueState::link().
    void joinFlows(std::span<const messaging::MessageView> messages,
                   std::span<const messaging::AppliedMessage> outcomes,
                   std::span<const messaging::Order> operations);
    void carryOut(const FlowChange& operation);
    void carryOut(const OutputStep& operation, UnixTime stamp);
    void follow(const JobChange& operation);
    void follow(const Successor& job);
    /// An ended flow may have given up its unique names. Lists them again for those that go on.
    void retakeNames();
    /// Looks at up to `most` members that were purged, or whose flow is stopped. Returns the changes that
    /// cancel the latter. They create queues only while there are fewer than `queueRoom`.
    std::vector<JobChange> step(std::size_t most, std::size_t queueRoom, UnixTime stamp);

private:
    /// A member whose flow is its own seq begins that flow.
    void addMember(FlowMember member, std::string_view group);
    /// 0: a flow begins with its first member.
    Seq flowOf(const FlowChange& change) const;
    void noteHolders(const OutputStep& step, std::span<const messaging::MessageView> messages,
                     std::span<const messaging::AppliedMessage> outcomes);

    FlowTable& flows_;
    StagedOutputs& outputs_;
    JobOptionTable& options_;
    const JobLedger& ledger_;
    const JobGraph& graph_;
};

/// The reason of the jobs that a stopped flow cancels.
std::string reasonOf(Flow::Stop stop);

} // namespace dsmsg::queues
