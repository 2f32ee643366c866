// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/SimNode.h"

#include <utility>

#include "app/sim/world/Text.h"

namespace dsmsg::sim {

SimNode::SimNode(Lab& lab, NodeHost& host, const Options& options)
    : lab_(lab)
    , host_(host)
    , realStorage_(options.realStorage)
    , machine_{.view = lab.cluster.nodes[static_cast<std::size_t>(options.slot)],
               .identity = {},
               .settings = options.settings,
               .snapshotChunkBytes = options.snapshotChunkBytes,
               .clock = std::make_shared<SimClock>(Duration(lab.random.between(0, 1000000000))),
               .state = nullptr,
               .disk = nullptr,
               .queueLimits = options.queueLimits,
               .tendsQueues = options.tendsQueues}
{
    machine_.clock->setRate(lab.events.now(), options.clockRate);
    machine_.clock->setWall(lab.events.now(), trueTime(lab.events.now()) + options.wallError);
    machine_.view.slot = options.slot;
    machine_.identity.id = nameOfSlot(options.slot);
    machine_.identity.url = options.url;
    machine_.identity.joinsOnly = options.initialUrls.empty();
    machine_.identity.initialUrls = options.initialUrls;
    if (machine_.identity.joinsOnly)
        machine_.identity.initialUrls = {options.url};
    machine_.identity.level = options.level;
    machine_.diskBytes = options.diskBytes;
    newIncarnation();
}

void SimNode::newIncarnation()
{
    if (machine_.disk)
        lostDisks_.push_back(std::move(machine_.disk));
    machine_.identity.server = ServerId(lab_.random.next() | 1);
    const StorageComplaint complain = [this](const std::string& what) {
        lab_.judge.condemn({"Storage", text(nameOfSlot(slot()), ": ", what)});
    };
    machine_.state.reset();
    if (realStorage_) {
        storage_ = std::make_unique<testing::NodeStorage>(machine_.identity.server.value);
        expect("a new data directory", storage_->start());
    }
    machine_.disk = std::make_unique<SimDisk>(
        lab_.events, lab_.dice(), lab_.coverage,
        SimDisk::Hooks{.durable = [this] { lab_.judge.durable(machine_.view); },
                       .persisted =
                           [this](WriteId write) {
                               if (process_)
                                   process_->tell(
                                       [write](replica::Replica& replica) { replica.persisted(write); });
                           },
                       .complain = complain},
        storage_.get());
    NodeView& view = machine_.view;
    view = NodeView{};
    view.slot = static_cast<int>(&view - lab_.cluster.nodes.data());
    view.server = machine_.identity.server;
    view.syncs = machine_.settings.mode == replica::ReplicationMode::SyncQuorum;
    view.disk = &machine_.disk->view();
    machine_.state = std::make_unique<SimState>(view.state, storage_.get(), complain);
    machine_.timeNote.reset();
    lab_.cluster.disks[view.server] = view.disk;
}

void SimNode::start()
{
    if (storage_ && !storage_->runs())
        return; // a violation, which ends the run
    machine_.view.up = true;
    if (machine_.view.run > 0 && lab_.random.chance(1, 2))
        upgrade();
    machine_.view.run = ++lab_.runs;
    frozen_ = false;
    lab_.trace.line(nameOfSlot(slot()), " starts as ", toHex(server()), ", log ends at ",
                    disk().view().durable.lastIndex(), ", applied ", applied().index);
    process_ = std::make_shared<SimProcess>(lab_, machine_, host_);
    process_->start();
}

void SimNode::expect(const char* what, const Result<void>& done)
{
    if (!done)
        lab_.judge.condemn(
            {"Storage", text(nameOfSlot(slot()), " cannot open ", what, ": ", done.error().text)});
}

/// Reopens the storage as the next start would, but at once, because the checkers inspect the disk.
void SimNode::restartStorage(bool powerCut)
{
    machine_.disk->interrupt();
    if (powerCut)
        storage_->cutPower();
    else
        storage_->kill();
    storage_->disk().heal();
    if (machine_.readsFail) { // a failed read at start must do no harm, nor count as damage
        storage_->disk().failReadsAfter(0);
        const auto started = storage_->start();
        if (!started && started.error().kind != Error::Kind::Io)
            expect("a disk that cannot be read, and takes that for more", started);
        storage_->kill();
        storage_->disk().heal();
    }
    expect("its data directory", storage_->start());
}

void SimNode::down(bool powerCut)
{
    process_.reset();
    frozen_ = false;
    machine_.view.up = false;
    machine_.view.role = raft::Role::Follower;
    if (storage_ && storage_->runs())
        restartStorage(powerCut);
    if (storage_ && !storage_->runs())
        return; // a violation, which ends the run
    machine_.disk->crash();
    machine_.state->endProcess();
    if (powerCut)
        machine_.state->cutPower();
    machine_.state->compare();
}

void SimNode::kill()
{
    lab_.trace.line(nameOfSlot(slot()), " is killed");
    down(false);
}

void SimNode::cutPower()
{
    lab_.trace.line(nameOfSlot(slot()), " loses power");
    const LogIndex before = applied().index;
    down(true);
    if (applied().index < before)
        lab_.coverage.seen(Kind::Replayed);
    const SimTime now = lab_.events.now();
    const auto old = std::exchange(
        machine_.clock, std::make_shared<SimClock>(Duration(lab_.random.between(0, 1000000000)) - now));
    machine_.clock->setRate(now, old->rate());
    machine_.clock->setWall(now, old->wallAt(now));
}

void SimNode::wipe()
{
    newIncarnation();
    lab_.trace.line(nameOfSlot(slot()), " is wiped and will be ", toHex(server()));
}

void SimNode::setAside()
{
    if (storage_ && storage_->runs()) { // the product must report any damage, or work despite it
        storage_->kill();
        storage_->disk().flip(storage_->disk().anyBit());
        if (const auto started = storage_->start(); !started && started.error().kind != Error::Kind::Corrupt)
            expect("damaged data, and does not call it so", started);
    }
    machine_.identity.joinsOnly = true;
    wipe();
}

DiskCopy SimNode::copyDisk() const
{
    std::shared_ptr<testing::Disk> files;
    if (storage_) {
        files = std::make_shared<testing::Disk>(0);
        files->become(storage_->disk());
    }
    return {server(), machine_.disk->view().durable, machine_.state->store(), std::move(files)};
}

void SimNode::setBack(const DiskCopy& copy)
{
    lab_.trace.line(nameOfSlot(slot()), " is set back from entry ", disk().view().durable.lastIndex(), " to ",
                    copy.disk.lastIndex());
    lab_.cluster.forgotten[server()] = disk().view().durable;
    if (storage_) {
        storage_->kill();
        storage_->setBack(*copy.files);
        expect("an older copy of its data directory", storage_->start());
    }
    machine_.disk->setBack(copy.disk);
    machine_.state->setBack(copy.state);
}

void SimNode::freeze()
{
    if (!process_)
        return;
    frozen_ = true;
    process_->freeze();
}

void SimNode::thaw()
{
    if (!frozen_)
        return;
    frozen_ = false;
    process_->thaw();
}

void SimNode::setDiskSpace(raft::DiskSpace space)
{
    machine_.diskSpace = space;
    machine_.disk->setFull(!space.sufficient);
    if (process_)
        process_->spaceChanged();
}

void SimNode::setClockRate(std::int64_t ppm)
{
    machine_.clock->setRate(lab_.events.now(), ppm);
    if (process_)
        process_->armTimer();
}

void SimNode::leapClock(Duration forward)
{
    machine_.clock->leap(lab_.events.now(), forward);
    if (process_)
        process_->armTimer();
}

void SimNode::setWall(Duration forward)
{
    const SimTime now = lab_.events.now();
    machine_.clock->setWall(now, machine_.clock->wallAt(now) + forward);
}

} // namespace dsmsg::sim
