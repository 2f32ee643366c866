// SPDX-License-Identifier: GPL-3.0-or-later
//
// The keys and values of the index, and reading its lists. Most keys end with the seq of a job. A value of
// AllJobs is status, suspicion with the flags of awaiting, recorded, priority, bytes, received, due -
// received, key, group, and then, if the job has a ttl or a name, expires or null, and the name. A value of
// CountsByName is the counts.
#include "core/queues/state/JobIndex.h"

namespace dsmsg::queues {

namespace {

constexpr std::uint64_t timeOffset = std::uint64_t{1} << 63; // makes times before 1970 sort first
constexpr std::size_t laneBytes = QueueRows::listBytes + 2;  // up to the priority
constexpr std::uint64_t awaitsFlag = 4;
constexpr std::uint64_t heldFlag = 8;

} // namespace

JobIndex::List JobIndex::listOf(JobStatus status)
{
    constexpr std::array<List, messaging::openStatuses> lists{ReadyJobs, DelayedJobs, BlockedJobs, LeasedJobs,
                                                              DeadJobs};
    return lists[static_cast<std::size_t>(status)];
}

JobIndex::Place JobIndex::placeOf(Seq seq)
{
    Place place;
    messaging::appendNumber(place, seq.value);
    return place;
}

std::string JobIndex::timeKey(const TrackedQueue& queue, List list, UnixTime time, Seq seq) const
{
    const auto micros = static_cast<std::uint64_t>(time.time_since_epoch().count());
    std::string key = rows_.key(queue.number, list, micros + timeOffset);
    messaging::appendNumber(key, seq.value);
    return key;
}

UnixTime JobIndex::timeIn(std::string_view key)
{
    const std::uint64_t number = messaging::numberIn(key.substr(QueueRows::listBytes, sizeof(std::uint64_t)));
    return UnixTime(Duration(static_cast<std::int64_t>(number - timeOffset)));
}

std::string JobIndex::laneKey(const TrackedQueue& queue, const Lane& lane) const
{
    std::string key = rows_.key(queue.number, ReadyJobs);
    key += static_cast<char>(lane.suspicion);
    key += static_cast<char>(messaging::priorityMax - lane.priority);
    return withName(std::move(key), lane.group);
}

std::string JobIndex::lineKey(const TrackedQueue& queue, std::string_view key, Rank rank) const
{
    std::string line = withName(rows_.key(queue.number, JobsByKey), key);
    line += static_cast<char>(rank);
    return line;
}

std::string JobIndex::listKey(const TrackedQueue& queue, const IndexedJob& job) const
{
    if (job.status == JobStatus::Delayed)
        return timeKey(queue, DelayedJobs, job.due, job.seq);
    std::string key = job.status == JobStatus::Ready
                          ? laneKey(queue, {job.suspicion, job.priority, job.group})
                          : rows_.key(queue.number, listOf(job.status));
    messaging::appendNumber(key, job.seq.value);
    return key;
}

void JobIndex::put(const TrackedQueue& queue, const IndexedJob& job)
{
    writer_.clear();
    writer_.unsignedInteger(static_cast<std::uint64_t>(job.status));
    writer_.unsignedInteger(static_cast<std::uint64_t>(job.suspicion) | (job.awaits ? awaitsFlag : 0) |
                            (job.isHeld ? heldFlag : 0));
    writer_.boolean(job.recorded);
    writer_.integer(job.priority);
    writer_.unsignedInteger(job.bytes);
    writer_.integer(job.received.time_since_epoch().count());
    writer_.integer((job.due - job.received).count());
    writer_.bytes(job.key);
    writer_.bytes(job.group);
    if (job.expires && keepsExpiries_)
        writer_.integer(job.expires->time_since_epoch().count());
    else if (!job.name.empty())
        writer_.null();
    if (!job.name.empty())
        writer_.bytes(job.name);
    rows_.put(rows_.key(queue.number, AllJobs, job.seq.value), writer_.buffer());
}

std::optional<IndexedJob> JobIndex::decode(Seq seq, std::string_view value) const
{
    CborReader reader(value);
    IndexedJob job{seq};
    const std::uint64_t status = reader.unsignedInteger();
    job.status = static_cast<JobStatus>(status);
    const std::uint64_t flags = reader.unsignedInteger();
    job.suspicion = static_cast<Suspicion>(flags % awaitsFlag);
    job.awaits = (flags & awaitsFlag) != 0;
    job.isHeld = (flags & heldFlag) != 0;
    job.recorded = reader.boolean();
    job.priority = static_cast<std::int8_t>(reader.integer());
    job.bytes = reader.unsignedInteger();
    job.received = UnixTime(Duration(reader.integer()));
    job.due = job.received + Duration(reader.integer());
    job.key = reader.bytes();
    job.group = reader.bytes();
    if (!reader.finished()) {
        if (!reader.skipNull())
            job.expires = UnixTime(Duration(reader.integer()));
        if (!reader.finished())
            job.name = reader.bytes();
    }
    if (reader.finished() && status < messaging::openStatuses)
        return job;
    rows_.damaged();
    return std::nullopt;
}

std::optional<IndexedJob> JobIndex::job(const TrackedQueue& queue, Seq seq) const
{
    const auto value = rows_.find(rows_.key(queue.number, AllJobs, seq.value));
    return value ? decode(seq, *value) : std::nullopt;
}

std::optional<IndexedJob> JobIndex::jobAfter(const TrackedQueue& queue, Seq after) const
{
    const auto row = rows_.first(rows_.key(queue.number, AllJobs, after.value + 1), QueueRows::listBytes);
    return row ? decode(Seq(messaging::lastNumberIn(row->key)), row->value) : std::nullopt;
}

std::optional<Seq> JobIndex::next(const TrackedQueue& queue, JobStatus status, Place& place) const
{
    const auto row =
        rows_.first(rows_.key(queue.number, listOf(status)) + place + '\0', QueueRows::listBytes);
    if (!row)
        return std::nullopt;
    place = row->key.substr(QueueRows::listBytes);
    return Seq(messaging::lastNumberIn(place));
}

std::optional<Seq> JobIndex::previous(const TrackedQueue& queue, JobStatus status, Place& place) const
{
    const Seq end(messaging::lastNumberIn(place));
    const auto found =
        place.empty() || end ? rows_.seqBefore(rows_.key(queue.number, listOf(status)), end) : std::nullopt;
    if (found)
        place = placeOf(*found);
    return found;
}

std::string JobIndex::listOfName(const TrackedQueue& queue, JobStatus status, std::string_view name) const
{
    return withName(rows_.key(queue.number, JobsByName) + static_cast<char>(status), shortName(name));
}

JobIndex::Counts JobIndex::countsOfName(const TrackedQueue& queue, std::string_view name) const
{
    Counts counts{};
    if (const auto value = rows_.find(rows_.key(queue.number, CountsByName).append(name))) {
        CborReader reader(*value);
        for (std::uint64_t& count : counts)
            count = reader.unsignedInteger();
    }
    return counts;
}

void JobIndex::putCountsOfName(const TrackedQueue& queue, std::string_view name, const Counts& counts)
{
    const std::string key = rows_.key(queue.number, CountsByName).append(name);
    if (counts == Counts{})
        return rows_.erase(key);
    writer_.clear();
    for (const std::uint64_t count : counts)
        writer_.unsignedInteger(count);
    rows_.put(key, writer_.buffer());
}

std::string JobIndex::nameAfter(const TrackedQueue& queue, std::string_view after) const
{
    const auto row =
        rows_.first(rows_.key(queue.number, CountsByName).append(after) + '\0', QueueRows::listBytes);
    return std::string(row ? row->key.substr(QueueRows::listBytes) : "");
}

std::optional<JobIndex::Lane> JobIndex::laneAt(const TrackedQueue& queue, const std::string& from,
                                               std::size_t prefixBytes) const
{
    const auto row =
        queue.gates ? queue.gates->first(rows_, from, prefixBytes) : rows_.first(from, prefixBytes);
    if (!row)
        return std::nullopt;
    const std::string_view key = row->key;
    return Lane{static_cast<Suspicion>(key[laneBytes - 2]),
                static_cast<std::int8_t>(messaging::priorityMax - key[laneBytes - 1]),
                std::string(key.substr(laneBytes + 1, static_cast<unsigned char>(key[laneBytes])))};
}

std::optional<JobIndex::Lane> JobIndex::firstLane(const TrackedQueue& queue, Suspicion suspicion,
                                                  int priority) const
{
    return laneAt(queue, laneKey(queue, {suspicion, static_cast<std::int8_t>(priority), {}}), laneBytes - 1);
}

std::optional<JobIndex::Lane> JobIndex::laneAfter(const TrackedQueue& queue, const Lane& lane) const
{
    return laneAt(queue, laneKey(queue, lane) + placeOf(Seq(UINT64_MAX)), laneBytes);
}

std::optional<Seq> JobIndex::next(const TrackedQueue& queue, const Lane& lane, Seq after) const
{
    return rows_.seqAfter(laneKey(queue, lane), after);
}

void JobIndex::closeLane(TrackedQueue& queue, const IndexedJob& job, UnixTime until) const
{
    gatesOf(queue).close(listKey(queue, job).substr(0, laneBytes), job.group, until);
}

std::vector<JobIndex::BusyKey> JobIndex::busyKeys(const TrackedQueue& queue, std::size_t limit) const
{
    std::vector<BusyKey> keys;
    std::string from = rows_.key(queue.number, KeysByBlocked);
    while (keys.size() < limit) {
        const auto row = rows_.first(from, QueueRows::listBytes);
        if (!row)
            break;
        from = row->key;
        const std::string_view rest = std::string_view(from).substr(QueueRows::listBytes);
        const Front front = frontOf(queue, rest.substr(sizeof(std::uint64_t)));
        keys.push_back({~messaging::numberIn(rest.substr(0, sizeof(std::uint64_t))),
                        front.blocker ? front.blocker : front.seq});
        from += '\0';
    }
    return keys;
}

} // namespace dsmsg::queues
