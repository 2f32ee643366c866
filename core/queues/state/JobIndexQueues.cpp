// SPDX-License-Identifier: GPL-3.0-or-later
//
// The queues that the index tracks. A head is name, indexed, current, dead hold, rechecked or null, now, the
// counts, next due or null, oldest due or null, and the awaiting and the held jobs if there are some.
#include <numeric>

#include "core/queues/state/JobIndex.h"

namespace dsmsg::queues {

namespace {

void writeTracked(CborWriter& writer, const TrackedQueue& queue)
{
    writer.text(queue.name);
    writer.unsignedInteger(queue.indexed.value);
    writer.boolean(queue.current);
    writer.boolean(queue.deadHold);
    queue.rechecked ? writer.unsignedInteger(queue.rechecked->value) : writer.null();
    writer.integer(queue.now.time_since_epoch().count());
    for (const std::uint64_t count : queue.counts)
        writer.unsignedInteger(count);
    for (const std::optional<UnixTime>& time : {queue.nextDue, queue.oldestDue})
        time ? writer.integer(time->time_since_epoch().count()) : writer.null();
    if (queue.awaiting == 0)
        return;
    writer.unsignedInteger(queue.awaiting);
    writer.unsignedInteger(queue.held);
}

TrackedQueue readTracked(CborReader& reader, std::uint64_t number)
{
    TrackedQueue queue{std::string(reader.text()), number};
    queue.indexed = Seq(reader.unsignedInteger());
    queue.current = reader.boolean();
    queue.deadHold = reader.boolean();
    if (!reader.skipNull())
        queue.rechecked = Seq(reader.unsignedInteger());
    queue.now = UnixTime(Duration(reader.integer()));
    for (std::uint64_t& count : queue.counts)
        count = reader.unsignedInteger();
    for (std::optional<UnixTime>* time : {&queue.nextDue, &queue.oldestDue}) {
        if (!reader.skipNull())
            *time = UnixTime(Duration(reader.integer()));
    }
    if (!reader.finished()) {
        queue.awaiting = reader.unsignedInteger();
        queue.held = reader.unsignedInteger();
    }
    return queue;
}

} // namespace

std::uint64_t TrackedQueue::open() const
{
    return std::accumulate(counts.begin(), counts.end(), std::uint64_t{0});
}

Result<void> JobIndex::load()
{
    queues_.clear();
    unsorted_.clear();
    dues_.clear();
    changed_.clear();
    news_.clear();
    return rows_.load([this](std::uint64_t number, std::string_view head) {
        CborReader reader(head);
        const TrackedQueue queue = readTracked(reader, number);
        const auto [place, isNew] = queues_.try_emplace(queue.name, queue);
        enter(place->second);
        return isNew && reader.finished();
    });
}

/// Lists the queue for needingWork().
void JobIndex::enter(TrackedQueue& queue)
{
    if (!queue.current || queue.rechecked)
        unsorted_.insert(queue.name);
    if (queue.nextDue)
        dues_.emplace(*queue.nextDue, queue.name);
}

TrackedQueue* JobIndex::find(std::string_view queue)
{
    const auto found = queues_.find(queue);
    return found == queues_.end() ? nullptr : &found->second;
}

TrackedQueue& JobIndex::track(const std::string& queue)
{
    if (TrackedQueue* known = find(queue))
        return *known;
    TrackedQueue& added = queues_.try_emplace(queue, TrackedQueue{queue, rows_.open()}).first->second;
    enter(added);
    touch(added);
    return added;
}

void JobIndex::drop(const std::string& queue)
{
    const auto dropped = queues_.extract(queue);
    if (!dropped)
        return;
    const TrackedQueue& tracked = dropped.mapped();
    rows_.drop(tracked.number);
    unsorted_.erase(tracked.name);
    if (tracked.nextDue)
        dues_.erase({*tracked.nextDue, tracked.name});
    // A queue that was tracked only for a query is dropped at once, and must leave nothing behind.
    for (std::vector<std::string>* names : {&changed_, &news_}) {
        if (!names->empty() && names->back() == tracked.name)
            names->pop_back();
    }
}

void JobIndex::indexedThrough(TrackedQueue& queue, Seq seq, bool current)
{
    queue.indexed = seq;
    queue.current = current;
    touch(queue);
}

void JobIndex::setDeadHold(TrackedQueue& queue, bool deadHold)
{
    if (std::exchange(queue.deadHold, deadHold) != deadHold && queue.count(JobStatus::Dead) > 0)
        queue.rechecked = Seq();
    enter(queue);
    touch(queue);
}

void JobIndex::touch(TrackedQueue& queue)
{
    queue.stale = true;
    if (!std::exchange(queue.changed, true))
        changed_.push_back(queue.name);
    if (!std::exchange(queue.news, true))
        news_.push_back(queue.name);
}

void JobIndex::refresh(TrackedQueue& queue)
{
    if (!std::exchange(queue.stale, false))
        return;
    const auto firstTime = [&](List list) {
        const auto row = rows_.first(rows_.key(queue.number, list));
        return row ? std::optional(timeIn(row->key)) : std::nullopt;
    };
    queue.oldestDue = firstTime(JobsByAge);
    const auto due = queue.count(JobStatus::Delayed) > 0 ? firstTime(DelayedJobs) : std::nullopt;
    if (due == queue.nextDue)
        return;
    if (const auto before = std::exchange(queue.nextDue, due))
        dues_.erase({*before, queue.name});
    enter(queue);
}

TrackedQueue* JobIndex::needingWork(UnixTime now)
{
    for (; !unsorted_.empty(); unsorted_.erase(unsorted_.begin())) {
        if (TrackedQueue* queue = find(*unsorted_.begin()); !queue->current || queue->rechecked)
            return queue;
    }
    return !dues_.empty() && dues_.begin()->first <= now ? find(dues_.begin()->second) : nullptr;
}

std::vector<std::string> JobIndex::takeNews()
{
    for (const std::string& name : news_) {
        if (TrackedQueue* queue = find(name))
            queue->news = false;
    }
    return std::exchange(news_, {});
}

void JobIndex::putHeads()
{
    for (const std::string& name : std::exchange(changed_, {})) {
        TrackedQueue* queue = find(name);
        if (queue == nullptr || !std::exchange(queue->changed, false))
            continue;
        refresh(*queue);
        writer_.clear();
        writeTracked(writer_, *queue);
        rows_.putHead(queue->number, writer_.buffer());
    }
}

GroupGates& JobIndex::gatesOf(TrackedQueue& queue) const
{
    if (queue.gates)
        return *queue.gates;
    queue.gates = std::make_shared<GroupGates>();
    for (Place place; const auto seq = next(queue, JobStatus::Leased, place);) {
        if (const auto leased = job(queue, *seq); leased && !leased->group.empty())
            queue.gates->leaseBegan(leased->group);
    }
    return *queue.gates;
}

void JobIndex::dropGates()
{
    for (auto& [name, queue] : queues_)
        queue.gates.reset();
}

} // namespace dsmsg::queues
