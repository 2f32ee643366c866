// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bench of checkers: passes every observation on to each and keeps the first violation.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "app/sim/checkers/Checker.h"
#include "app/sim/checkers/CommittedLog.h"
#include "app/sim/checkers/Foresight.h"
#include "app/sim/checkers/JobFlows.h"
#include "app/sim/checkers/JobGroups.h"
#include "app/sim/checkers/Jobs.h"
#include "app/sim/checkers/Removals.h"
#include "app/sim/checkers/Ticks.h"
#include "app/sim/checkers/TokenHistory.h"

namespace dsmsg::sim {

class Judge
{
public:
    explicit Judge(const ClusterView& cluster);

    void start(const NodeView& node) { each(&Checker::onStart, node); }
    void write(const NodeView& node, const raft::Write& write) { each(&Checker::onWrite, node, write); }
    void durable(const NodeView& node) { each(&Checker::onDurable, node); }
    void step(const NodeView& node) { each(&Checker::onStep, node); }
    void send(const NodeView& node, const raft::Envelope& envelope)
    {
        each(&Checker::onSend, node, envelope);
    }
    void apply(const NodeView& node, std::span<const raft::EntryPtr> entries,
               const std::vector<messaging::AppliedEntry>& outcomes, const messaging::AppliedState& state)
    {
        each(&Checker::onApply, node, entries, outcomes, state);
    }
    void install(const NodeView& node) { each(&Checker::onInstall, node); }
    void acknowledge(const NodeView& node, const Acknowledgement& told)
    {
        each(&Checker::onAcknowledge, node, told);
    }
    void foresee(const NodeView& node, const Acknowledgement& told) { each(&Checker::onForesee, node, told); }
    void submit(const std::string& msgId) { each(&Checker::onSubmit, msgId); }
    void submission(const replica::Submission& submission) { each(&Checker::onSubmission, submission); }
    void outcome(const Address& address, const replica::SendResult& result)
    {
        each(&Checker::onOutcome, address, result);
    }
    void tokens(const NodeView& node, const TokenView& view) { each(&Checker::onTokens, node, view); }
    void takeAnswered(const std::string& queue) { each(&Checker::onTakeAnswered, queue); }
    void leaseTold(const LeaseTold& lease) { each(&Checker::onLeaseTold, lease); }
    void jobTaken(const queues::LeasedMessage& job) { each(&Checker::onJobTaken, job); }
    void graphSubmitted(const GraphView& graph) { each(&Checker::onGraphSubmitted, graph); }
    void outputSubmitted(const OutputView& output) { each(&Checker::onOutputSubmitted, output); }
    void graphAnswered(const std::vector<replica::Accepted>& messages)
    {
        each(&Checker::onGraphAnswered, messages);
    }
    void batch(const BatchView& view) { each(&Checker::onBatch, view); }
    void queueReport(const NodeView& node, const queues::QueueReport& report)
    {
        each(&Checker::onQueueReport, node, report);
    }
    void jobReport(const queues::JobReport& report) { each(&Checker::onJobReport, report); }
    void ledger(const NodeView& node, const LedgerView& view) { each(&Checker::onLedger, node, view); }
    void accounts(const NodeView& node, const AccountsView& view) { each(&Checker::onAccounts, node, view); }
    void jobDone(const std::string& queue, Seq seq, std::uint64_t lease, const std::string& result)
    {
        each(&Checker::onJobDone, queue, seq, lease, result);
    }
    void jobMessageSent(const std::string& msgId) { each(&Checker::onJobMessage, msgId, true); }
    void jobMessageRefused(const std::string& msgId) { each(&Checker::onJobMessage, msgId, false); }
    void readBegun(const ReadDemand& demand) { each(&Checker::onReadBegun, demand); }
    void readServed(const NodeView& node, const ServedRead& read)
    {
        each(&Checker::onReadServed, node, read);
    }
    void cursorTold(const NodeView& node, const messaging::MoveCursor& wish, Seq cursor)
    {
        each(&Checker::onCursorTold, node, wish, cursor);
    }
    void inboxAsked(const InboxDemand& demand) { each(&Checker::onInboxAsked, demand); }
    void inboxServed(const NodeView& node, const InboxDemand& demand, const InboxView& page)
    {
        each(&Checker::onInboxServed, node, demand, page);
    }
    void census(const NodeView& node, const Census& census) { each(&Checker::onCensus, node, census); }
    void time(const NodeView& node) { each(&Checker::onTime, node); }
    void clocks() { each(&Checker::onClocks); }
    void exchange(const NodeView& node, const TimedExchange& exchange)
    {
        each(&Checker::onExchange, node, exchange);
    }
    /// For what no checker sees: the world's own findings.
    void condemn(Violation violation);

    const std::optional<Violation>& violation() const { return violation_; }
    const CommittedLog& committed() const { return *committed_; }
    const Removals& removals() const { return *removals_; }
    const Foresight& foresight() const { return *foresight_; }
    const Jobs& jobs() const { return *jobs_; }
    const JobFlows& flows() const { return *flows_; }
    const JobGroups& groups() const { return *groups_; }
    const Ticks& ticks() const { return *ticks_; }
    const TokenHistory& tokenHistory() const { return *tokenHistory_; }

private:
    template <class Method, class... Args>
    void each(Method method, const Args&... args)
    {
        for (const auto& checker : checkers_) {
            ((*checker).*method)(cluster_, args...);
            if (checker->violation() && !violation_)
                violation_ = checker->violation();
        }
    }

    const ClusterView& cluster_;
    std::vector<std::unique_ptr<Checker>> checkers_;
    const CommittedLog* committed_ = nullptr;
    const Removals* removals_ = nullptr;
    const Foresight* foresight_ = nullptr;
    const Jobs* jobs_ = nullptr;
    const JobFlows* flows_ = nullptr;
    const JobGroups* groups_ = nullptr;
    const Ticks* ticks_ = nullptr;
    const TokenHistory* tokenHistory_ = nullptr;
    std::optional<Violation> violation_;
};

} // namespace dsmsg::sim
