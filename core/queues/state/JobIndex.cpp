// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a job moves between the lists of the index. Of the jobs of one key only the first waiting one can be
// ready, so a change to a job moves at most two others.
#include "core/queues/state/JobIndex.h"

#include <algorithm>

#include "core/queues/state/JobGraph.h"

namespace dsmsg::queues {

namespace {

bool isAwaiting(const IndexedJob* job)
{
    return job != nullptr && job->awaits && job->waits();
}

bool hasAge(const IndexedJob* job)
{
    return job != nullptr && job->status != JobStatus::Delayed && job->status != JobStatus::Dead &&
           !isAwaiting(job);
}

/// Whether it is blocked by its key.
bool isBlocked(const IndexedJob* job)
{
    return job != nullptr && job->status == JobStatus::Blocked && !job->awaits;
}

void followGroup(GroupGates& gates, const IndexedJob* before, const IndexedJob* after)
{
    const std::string& group = (after != nullptr ? after : before)->group;
    if (group.empty())
        return;
    if (before != nullptr && before->status == JobStatus::Leased)
        gates.leaseEnded(group);
    if (after != nullptr && after->status == JobStatus::Leased)
        gates.leaseBegan(group);
    if (after != nullptr && after->status == JobStatus::Ready)
        gates.open(group);
}

/// Whether a waiting job is delayed, ready or blocked. `isFree`: no job of its key is before it.
JobStatus statusOfWaiting(const IndexedJob& job, UnixTime now, bool isFree)
{
    if (job.awaits)
        return JobStatus::Blocked;
    if (job.due != job.received && job.due > now)
        return JobStatus::Delayed;
    return isFree ? JobStatus::Ready : JobStatus::Blocked;
}

} // namespace

std::uint64_t IndexedJob::keyHash() const
{
    if (key.empty())
        return 0;
    return key.size() < shortNameBytesMax ? messaging::hashOf(key) : messaging::lastNumberIn(key);
}

void IndexedJob::follow(const Job& job)
{
    recorded = true;
    suspicion = job.suspicion;
    status = job.state == JobState::Leased ? JobStatus::Leased
             : job.state == JobState::Dead ? JobStatus::Dead
                                           : JobStatus::Ready;
    if (job.state == JobState::Waiting)
        due = job.time > Duration::zero() && isFromWrongClock(received, job.at - job.time)
                  ? job.at
                  : std::max(job.at, received);
    else if (job.due != UnixTime())
        due = job.due;
}

/// The wait for its predecessors does not count as the job's age.
void IndexedJob::follow(const Successor& job)
{
    awaits = job.awaits();
    isHeld = job.isHeld();
    const bool isRetimed = due < received;
    received = std::max(received, job.freed);
    if (!isRetimed)
        due = std::max(due, received);
}

void JobIndex::add(TrackedQueue& queue, IndexedJob job)
{
    update(queue, nullptr, &job);
}

void JobIndex::change(TrackedQueue& queue, const Job& job)
{
    const auto before = this->job(queue, job.seq);
    if (!before)
        return;
    IndexedJob after = *before;
    after.follow(job);
    update(queue, &*before, job.state != JobState::Cancelled ? &after : nullptr);
}

void JobIndex::change(TrackedQueue& queue, const Successor& job)
{
    const auto before = this->job(queue, job.seq);
    if (!before)
        return;
    IndexedJob after = *before;
    after.follow(job);
    update(queue, &*before, &after);
}

void JobIndex::erase(TrackedQueue& queue, Seq seq)
{
    if (const auto before = job(queue, seq))
        update(queue, &*before, nullptr);
}

void JobIndex::update(TrackedQueue& queue, const IndexedJob* before, IndexedJob* after)
{
    const IndexedJob& job = after != nullptr ? *after : *before;
    Front former;
    Front front{job.seq, {}};
    if (!job.key.empty()) {
        former = frontOf(queue, job.key);
        reline(queue, before, after);
        front = frontOf(queue, job.key);
    }
    if (after != nullptr && after->waits())
        after->status = statusOfWaiting(job, queue.now, front.seq == job.seq && !front.blocker);
    relist(queue, before, after);
    if (former.seq && former.seq != job.seq && former.seq != front.seq)
        sort(queue, former.seq, &front);
    if (front.seq && front.seq != job.seq)
        sort(queue, front.seq, &front);
}

void JobIndex::reline(const TrackedQueue& queue, const IndexedJob* before, const IndexedJob* after)
{
    const auto keyOf = [&](const IndexedJob& job) {
        const Rank rank = job.waits() ? Waiting : job.status == JobStatus::Leased ? Running : Dead;
        return lineKey(queue, job.key, rank) + placeOf(job.seq);
    };
    if (before != nullptr)
        rows_.erase(keyOf(*before));
    if (after != nullptr)
        rows_.put(keyOf(*after), {});
}

JobIndex::Front JobIndex::frontOf(const TrackedQueue& queue, std::string_view key) const
{
    const auto firstOf = [&](Rank rank) {
        const auto row = rows_.first(lineKey(queue, key, rank));
        return row ? Seq(messaging::lastNumberIn(row->key)) : Seq();
    };
    Front front{firstOf(Waiting), {}};
    if (front.seq)
        front.blocker = firstOf(Running);
    if (front.seq && !front.blocker && queue.deadHold) {
        if (const Seq dead = firstOf(Dead); dead < front.seq)
            front.blocker = dead;
    }
    return front;
}

void JobIndex::sort(TrackedQueue& queue, Seq seq, const Front* front)
{
    const auto before = job(queue, seq);
    if (!before)
        return rows_.damaged();
    if (!before->waits())
        return;
    const Front first = front != nullptr      ? *front
                        : before->key.empty() ? Front{seq, {}}
                                              : frontOf(queue, before->key);
    IndexedJob after = *before;
    after.status = statusOfWaiting(after, queue.now, first.seq == seq && !first.blocker);
    if (after.status != before->status)
        relist(queue, &*before, &after);
}

void JobIndex::relist(TrackedQueue& queue, const IndexedJob* before, const IndexedJob* after)
{
    touch(queue);
    const bool keepsAge = hasAge(before) && hasAge(after) && before->due == after->due;
    if (before != nullptr) {
        --queue.counts[static_cast<std::size_t>(before->status)];
        rows_.erase(listKey(queue, *before));
        if (hasAge(before) && !keepsAge)
            rows_.erase(timeKey(queue, JobsByAge, before->due, before->seq));
        if (after == nullptr)
            rows_.erase(rows_.key(queue.number, AllJobs, before->seq.value));
    }
    if (after != nullptr) {
        ++queue.counts[static_cast<std::size_t>(after->status)];
        rows_.put(listKey(queue, *after), {});
        if (hasAge(after) && !keepsAge)
            rows_.put(timeKey(queue, JobsByAge, after->due, after->seq), {});
        put(queue, *after);
    }
    if (isBlocked(before) != isBlocked(after))
        countBlocked(queue, isBlocked(after) ? after->key : before->key, isBlocked(after));
    if (!(after != nullptr ? after : before)->name.empty())
        relistByName(queue, before, after);
    if (isAwaiting(before)) {
        --queue.awaiting;
        queue.held -= before->isHeld ? 1U : 0U;
    }
    if (isAwaiting(after)) {
        ++queue.awaiting;
        queue.held += after->isHeld ? 1U : 0U;
    }
    if (queue.gates)
        followGroup(*queue.gates, before, after);
}

void JobIndex::relistByName(const TrackedQueue& queue, const IndexedJob* before, const IndexedJob* after)
{
    if (before != nullptr && after != nullptr && before->status == after->status)
        return;
    const std::string& name = (after != nullptr ? after : before)->name;
    Counts counts = countsOfName(queue, name);
    if (before != nullptr) {
        --counts[static_cast<std::size_t>(before->status)];
        rows_.erase(withSeq(listOfName(queue, before->status, name), before->seq));
    }
    if (after != nullptr) {
        ++counts[static_cast<std::size_t>(after->status)];
        rows_.put(withSeq(listOfName(queue, after->status, name), after->seq), {});
    }
    putCountsOfName(queue, name, counts);
}

void JobIndex::countBlocked(const TrackedQueue& queue, const std::string& key, bool more)
{
    const std::string counter = lineKey(queue, key, BlockedCount);
    const std::uint64_t before = messaging::numberIn(rows_.find(counter).value_or(""));
    const std::uint64_t after = more ? before + 1 : before - 1;
    if (before > 0)
        rows_.erase(rows_.key(queue.number, KeysByBlocked, ~before) + key);
    if (after == 0)
        return rows_.erase(counter);
    rows_.put(rows_.key(queue.number, KeysByBlocked, ~after) + key, {});
    rows_.put(counter, placeOf(Seq(after)));
}

void JobIndex::advance(TrackedQueue& queue, UnixTime now, std::size_t& budget)
{
    if (now < std::exchange(queue.now, now))
        rewind(queue);
    refresh(queue);
    for (; budget > 0 && queue.nextDue.value_or(UnixTime::max()) <= now; --budget) {
        const auto row = rows_.first(rows_.key(queue.number, DelayedJobs));
        if (!row || timeIn(row->key) > now)
            break;
        sort(queue, Seq(messaging::lastNumberIn(row->key)));
    }
    for (; budget > 0 && queue.rechecked; --budget) {
        Place place = placeOf(*queue.rechecked);
        queue.rechecked = next(queue, JobStatus::Dead, place);
        const auto dead = queue.rechecked ? job(queue, *queue.rechecked) : std::nullopt;
        if (const Front front = dead && !dead->key.empty() ? frontOf(queue, dead->key) : Front(); front.seq)
            sort(queue, front.seq, &front);
        touch(queue);
    }
    refresh(queue);
}

/// Delays the jobs that are no longer due. The time goes back when a leader with a slower clock takes over.
void JobIndex::rewind(TrackedQueue& queue)
{
    queue.gates.reset();
    std::string from = timeKey(queue, JobsByAge, queue.now + Duration(1), Seq());
    while (const auto row = rows_.first(from, QueueRows::listBytes)) {
        from = std::string(row->key) + '\0';
        sort(queue, Seq(messaging::lastNumberIn(row->key)));
    }
}

} // namespace dsmsg::queues
