// SPDX-License-Identifier: GPL-3.0-or-later
//
// The ports of a simulated node. Log and state work with delays, in two simulated threads, so that anything
// can happen between a request and its answer.
#include <algorithm>

#include "app/sim/world/Describe.h"
#include "app/sim/world/QueueViews.h"
#include "app/sim/world/SimProcess.h"
#include "core/state/snapshots/Snapshot.h"

namespace dsmsg::sim {

// --- the log ---

void SimProcess::write(std::vector<raft::Write> writes)
{
    for (const raft::Write& write : writes)
        machine_.disk->write(write);
}

void SimProcess::read(const raft::LogReadRequest& request)
{
    // Read now or when the disk gets to it, told then or much later: the log may change before and after.
    const auto fetch = [this, request] {
        return machine_.readsFail ? std::vector<raft::EntryPtr>()
                                  : machine_.disk->read(request.first, request.last, request.bytesMax);
    };
    std::optional<std::vector<raft::EntryPtr>> early;
    if (random_.chance(1, 2))
        early = fetch();
    const Duration late(random_.between(0, machine_.readDelayMax.count() + 1));
    later(machine_.disk->readDelay() + late, [this, request, fetch, early] {
        std::vector<raft::EntryPtr> entries = early ? *early : fetch();
        lab_.coverage.seen(entries.empty() ? Kind::LogReadEmpty : Kind::LogReadServed);
        tell([request, entries = std::move(entries)](replica::Replica& replica) {
            replica.logRead(request, entries);
        });
    });
}

// --- the state ---

void SimProcess::inState(Work work, Duration extra)
{
    stateWork_.emplace_back(std::move(work), extra);
    if (stateWork_.size() == 1)
        nextInState();
}

void SimProcess::nextInState()
{
    const Duration takes(random_.between(20, machine_.applyDelayMax.count() + 21));
    later(takes + stateWork_.front().second, [this] {
        if (lab_.judge.violation())
            return;
        stateWork_.front().first();
        stateWork_.pop_front();
        if (!stateWork_.empty())
            nextInState();
    });
}

void SimProcess::fromState(Work work)
{
    stateHeard_ = std::max(stateHeard_, lab_.events.now() + Duration(random_.between(0, 3000)));
    later(stateHeard_ - lab_.events.now(), std::move(work));
}

bool SimProcess::openState()
{
    state_ = std::make_unique<replica::State>(machine_.state->store(), machine_.state->reader(),
                                              machine_.queueLimits, std::make_shared<AnswerBudget>(),
                                              &machine_.state->tail());
    if (const auto loaded = state_->load(); !loaded) {
        lab_.judge.condemn({"State", "it cannot be loaded: " + loaded.error().text});
        return false;
    }
    reportLedger();
    reportIndex();
    tendQueuesLater();
    return true;
}

void SimProcess::tendQueuesLater()
{
    if (!machine_.tendsQueues || std::exchange(upkeepDue_, true))
        return;
    later(Duration(random_.between(0, 200000)), [this] {
        inState([this] {
            upkeepDue_ = false;
            const auto more = state_->upkeep();
            if (!more)
                return lab_.judge.condemn({"State", more.error().text});
            reportIndex();
            if (*more)
                tendQueuesLater();
        });
    });
}

replica::StateReport SimProcess::stateReport() const
{
    replica::StateReport report = state_->report();
    report.durable = machine_.view.state.durable;
    return report;
}

void SimProcess::report(replica::StateReport report)
{
    report.durable = machine_.view.state.durable;
    fromState([this, report = std::move(report)] {
        tell([this, &report](replica::Replica& replica) {
            replica.applied(report);
            reportTokens();
        });
    });
}

void SimProcess::apply(std::vector<raft::EntryPtr> entries)
{
    std::ranges::move(entries, std::back_inserter(pending_));
    inState([this] { applyPending(); });
}

void SimProcess::applyPending()
{
    const auto end = std::ranges::find_if(pending_, [this](const raft::EntryPtr& entry) {
        return !askedAfter_.empty() && entry->index > askedAfter_.front();
    });
    const std::vector<raft::EntryPtr> entries(pending_.begin(), end);
    if (entries.empty())
        return;
    pending_.erase(pending_.begin(), end);
    const messaging::DeliveryState before = machine_.view.state.applied.delivery;
    auto applied = state_->apply(entries);
    if (!applied)
        return lab_.judge.condemn({"Apply", text(nameOfSlot(machine_.view.slot), " cannot apply ",
                                                 entries.front()->index, ": ", applied.error().text)});
    machine_.state->changed();
    lab_.judge.apply(machine_.view, entries, applied->entries, machine_.view.state.applied);
    reportIndex();
    if (random_.chance(1, 50))
        reportLedger();
    tendQueuesLater();
    if (applied->state.delivery.late > before.late)
        lab_.coverage.seen(Kind::MessageLate);
    if (applied->state.delivery.reordered > before.reordered)
        lab_.coverage.seen(Kind::MessageReordered);
    for (const messaging::AppliedEntry& entry : applied->entries) {
        if (entry.messages.empty() && entry.orders.empty() && entry.delivered > 0)
            lab_.coverage.seen(Kind::WatermarkAlone);
    }
    report(std::move(*applied));
    if (state_->machine().tail().isLong() || random_.chance(1, 20))
        commitState();
}

void SimProcess::commitState()
{
    if (const auto committed = state_->commit(); !committed)
        lab_.judge.condemn({"State", committed.error().text});
}

void SimProcess::readPiece(const raft::SnapshotReadRequest& request)
{
    const Duration late(random_.between(0, machine_.readDelayMax.count() + 1));
    inState(
        [this, request] {
            auto piece = state_->piece(request, machine_.snapshotChunkBytes);
            if (!piece || machine_.readsFail)
                piece = raft::SnapshotRead{request.forPeer, request.position, {}, {}};
            lab_.coverage.seen(piece->chunk.empty() ? Kind::SnapshotUnread : Kind::SnapshotPiece);
            fromState([this, piece = std::move(*piece)] {
                tell([&piece](replica::Replica& replica) { replica.pieceRead(piece); });
            });
        },
        machine_.disk->readDelay() + late);
}

void SimProcess::storePiece(raft::SnapshotChunk piece)
{
    if (piece.position == 0 && !piece.bytes.empty())
        snapshotTerm_ = replica_->core().term();
    inState(
        [this, piece = std::move(piece)] {
            const bool first = !std::exchange(askedHere_, true);
            const SimState::Stored stored = machine_.state->stage(piece.position, piece.bytes);
            lab_.trace.line(nameOfSlot(machine_.view.slot), " has staged up to ", stored.position,
                            stored.finishedAt ? ", complete for " : "",
                            stored.finishedAt ? text(stored.finishedAt) : std::string());
            if (stored.failure)
                refusedPiece(*stored.failure);
            if (stored.namedRemovals && !stored.finishedAt)
                lab_.coverage.seen(Kind::SnapshotRemovals);
            if (first && stored.position > 0)
                lab_.coverage.seen(Kind::SnapshotResumed);
            const bool bookmarked = stored.position > lab_.judge.committed().lastSeq().value;
            if (bookmarked)
                lab_.coverage.seen(Kind::SnapshotBookmarked);
            else if (piece.position > lab_.judge.committed().lastSeq().value && !stored.finishedAt)
                lab_.coverage.seen(Kind::SnapshotRewound);
            lab_.judge.durable(machine_.view);
            fromState([this, stored] {
                tell([stored](replica::Replica& replica) {
                    replica.pieceStored(
                        {{stored.position, stored.finishedAt}, stored.through, stored.failure});
                });
            });
            if (stored.finishedAt)
                host_.installing(machine_.view.slot, InstallStage::Staged);
            else if (stored.position > 0)
                host_.installing(machine_.view.slot,
                                 bookmarked ? InstallStage::Leaves : InstallStage::Staging);
        },
        machine_.disk->readDelay());
}

/// The state has refused a piece of a snapshot. That is a violation unless two leaders sent the pieces.
void SimProcess::refusedPiece(const Error& why)
{
    lab_.trace.line(nameOfSlot(machine_.view.slot), " drops its snapshot: ", why.text);
    if (snapshotTerm_ == machine_.view.term)
        lab_.judge.condemn({"Snapshot", text(nameOfSlot(machine_.view.slot),
                                             " refuses a snapshot that one leader has sent: ", why.text)});
}

void SimProcess::dropStaged(std::function<void()> done)
{
    inState([this, done = std::move(done)] {
        if (!machine_.state->staging())
            return;
        machine_.state->discard();
        lab_.trace.line(nameOfSlot(machine_.view.slot), " drops what it has staged");
        lab_.coverage.seen(Kind::SnapshotDropped);
        lab_.judge.durable(machine_.view);
        fromState([this, done] { tell([&done](replica::Replica&) { done(); }); });
    });
}

void SimProcess::install(LogIndex index)
{
    host_.installing(machine_.view.slot, InstallStage::Reset);
    inState(
        [this, index] {
            pending_.clear(); // the snapshot covers them
            state_.reset();
            if (!machine_.state->install(index))
                return lab_.judge.condemn(
                    {"Install", text(nameOfSlot(machine_.view.slot), " is to install the state of ", index,
                                     ", which is not staged")});
            if (!openState())
                return;
            lab_.coverage.seen(Kind::Installed);
            lab_.trace.line(nameOfSlot(machine_.view.slot), " installs the state of ", index, ", last seq ",
                            machine_.view.state.applied.lastSeq);
            lab_.judge.install(machine_.view);
            replica::StateReport installed = state_->report();
            installed.replaced = true;
            report(std::move(installed));
            host_.installing(machine_.view.slot, InstallStage::Swapped);
        },
        machine_.disk->readDelay());
}

void SimProcess::sync(std::function<void(const Result<LogIndex>&)> done)
{
    inState(
        [this, done = std::move(done)] {
            commitState();
            machine_.state->checkpoint();
            fromState([done, durable = machine_.view.state.durable] { done(durable); });
        },
        machine_.disk->readDelay());
}

void SimProcess::ask(std::function<Result<Then>(replica::State&)> work)
{
    askedAfter_.push_back(pending_.empty() ? LogIndex() : pending_.back()->index);
    inState([this, work = std::move(work)] {
        applyPending();
        askedAfter_.pop_front();
        auto then = work(*state_);
        if (!then)
            return lab_.judge.condemn({"State", then.error().text});
        const std::optional<queues::QueueTime> time = state_->dispatcher().time();
        closings_ += time ? 0U : 1U;
        const BatchView batch{{},
                              {},
                              machine_.view.state.applied.index,
                              time ? time->stamp : UnixTime(),
                              exactQueues(*state_),
                              closings_};
        fromState([this, batch, then = std::move(*then)] { reportBatch(batch, then); });
    });
}

void SimProcess::condemn(const std::string& what)
{
    lab_.trace.line(nameOfSlot(machine_.view.slot), " must not trust its disk: ", what);
    host_.damaged(machine_.view.slot);
}

void SimProcess::noteTime(const timesync::ProvenTime::Note& note)
{
    machine_.timeNote = note;
    machine_.timeNotedBy = machine_.clock;
}

// --- the links ---

void SimProcess::send(const raft::Envelope& envelope)
{
    if (lab_.judge.violation())
        return;
    lab_.judge.send(machine_.view, envelope);
    if (const auto* vote = std::get_if<raft::RequestVoteReply>(&envelope.message))
        lab_.coverage.seen(vote->granted ? Kind::VoteGranted : Kind::VoteDenied);
    if (const auto* appended = std::get_if<raft::AppendEntriesReply>(&envelope.message);
        appended && !appended->success)
        lab_.coverage.seen(appended->noSpace ? Kind::AppendNoSpace : Kind::AppendRefused);
    host_.transmit(machine_.view.slot, envelope);
}

void SimProcess::tellAll(const replica::StateMark& mark)
{
    host_.transmitMark(machine_.view.slot, mark);
}

bool SimProcess::pass(ServerId to, std::string parcel)
{
    // A leader's message to another node is judged when it is sent, because it describes that moment.
    const auto read = replica::decode(parcel);
    if (!read) {
        lab_.judge.condemn({"PeerMessage", read.error().text});
    } else if (const auto* returned = std::get_if<replica::Returned>(&*read)) {
        for (const replica::Outcome& outcome : returned->outcomes) {
            if (const auto* accepted = std::get_if<replica::Accepted>(&outcome.result);
                accepted != nullptr && !accepted->yielded)
                judgeOwn(*accepted, replica::AckLevel::Default);
        }
    } else if (const auto* forwarded = std::get_if<replica::ForwardedAnswer>(&*read)) {
        if (const auto* taken = std::get_if<queues::TakenJobs>(&forwarded->answer)) {
            for (const queues::LeasedMessage& job : taken->messages)
                tellLease(job.message->message.recipient, job.lease, now() + job.until.time_since_epoch());
        }
    }
    return host_.transmitPeerMessage(machine_.view.slot, to, parcel);
}

std::vector<replica::PeerVersion> SimProcess::versions() const
{
    std::vector<replica::PeerVersion> versions;
    for (const raft::Member& member : machine_.view.configuration.members) {
        if (member.server == machine_.view.server)
            continue;
        const int slot = host_.slotOf(member.server);
        const std::uint8_t level = slot < 0 ? raft::nodeLevel : host_.levelOf(slot);
        versions.push_back(
            {member.url, member.id, met_.contains(member.server) ? std::optional(level) : std::nullopt});
    }
    return versions;
}

} // namespace dsmsg::sim
