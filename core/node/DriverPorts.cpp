// SPDX-License-Identifier: GPL-3.0-or-later
//
// The replica's log and state ports: each call goes to the thread that does the work. The front queries the
// state the same way.
#include "core/node/RaftDriver.h"

namespace dsmsg::node {

// --- the log ---

void RaftDriver::write(std::vector<raft::Write> writes)
{
    QMetaObject::invokeMethod(
        workers_.log,
        [log = workers_.log, writes = std::move(writes)]() mutable { log->write(std::move(writes)); },
        Qt::QueuedConnection);
}

void RaftDriver::read(const raft::LogReadRequest& request)
{
    QMetaObject::invokeMethod(
        workers_.log, [log = workers_.log, request] { log->read(request); }, Qt::QueuedConnection);
}

// --- the state ---

void RaftDriver::apply(std::vector<raft::EntryPtr> entries)
{
    const Term led = replica_.core().role() == raft::Role::Leader ? replica_.core().term() : Term();
    inApply([entries = std::move(entries), led](ApplyWorker& apply) mutable {
        if (led != Term())
            apply.lead(led);
        apply.apply(std::move(entries));
    });
}

void RaftDriver::readPiece(const raft::SnapshotReadRequest& request)
{
    inApply([request](ApplyWorker& apply) { apply.readPiece(request); });
}

void RaftDriver::storePiece(raft::SnapshotChunk piece)
{
    inApply([piece = std::move(piece)](ApplyWorker& apply) { apply.storePiece(piece); });
}

void RaftDriver::dropStaged(std::function<void()> done)
{
    inApply([done = std::move(done)](ApplyWorker& apply) { apply.dropStaged(done); });
}

void RaftDriver::install(LogIndex index)
{
    inApply([index](ApplyWorker& apply) { apply.install(index); });
}

void RaftDriver::sync(std::function<void(const Result<LogIndex>&)> done)
{
    inApply([done = std::move(done)](ApplyWorker& apply) { apply.sync(done); });
}

void RaftDriver::ask(std::function<Result<Then>(replica::State&)> work)
{
    inApply([work = std::move(work)](ApplyWorker& apply) { apply.ask(work); });
}

void RaftDriver::condemn(const std::string& what)
{
    inApply([what](ApplyWorker& apply) { apply.condemn(what); });
}

void RaftDriver::readerFoundDamage(const std::string& what)
{
    inApply([what](ApplyWorker& apply) { apply.doubt(what); });
}

void RaftDriver::noteTime(const timesync::ProvenTime::Note& note)
{
    // Uses the raw kernel clock, because the next run starts without this run's corrections (SteadyClock.h).
    timesync::ProvenTime::Note kept = note;
    kept.at = SystemClock().now();
    inApply([kept](ApplyWorker& apply) { apply.noteTime(kept); });
}

void RaftDriver::setProgressSink(std::function<void(const Progress&)> sink)
{
    inApply([sink = std::move(sink)](ApplyWorker& apply) mutable { apply.setProgressSink(std::move(sink)); });
}

void RaftDriver::handle(const GetOrdering&, const replica::AnswerTo<GetOrdering>& answer)
{
    inApply([now = replica_.time().clusterNow(), window = options_.orderingWindow,
             heldMax = options_.orderingBufferMax,
             answer](ApplyWorker& apply) { answer(apply.ordering(now, window, heldMax)); });
}

void RaftDriver::handle(const GetRetention& get, const replica::AnswerTo<GetRetention>& answer)
{
    inApply([waits = replica_.whyRemovalIsLate(), get, answer](ApplyWorker& apply) {
        Result<RetentionStatus> status = apply.retention(get.only);
        if (status)
            status->waits = waits;
        answer(std::move(status));
    });
}

void RaftDriver::handle(const SampleQueues&, const replica::AnswerTo<SampleQueues>& answer)
{
    inApply([answer](ApplyWorker& apply) { answer(apply.sampleQueues()); });
}

void RaftDriver::handle(const CountWork&, const replica::AnswerTo<CountWork>& answer)
{
    inApply([answer](ApplyWorker& apply) { answer(apply.countWork()); });
}

void RaftDriver::handle(const ReadState& piece, const replica::AnswerTo<ReadState>& answer)
{
    if (replica_.stopped())
        return answer(Error{Error::Kind::Refused, replica_.whyStopped()});
    inApply([piece, answer](ApplyWorker& apply) { answer(apply.readForBackup(piece)); });
}

void RaftDriver::handle(const FindId& id, const replica::AnswerTo<FindId>& answer)
{
    if (replica_.stopped())
        return answer(Error{Error::Kind::Refused, replica_.whyStopped()});
    inApply([hash = messaging::hashMessageId(id.msgId, id.idSpace), answer](ApplyWorker& apply) {
        apply.findId(hash, answer);
    });
}

void RaftDriver::handle(const replica::FindMessages& request,
                        const replica::AnswerTo<replica::FindMessages>& answer)
{
    if (replica_.stopped())
        return answer(Error{Error::Kind::Refused, replica_.whyStopped()});
    inApply([request, now = replica_.time().clusterNow(), answer](ApplyWorker& apply) {
        apply.ask([&](replica::State& state) -> Result<replica::StatePort::Then> {
            const auto found = replica::findMessages(state, request, now);
            answer(found);
            if (!found)
                return found.error();
            return replica::StatePort::Then([] {});
        });
    });
}

void RaftDriver::removalHeard()
{
    replica_.removalHeard();
    followMembers();
}

} // namespace dsmsg::node
