// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the driver gives its replica: each call goes to the thread whose work it is. Fronts ask the state the
// same way for what they show.
#include "core/node/RaftDriver.h"

namespace dsmsg::node {

namespace {

/// Why what is too old is not removed yet; empty: it is.
std::string whyRemovalIsLate(replica::Replica& replica)
{
    if (const auto doubt = replica.time().proven().doubt())
        return timesync::inWords(*doubt);
    const auto* bridge = messaging::furthestBehind(*replica.bridges().all());
    if (bridge == nullptr || bridge->second.through >= replica.applied().lastSeq ||
        bridge->second.works(replica.time().clusterNow()))
        return {};
    return "the bridge " + bridge->first + " needs the messages after " +
           std::to_string(bridge->second.through.value) +
           ", and retention waits for it. To give it up: dsmsg bridges --forget " + bridge->first;
}

} // namespace

template <class Work>
void RaftDriver::inApply(Work work)
{
    QMetaObject::invokeMethod(
        workers_.apply, [apply = workers_.apply, work = std::move(work)]() mutable { work(*apply); },
        Qt::QueuedConnection);
}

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
    inApply([entries = std::move(entries)](ApplyWorker& apply) mutable { apply.apply(std::move(entries)); });
}

void RaftDriver::readPiece(const raft::SnapshotReadRequest& request)
{
    inApply([request](ApplyWorker& apply) { apply.readPiece(request); });
}

void RaftDriver::storePiece(raft::SnapshotChunk piece)
{
    inApply([piece = std::move(piece)](ApplyWorker& apply) { apply.storePiece(piece); });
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
    // The next run reads the kernel's clock anew, without what this one has left out of it (SteadyClock.h).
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

void RaftDriver::handle(const GetRetention&, const replica::AnswerTo<GetRetention>& answer)
{
    inApply([waits = whyRemovalIsLate(replica_), answer](ApplyWorker& apply) {
        Result<RetentionStatus> status = apply.retention();
        if (status)
            status->waits = waits;
        answer(std::move(status));
    });
}

void RaftDriver::handle(const PreviewRetention& preview, const replica::AnswerTo<PreviewRetention>& answer)
{
    // What is removed is the leader's affair, and so is the time that it goes by.
    if (const auto why = replica_.cannotOrder())
        return answer(replica::Leadership::refused<messaging::RetentionEffect>(*why));
    inApply([rule = preview.rule, now = replica_.certainNow(), waits = whyRemovalIsLate(replica_),
             answer](ApplyWorker& apply) {
        apply.previewRetention(rule, now, [waits, answer](Result<messaging::RetentionEffect> effect) {
            if (!effect)
                return answer(effect.error());
            effect->waits = waits;
            answer(std::move(*effect));
        });
    });
}

void RaftDriver::handle(const ReadState& piece, const replica::AnswerTo<ReadState>& answer)
{
    if (replica_.stopped())
        return answer(Error{Error::Kind::Refused, replica_.whyStopped()});
    inApply([after = piece.after, answer](ApplyWorker& apply) { apply.readChunk(after, answer); });
}

void RaftDriver::handle(const FindId& id, const replica::AnswerTo<FindId>& answer)
{
    if (replica_.stopped())
        return answer(Error{Error::Kind::Refused, replica_.whyStopped()});
    inApply([msgId = id.msgId, answer](ApplyWorker& apply) { apply.findId(msgId, answer); });
}

void RaftDriver::handle(const AskLeader& request, const replica::AnswerTo<AskLeader>& answer)
{
    const raft::Member* leader = replica_.leadership().leader();
    if (leader == nullptr || replica_.leadership().leads() || replica_.stopped())
        return answer(Error{Error::Kind::NotFound, "no other node leads"});
    const bool judges = replica::judgesCredentials(*leader, replica_.core().configuration(), *this);
    if (!judges && (!request.judged || replica::isBefore(raft::forwardingSince, leader->url, versions())))
        return answer(Error{Error::Kind::Refused, "the leader runs an earlier version"});
    errands_.run(leader->server, judges ? request.request + request.credential : request.request, answer);
}

// --- the links ---

void RaftDriver::send(const raft::Envelope& envelope)
{
    if (!json_.waiting() || !json_.intercept(envelope))
        reporter_.sent(envelope, hub_.send(envelope.to, envelope.message));
}

bool RaftDriver::pass(ServerId to, std::string parcel)
{
    return hub_.pass(to, {static_cast<std::uint64_t>(ParcelKind::Messages), std::move(parcel)});
}

void RaftDriver::showClock(const timesync::ClockState& clock)
{
    hub_.setClock({clock.run, clock.epoch, clock.anchor});
}

std::vector<replica::PeerVersion> RaftDriver::versions() const
{
    std::vector<replica::PeerVersion> versions;
    for (const net::PeerLinkStatus& peer : hub_.status())
        versions.push_back({peer.url, peer.id, peer.level, peer.server});
    return versions;
}

void RaftDriver::removalHeard()
{
    replica_.removalHeard();
    followMembers();
}

} // namespace dsmsg::node
