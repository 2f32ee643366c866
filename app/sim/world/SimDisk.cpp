// SPDX-License-Identifier: GPL-3.0-or-later
//
// One group at a time, as LogStore::write does it: everything in the queue when the disk becomes free, or
// sometimes only a part, so that completions of one and of many writes both occur.
#include "app/sim/world/SimDisk.h"

#include <algorithm>

#include "app/sim/world/StoredLog.h"

namespace dsmsg::sim {

SimDisk::SimDisk(EventQueue& events, Random random, Coverage& coverage, Hooks hooks,
                 testing::NodeStorage* real)
    : events_(events)
    , random_(random)
    , coverage_(coverage)
    , hooks_(std::move(hooks))
    , real_(real)
{
}

void SimDisk::write(const raft::Write& write)
{
    queue_.push_back(write);
    handedIn_.push_back(events_.now());
    if (groupSize_ == 0)
        startGroup();
}

void SimDisk::startGroup()
{
    groupSize_ = random_.chance(3, 4) ? queue_.size() : 1 + random_.below(queue_.size());
    const Duration sync(random_.between(speed_.syncMin.count(), speed_.syncMax.count() + 1));
    const SimTime done = std::max(events_.now(), stalledUntil_) + sync;
    events_.at(done, [this, generation = generation_] { finish(generation); });
}

void SimDisk::finish(std::uint64_t generation)
{
    if (generation != generation_)
        return;
    if (events_.now() < stalledUntil_) {
        events_.at(stalledUntil_, [this, generation] { finish(generation); });
        return;
    }
    const WriteId last = queue_[groupSize_ - 1].id;
    if (groupSize_ > 1)
        coverage_.seen(Kind::GroupCommit);
    if (real_ != nullptr) {
        if (const auto done = writeGroup(); !done)
            hooks_.complain("the log store cannot write: " + done.error().text);
    }
    commitGroup();
    if (!queue_.empty())
        startGroup();
    const Duration report(random_.between(0, speed_.reportMax.count() + 1));
    events_.after(report, [this, generation, last] {
        if (generation == generation_)
            hooks_.persisted(last);
    });
}

void SimDisk::commitGroup()
{
    for (; groupSize_ > 0; --groupSize_) {
        view_.durable.perform(queue_.front());
        queue_.pop_front();
        handedIn_.pop_front();
    }
    hooks_.durable();
}

Result<void> SimDisk::writeGroup()
{
    const std::vector<raft::Write> writes = group();
    Result<void> done;
    if (full_) {
        constexpr std::uint64_t bytesLeftMax = 50'000;
        real_->disk().leaveBytes(random_.below(bytesLeftMax));
        done = real_->log().write(writes);
        real_->disk().heal();
    }
    const bool refused = !done && done.error().kind == Error::Kind::DiskFull;
    if (!full_ || refused) // the same call may be repeated
        done = real_->log().write(writes);
    return done ? real_->log().maintain() : done;
}

std::vector<raft::Write> SimDisk::group() const
{
    return {queue_.begin(), queue_.begin() + static_cast<std::ptrdiff_t>(groupSize_)};
}

std::vector<raft::EntryPtr> SimDisk::read(LogIndex first, LogIndex last, std::size_t bytesMax) const
{
    std::vector<raft::EntryPtr> entries;
    std::size_t bytes = 0;
    const DiskImage& disk = view_.durable;
    if (first <= disk.base.index)
        return entries;
    for (LogIndex index = first; index <= last && index <= disk.lastIndex(); ++index) {
        const raft::EntryPtr& entry = disk.log[index - disk.base.index - 1];
        bytes += entry->data.size();
        if (!entries.empty() && bytes > bytesMax)
            break;
        entries.push_back(entry);
    }
    if (real_ == nullptr || entries.empty())
        return entries;
    auto read = real_->log().read(first, std::min(last, disk.lastIndex()), bytesMax);
    if (!read || !std::ranges::equal(*read, entries, sameEntry))
        hooks_.complain(read ? "the log store reads other entries than were written"
                             : "the log store cannot read: " + read.error().text);
    return read ? std::move(*read) : std::vector<raft::EntryPtr>();
}

Duration SimDisk::readDelay()
{
    const Duration own(random_.between(speed_.syncMin.count(), speed_.syncMax.count() + 1));
    return std::max(stalledUntil_ - events_.now(), Duration{}) + own;
}

void SimDisk::stall(SimTime until)
{
    stalledUntil_ = std::max(stalledUntil_, until);
}

void SimDisk::interrupt()
{
    if (groupSize_ == 0)
        return;
    constexpr std::uint64_t writesOfAGroup = 30;
    real_->disk().failWritesAfter(random_.below(writesOfAGroup));
    static_cast<void>(real_->log().write(group()));
}

/// Whether the group in flight survived the crash. The product's store decides, if there is one, and it must
/// hold exactly what it was given.
bool SimDisk::groupSurvived()
{
    if (real_ == nullptr)
        return groupSize_ > 0 && random_.chance(1, 2);
    const raft::Restored& restored = real_->restored();
    std::vector<raft::EntryPtr> entries;
    if (restored.lastIndex > restored.base.index) {
        auto read = real_->log().read(restored.base.index.next(), restored.lastIndex, SIZE_MAX);
        if (!read) {
            hooks_.complain("the log store cannot read after a start: " + read.error().text);
            return false;
        }
        entries = std::move(*read);
    }
    const std::string difference = differenceOf(view_.durable, restored, entries);
    if (difference.empty())
        return false;
    DiskImage complete = view_.durable;
    for (const raft::Write& write : group())
        complete.perform(write);
    if (groupSize_ > 0 && differenceOf(complete, restored, entries).empty())
        return true;
    hooks_.complain("the log store holds something else after a start: " + difference);
    return false;
}

void SimDisk::crash()
{
    ++generation_;
    if (groupSurvived()) {
        coverage_.seen(Kind::WriteSurvived);
        commitGroup();
    }
    if (!queue_.empty())
        coverage_.seen(Kind::WriteLost);
    queue_.clear();
    handedIn_.clear();
    groupSize_ = 0;
    view_.written = view_.durable;
}

} // namespace dsmsg::sim
