// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reports each step to the judge, the trace and the coverage, before its output leaves the node.
#include <algorithm>

#include "app/sim/world/Describe.h"
#include "app/sim/world/QueueViews.h"
#include "app/sim/world/SimProcess.h"

namespace dsmsg::sim {

void SimProcess::stepped(const raft::Ready& ready)
{
    if (lab_.judge.violation())
        return;
    NodeView& view = machine_.view;
    view.applyThrough = std::max(view.applyThrough, ready.applyThrough);
    refreshView();
    reportRole();
    reportEvents(ready);
    if (ready.write)
        reportWrite(*ready.write);
    if (lab_.judge.violation())
        return;
    lab_.judge.step(view);
    for (const raft::ReadReady& read : ready.reads)
        lab_.coverage.seen(read.index ? Kind::ReadIndexGiven : Kind::ReadIndexRefused);
    if (++steps_ % 32 == 0)
        takeCensus();
}

void SimProcess::refreshView()
{
    const raft::Raft& core = replica_->core();
    NodeView& view = machine_.view;
    view.role = core.role();
    view.term = core.term();
    view.commit = core.commitIndex();
    if (view.configuration != core.configuration()) {
        if (core.configuration().level > view.configuration.level)
            lab_.coverage.seen(Kind::LevelRaised);
        view.configuration = core.configuration();
        if (view.configuration.level > machine_.identity.level)
            lab_.judge.condemn({"Formats", text(nameOfSlot(view.slot), " has a configuration of level ",
                                                int(view.configuration.level), " and reads only ",
                                                int(machine_.identity.level))});
        if (view.configuration.formed())
            followVoters();
    }
    if (const ClusterId cluster = announcedCluster(); cluster != helloCluster_) {
        helloCluster_ = cluster;
        host_.helloChanged(view.slot);
    }
}

void SimProcess::followVoters()
{
    const NodeView& view = machine_.view;
    std::erase_if(marks_, [&](const auto& mark) { return view.configuration.find(mark.first) == nullptr; });
    std::vector<ServerId>& voters = machine_.view.time.voters;
    voters.clear();
    for (const raft::Member& member : view.configuration.members) {
        if (member.role == raft::MemberRole::Voter)
            voters.push_back(member.server);
    }
    std::ranges::sort(voters);
}

void SimProcess::reportWrite(const raft::Write& write)
{
    const NodeView& view = machine_.view;
    lab_.trace.line(nameOfSlot(view.slot), ' ', describe(write));
    if (write.truncateFrom) {
        lab_.coverage.seen(Kind::Truncation);
        if (write.truncateFrom <= machine_.disk->view().written.configuration().first)
            lab_.coverage.seen(Kind::ConfigurationRolledBack);
    }
    if (view.role == raft::Role::Leader && !write.entries.empty())
        reportStamps();
    lab_.judge.write(view, write);
    if (!lab_.judge.violation())
        machine_.disk->decide(write);
}

void SimProcess::reportStamps()
{
    replica::Timekeeper& time = replica_->time();
    machine_.view.time.stamped = time.newestStamp();
    machine_.view.time.provenAhead = isFromWrongClock(time.proven().at(now()), time.clusterNow());
    if (time.newestStamp() > time.clusterNow())
        lab_.coverage.seen(Kind::TimeHeldBack);
    const auto doubt = time.proven().doubt();
    if (doubt && doubt->ahead >= replica::Timekeeper::farAheadMin)
        lab_.coverage.seen(Kind::TimeDoubted);
}

void SimProcess::reportRole()
{
    const NodeView& view = machine_.view;
    const raft::Role before = std::exchange(role_, view.role);
    const Term termBefore = std::exchange(term_, view.term);
    if (view.role == before && view.term == termBefore)
        return;
    lab_.trace.line(nameOfSlot(view.slot), " is ", nameOf(view.role), " of term ", view.term);
    if (before == raft::Role::Leader)
        lab_.coverage.seen(Kind::StepDown);
    if (view.role == before)
        return;
    constexpr std::array kinds{Kind::RoleFollower, Kind::RolePreCandidate, Kind::RoleCandidate,
                               Kind::RoleLeader};
    lab_.coverage.seen(kinds[static_cast<std::size_t>(view.role)]);
}

void SimProcess::reportEvents(const raft::Ready& ready)
{
    static const std::map<raft::Event::Kind, Kind> kinds{
        {raft::Event::Kind::Formed, Kind::Formed},
        {raft::Event::Kind::MemberBound, Kind::MemberBound},
        {raft::Event::Kind::DiskStall, Kind::DiskStallSeen},
        {raft::Event::Kind::SetBack, Kind::SetBackSeen},
        {raft::Event::Kind::MembersChanging, Kind::MembersChanging},
        {raft::Event::Kind::MembersChanged, Kind::MembersChanged},
        {raft::Event::Kind::Removed, Kind::RemovedSeen},
        {raft::Event::Kind::Transferring, Kind::Transferring},
        {raft::Event::Kind::SnapshotSending, Kind::SnapshotSending},
        {raft::Event::Kind::SnapshotInstalled, Kind::SnapshotAccepted},
        {raft::Event::Kind::Compacted, Kind::Compacted},
    };
    for (const raft::Event& event : ready.events) {
        lab_.trace.line(nameOfSlot(machine_.view.slot), ' ', nameOf(event.kind), ": ", event.cause);
        if (const auto kind = kinds.find(event.kind); kind != kinds.end())
            lab_.coverage.seen(kind->second);
    }
}

void SimProcess::noticed(const replica::Notice& notice)
{
    static const std::map<std::string_view, Kind> kinds{
        {"clock_jump", Kind::ClockJumpNoticed},
        {"time_synchronized", Kind::TimeSynchronized},
        {"time_unsynchronized", Kind::TimeSynchronizationLost},
        {"clock_slewed", Kind::ClockSlewNoticed},
        {"entry_refused", Kind::EntryRefused},
    };
    lab_.trace.line(nameOfSlot(machine_.view.slot), ": ", notice.text);
    if (const auto kind = kinds.find(notice.kind); kind != kinds.end())
        lab_.coverage.seen(kind->second);
    if (notice.kind == "clock_jump")
        jumpedAt_ = now();
}

void SimProcess::proposed(LogIndex index, Instant)
{
    lab_.trace.line(nameOfSlot(machine_.view.slot), " proposes messages as ", index, '/', machine_.view.term);
}

void SimProcess::reportTokens()
{
    using replica::TokenKnowledge;
    const TokenKnowledge knowledge = replica_->tokenKnowledge();
    if (std::exchange(knowledge_, knowledge) != knowledge) {
        constexpr std::array names{"awaited", "current", "behind", "blank"};
        lab_.trace.line(nameOfSlot(machine_.view.slot), "'s tokens are ",
                        names[static_cast<std::size_t>(knowledge)]);
        if (knowledge != TokenKnowledge::Current && lab_.judge.tokenHistory().hasTokens())
            lab_.coverage.seen(knowledge == TokenKnowledge::Blank ? Kind::TokensBlank : Kind::TokensBehind);
    }
    lab_.judge.tokens(machine_.view,
                      {replica_->applied().index, knowsTokens(), replica_->tokens().access()->open()});
}

void SimProcess::reportIndex()
{
    if (lab_.judge.removals().isAmidRemoval(machine_.view))
        return;
    for (const queues::QueueReport& report : indexReports(*state_))
        lab_.judge.queueReport(machine_.view, report);
}

void SimProcess::reportLedger()
{
    if (lab_.judge.removals().isAmidRemoval(machine_.view))
        return;
    lab_.judge.ledger(machine_.view, ledgerView(*state_, machine_.state->reader()));
    reportAccounts();
}

void SimProcess::reportAccounts()
{
    const messaging::StateMachine& machine = state_->machine();
    if (!machine.accounts().isCounted())
        return lab_.coverage.seen(Kind::RoomUncounted);
    AccountsView view{machine.accounts().messages(), machine.accounts().bytes(), machine.applied().kept};
    messaging::PageQuery query;
    query.limit = messaging::pageMessagesMax;
    for (bool more = true; more;) {
        const auto page = machine_.state->reader().page(query);
        if (!page)
            return;
        for (const messaging::StoredMessage& stored : page->messages)
            view.historyBytes += machine.queues().rowBytesOf(stored.seq) + stored.message.key.size() +
                                 (stored.message.recipient.contains('/') ? messaging::bytesPerTopic : 0);
        query.after = page->scannedThrough;
        more = page->more;
    }
    lab_.judge.accounts(machine_.view, view);
}

void SimProcess::reportBatch(BatchView batch, const Then& then)
{
    const DiskImage& log = machine_.disk->view().written;
    batch.index = log.lastIndex().next();
    then();
    for (; batch.index <= log.lastIndex(); ++batch.index) {
        batch.term = log.termAt(batch.index);
        lab_.judge.batch(batch);
    }
}

void SimProcess::takeCensus()
{
    const raft::Raft& core = replica_->core();
    const DiskImage& log = machine_.disk->view().written;
    const raft::Status status = core.status(now());
    Census census;
    census.settings = machine_.settings.raft;
    census.peers = status.peers;
    census.pendingWrites = status.pendingWrites;
    if (const auto oldest = machine_.disk->oldestUnfinished())
        census.oldestWrite = now() - std::max(machine_.clock->at(*oldest), thawedAt_);
    census.pendingReads = status.pendingReads;
    census.openMessages = replica_->proposals().size();
    census.openAcknowledgements = replica_->inboxes().waiting();
    census.acknowledgementsMax = machine_.settings.inboxAcksWaitingMax;
    const LogIndex settled = std::min(status.durable, replica_->applied().index);
    bool cached = true;
    for (LogIndex index = log.lastIndex(); index > log.base.index; index = index.previous()) {
        const raft::Entry* entry = log.at(index);
        const std::size_t bytes = entry ? entry->data.size() : 0;
        const bool uncommitted = index > status.commit && log.termAt(index) == status.term;
        cached = cached && !core.entries(index, index, 1).empty();
        census.largestEntryBytes = std::max(census.largestEntryBytes, bytes);
        census.cachedBytes += cached ? bytes : 0;
        census.neededBytes += index > settled ? bytes : 0;
        census.uncommittedOwnBytes += uncommitted && status.role == raft::Role::Leader ? bytes : 0;
    }
    lab_.judge.census(machine_.view, census);
}

} // namespace dsmsg::sim
