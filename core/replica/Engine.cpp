// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Engine.h"

#include <algorithm>
#include <utility>

namespace dsmsg::replica {

namespace {

constexpr std::size_t applyBytesMax = 4u << 20;
/// The most entries in flight to the state. The rest follows when these are applied.
constexpr std::uint64_t entriesUnderWayMax = 256;
/// A follower applies at once when this many entries wait. Gathering more saves nothing, and slows catch-up.
constexpr std::uint64_t entriesGatheredMax = 32;

} // namespace

Engine::Engine(raft::Raft& core, const messaging::AppliedState& applied, const Clock& clock,
               const Ports& ports, const ApplyPacer::Times& pace,
               std::function<void(const raft::Ready&)> handled)
    : core_(core)
    , clock_(clock)
    , ports_(ports)
    , handled_(std::move(handled))
    , lastNow_(clock.now())
    , applied_(applied)
    , applyThrough_(applied.index)
    , applySent_(applied.index)
    , pacer_(pace)
{
}

raft::Ready Engine::step(raft::Input input)
{
    if (stopped())
        return {};
    // A boot clock that a virtual machine set back must not make the core's time go back.
    lastNow_ = std::max(lastNow_, clock_.now());
    if (const auto* space = std::get_if<raft::DiskSpace>(&input))
        space_ = *space;
    return core_.step(std::move(input), lastNow_);
}

void Engine::handle(raft::Ready ready)
{
    if (stopped())
        return;
    ports_.watcher.stepped(ready);
    // This node's disk and state take longest, so their work starts before messages are sent.
    const bool waits = ready.write || ready.applyThrough > applyThrough_ || !messages_.empty();
    for (raft::Envelope& envelope : ready.messages)
        waits ? messages_.push_back(std::move(envelope)) : ports_.links.send(envelope);
    if (!ready.damage.empty())
        ports_.state.condemn(ready.damage);
    for (const raft::SnapshotReadRequest& request : ready.snapshotReads)
        ports_.state.readPiece(request);
    if (ready.snapshotChunk)
        ports_.state.storePiece(std::move(*ready.snapshotChunk));
    if (ready.install)
        ports_.state.install(ready.install);
    if (ready.write) {
        installing_ = installing_ || ready.write->reset;
        writes_.push_back(*ready.write); // a copy, because the parts read its entries below
    }
    for (const raft::LogReadRequest& request : ready.logReads)
        ports_.log.read(request);
    if (ready.applyThrough > applyThrough_) {
        applyThrough_ = ready.applyThrough;
        pacer_.committed(lastNow_);
    }
    handled_(ready);
    wake();
}

void Engine::wake()
{
    if (!std::exchange(turnOpen_, true))
        ports_.turnBegun();
}

void Engine::endTurn()
{
    if (!writes_.empty())
        ports_.log.write(std::exchange(writes_, {}));
    feedState();
    for (const raft::Envelope& envelope : std::exchange(messages_, {}))
        ports_.links.send(envelope);
}

void Engine::timePassed()
{
    gathersUntil_ = Instant::max();
    wake();
}

void Engine::used()
{
    pacer_.used(now());
    if (gathersUntil_ != Instant::max())
        wake();
}

bool Engine::gathers()
{
    gathersUntil_ = Instant::max();
    if (applySent_ >= applyThrough_ || applyThrough_ - applySent_ >= entriesGatheredMax ||
        core_.role() != raft::Role::Follower)
        return false;
    lastNow_ = std::max(lastNow_, clock_.now());
    if (const Instant due = pacer_.due(lastNow_); due > lastNow_)
        gathersUntil_ = due;
    return gathersUntil_ != Instant::max();
}

void Engine::feedState()
{
    if (gathers())
        return;
    while (applySent_ < applyThrough_ && !readPending_ && !installing_) {
        if (applySent_ - applied_.index >= entriesUnderWayMax)
            return;
        auto entries = core_.entries(applySent_.next(), applyThrough_, applyBytesMax);
        if (entries.empty()) {
            readPending_ = true;
            return ports_.log.read({{}, applySent_.next(), applyThrough_, applyBytesMax});
        }
        apply(std::move(entries));
    }
}

void Engine::apply(std::vector<raft::EntryPtr> entries)
{
    applySent_ = entries.back()->index;
    pacer_.applied(lastNow_);
    ports_.state.apply(std::move(entries));
}

void Engine::logRead(const raft::LogReadRequest& request, std::vector<raft::EntryPtr> entries)
{
    if (request.forPeer)
        return run(raft::LogRead{request.forPeer, std::move(entries)});
    readPending_ = false;
    if (!installing_ && !entries.empty() && entries.front()->index == applySent_.next())
        apply(std::move(entries));
    wake();
}

void Engine::applied(const StateReport& report)
{
    applied_ = report.state;
    if (!report.replaced)
        return;
    installing_ = false;
    applySent_ = report.state.index;
    applyThrough_ = std::max(applyThrough_, applySent_);
}

void Engine::stop(std::string why)
{
    why_ = std::move(why);
    writes_.clear();
    messages_.clear();
}

} // namespace dsmsg::replica
