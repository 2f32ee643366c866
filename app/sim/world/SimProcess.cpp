// SPDX-License-Identifier: GPL-3.0-or-later
//
// The start of a simulated process, and its event loop: incoming events, the end of a turn, and one timer.
// The loop always has some delay, and sometimes a long one.
#include "app/sim/world/SimProcess.h"

#include <algorithm>

#include "app/sim/world/Describe.h"

namespace dsmsg::sim {

namespace {

raft::Restored restoredFrom(const DiskImage& disk, LogIndex applied, std::size_t tailLength)
{
    raft::Restored restored;
    restored.hardState = disk.hardState;
    restored.base = disk.base;
    restored.lastIndex = disk.lastIndex();
    restored.applied = applied;
    for (const raft::EntryPtr& entry : disk.log) {
        if (restored.termRuns.empty() || restored.termRuns.back().term != entry->term)
            restored.termRuns.push_back({entry->index, entry->term});
        if (entry->kind == raft::EntryKind::Form || entry->kind == raft::EntryKind::Configuration)
            restored.configurationEntries.push_back(entry);
    }
    restored.tail.assign(disk.log.end() - static_cast<std::ptrdiff_t>(tailLength), disk.log.end());
    return restored;
}

} // namespace

SimProcess::SimProcess(Lab& lab, Machine& machine, NodeHost& host)
    : lab_(lab)
    , machine_(machine)
    , host_(host)
    , random_(lab.dice())
    , clock_(lab.events, machine)
{
}

SimProcess::~SimProcess() = default;

void SimProcess::start()
{
    const DiskImage& disk = machine_.disk->view().durable;
    if (machine_.view.state.applied.index < disk.base.index) {
        if (!machine_.state->completeInstall(disk.base.index))
            return lab_.judge.condemn(
                {"SnapshotDiscipline",
                 text(nameOfSlot(machine_.view.slot), "'s log begins after entry ", disk.base.index,
                      ", but its state ends at ", machine_.view.state.applied.index)});
        lab_.coverage.seen(Kind::InstallCompleted);
        lab_.trace.line(nameOfSlot(machine_.view.slot), " completes the install of ", disk.base.index);
        lab_.judge.install(machine_.view);
    }
    // The log store reads back no more than fits; often less, so that the core has to ask for the rest.
    std::size_t tail = 0;
    for (std::size_t bytes = 0; tail < disk.log.size() && bytes <= machine_.settings.raft.cacheBytesMax;
         ++tail)
        bytes += (*(disk.log.end() - 1 - static_cast<std::ptrdiff_t>(tail)))->data.size();
    if (tail > 1 && random_.chance(1, 2))
        tail = 1 + random_.below(tail);
    if (tail < disk.log.size())
        lab_.coverage.seen(Kind::ShortTail);
    if (disk.base.index)
        lab_.coverage.seen(Kind::CompactedStart);
    if (!openState())
        return;
    replica::Replica::Found found{
        restoredFrom(disk, machine_.view.state.applied.index, tail), stateReport(), 0, {}};
    if (machine_.timeNote)
        found.time = replica::TimeNote{*machine_.timeNote, machine_.timeNotedBy == machine_.clock};
    machine_.view.time = TimeView{};
    machine_.view.configuration = {};
    replica_ = std::make_unique<replica::Replica>(
        machine_.settings, machine_.identity, found, clock_, random_.next(),
        replica::Ports{*this, *this, *this, *this,
                       [this](const std::vector<replica::Outcome>& outcomes) {
                           for (const replica::Outcome& each : outcomes)
                               outcome(each);
                       },
                       [this] { beginTurn(); }});
    lab_.clocks[replica_->time().mark().run] = machine_.clock;
    helloCluster_ = announcedCluster();
    machine_.view.applyThrough = LogIndex{};
    refreshView();
    lab_.judge.start(machine_.view);
    lab_.judge.step(machine_.view);
    awaitProbes();
    if (machine_.diskBytes != 0)
        watchSpace();
    else if (!machine_.diskSpace.sufficient)
        spaceChanged();
    armTimer();
}

void SimProcess::tell(std::function<void(replica::Replica&)> what)
{
    run([this, what = std::move(what)] {
        if (!lab_.judge.violation())
            what(*replica_);
    });
}

std::uint64_t SimProcess::freeBytes() const
{
    if (machine_.diskBytes == 0)
        return UINT64_MAX;
    std::uint64_t used = machine_.state->keptBytes();
    if (machine_.diskBytes - std::min(machine_.diskBytes, used) < machine_.settings.diskReserveBytes * 5 / 4)
        lab_.coverage.seen(Kind::SmallDiskFull);
    for (const raft::EntryPtr& entry : machine_.disk->view().written.log)
        used += entry->data.size();
    return machine_.diskBytes - std::min(machine_.diskBytes, used);
}

void SimProcess::watchSpace()
{
    spaceChanged();
    later(std::chrono::milliseconds(50), [this] { watchSpace(); });
}

void SimProcess::spaceChanged()
{
    tell([this](replica::Replica& replica) {
        const std::uint64_t reserve = machine_.settings.diskReserveBytes;
        const raft::DiskSpace& space = machine_.diskSpace;
        const std::uint64_t byFault = space.sufficient ? 4 * reserve : space.scarce ? reserve / 2 : 0;
        replica.spaceIs({std::min(byFault, freeBytes()), 0, 0});
    });
}

void SimProcess::run(Work work)
{
    if (frozen_)
        inbox_.push_back(std::move(work));
    else
        work();
}

void SimProcess::thaw()
{
    frozen_ = false;
    thawedAt_ = now();
    const auto keep = shared_from_this();
    while (!inbox_.empty() && !frozen_) {
        const Work work = std::move(inbox_.front());
        inbox_.pop_front();
        work();
    }
    armTimer();
}

void SimProcess::later(Duration delay, Work work)
{
    lab_.events.after(delay, [weak = weak_from_this(), work = std::move(work)]() mutable {
        if (const auto self = weak.lock())
            self->run(std::move(work));
    });
}

void SimProcess::beginTurn()
{
    if (std::exchange(turnDue_, true))
        lab_.judge.condemn({"Turn", "a second end of one turn is asked for"});
    later(Duration(random_.chance(1, 4) ? random_.between(0, 3000) : random_.between(0, 50)),
          [this] { endTurn(); });
}

void SimProcess::endTurn()
{
    turnDue_ = false;
    if (lab_.judge.violation())
        return;
    replica_->endTurn();
    reportTokens();
    armTimer();
}

void SimProcess::armTimer()
{
    const Instant deadline = replica_->deadline();
    const SimTime due = std::max(machine_.clock->when(deadline), lab_.events.now());
    if (timer_ && *timer_ <= due)
        return;
    const SimTime when = due + Duration(random_.between(1, 500));
    timer_ = when;
    lab_.events.at(when, [weak = weak_from_this(), when] {
        const auto self = weak.lock();
        if (!self || self->timer_ != when)
            return;
        self->timer_.reset();
        self->run([process = self.get()] { process->tick(); });
    });
}

void SimProcess::tick()
{
    if (lab_.judge.violation())
        return;
    if (now() >= replica_->deadline()) {
        replica_->timePassed();
        reportTokens();
        if (replica_->deadline() <= now())
            lab_.judge.condemn(
                {"Calm", text(nameOfSlot(machine_.view.slot),
                              " wants to be woken at once, right after it was: its host would spin")});
    }
    armTimer();
}

} // namespace dsmsg::sim
