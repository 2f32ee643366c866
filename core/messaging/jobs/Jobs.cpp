// SPDX-License-Identifier: GPL-3.0-or-later
//
// A job is [seq, state, attempts, lease, key, take, time, at, note], and goes on with [suspicion, due] and
// [flags] if it needs them. A change is [queue, through, anew, [settled ...], [job ...], [key, from, ...]],
// and likewise goes on with [[dropped ...], sent], then with [[note ...], [reopening ...]], and then with
// [group ...]. A note is [seq, attempt or null, progress, result].
#include "core/messaging/jobs/Jobs.h"

#include <algorithm>
#include <cstring>

#include "core/base/Hash.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t jobDurationMax = std::uint64_t{1} << 60;
constexpr std::int64_t jobTimeMax = std::int64_t{1} << 61;

/// The releases that have lengthened the array of a record.
enum Length : std::uint8_t
{
    Legacy,
    First,
    Later,
    Grouped
};

/// The lengths of a record's array, by Length.
struct Fields
{
    std::array<std::uint64_t, 4> counts;

    void write(CborWriter& writer, Length length) const { writer.array(counts[length]); }
    Length read(CborReader& reader) const
    {
        const auto* const found = std::ranges::find(counts, reader.array());
        if (found == counts.end())
            reader.fail();
        return found == counts.end() ? Legacy : static_cast<Length>(found - counts.begin());
    }
};
constexpr Fields jobFields{{9, 11, 12, 12}};
constexpr Fields changeFields{{6, 8, 10, 11}};
constexpr std::uint64_t noteFields = 4;
/// The flags of a job, from the lowest bit on.
constexpr std::array jobFlags{&Job::stopping, &Job::ahead,  &Job::expired,   &Job::once,
                              &Job::failed,   &Job::resent, &Job::regardless};

Duration readTime(CborReader& reader)
{
    const std::uint64_t value = reader.unsignedInteger();
    if (value > jobDurationMax)
        reader.fail();
    return Duration(static_cast<std::int64_t>(value));
}

std::uint64_t micros(Duration time)
{
    return static_cast<std::uint64_t>(time.count());
}

std::uint32_t readCounter(CborReader& reader)
{
    const std::uint64_t value = reader.unsignedInteger();
    if (value > UINT32_MAX)
        reader.fail();
    return static_cast<std::uint32_t>(value);
}

UnixTime readMoment(CborReader& reader)
{
    const std::int64_t at = reader.integer();
    if (at < -jobTimeMax || at > jobTimeMax)
        reader.fail();
    return UnixTime(Duration(at));
}

void writeSeqs(CborWriter& writer, const std::vector<Seq>& seqs)
{
    writer.array(seqs.size());
    for (const Seq seq : seqs)
        writer.unsignedInteger(seq.value);
}

std::vector<Seq> readSeqs(CborReader& reader)
{
    std::vector<Seq> seqs;
    for (std::uint64_t n = reader.array(); n > 0 && reader.ok(); --n)
        seqs.emplace_back(reader.unsignedInteger());
    return seqs;
}

Length lengthOf(const Job& job)
{
    const bool isLegacy =
        job.state != JobState::Cancelled && job.suspicion == Suspicion::None && job.due == UnixTime();
    return job.hasFlags() ? Later : isLegacy ? Legacy : First;
}

Length lengthOf(const JobChange& change)
{
    if (!change.groups.empty())
        return Grouped;
    if (!change.notes.empty() || !change.reopened.empty())
        return Later;
    return change.dropped.empty() && change.sent == 0 ? Legacy : First;
}

void writeNote(CborWriter& writer, const JobNote& note)
{
    writer.array(noteFields);
    writer.unsignedInteger(note.seq.value);
    note.attempt ? writeRecord(writer, *note.attempt) : writer.null();
    writer.text(note.progress);
    writer.text(note.result);
}

JobNote readNote(CborReader& reader)
{
    if (reader.array() != noteFields)
        reader.fail();
    JobNote note{Seq(reader.unsignedInteger())};
    if (!reader.skipNull())
        readRecord(reader, note.attempt.emplace());
    note.progress = reader.text();
    note.result = reader.text();
    return note;
}

} // namespace

std::uint64_t hashOf(std::string_view text)
{
    const Bits128 hash = blake2s128({text});
    std::uint64_t bits = 0;
    std::memcpy(&bits, hash.bytes.data(), sizeof bits);
    return std::max<std::uint64_t>(bits, 1);
}

std::vector<TopicFilter> QueueRule::allFilters() const
{
    std::vector<TopicFilter> all;
    if (filter)
        all.push_back(*filter);
    for (const std::string& text : filters) {
        if (auto further = TopicFilter::parse(text))
            all.push_back(std::move(*further));
    }
    return all;
}

std::optional<std::size_t> QueueRule::firstMatch(std::string_view recipient) const
{
    if (filter && filter->matches(recipient))
        return 0;
    for (std::size_t i = 0; i < filters.size(); ++i) {
        if (filterMatches(filters[i], recipient))
            return i + 1;
    }
    return std::nullopt;
}

bool JobChange::hasLaterFields() const
{
    return lengthOf(*this) >= Later || std::ranges::any_of(jobs, &Job::hasFlags);
}

JobStatus settledStatusOf(const std::optional<Job>& record)
{
    if (!record || record->state != JobState::Cancelled)
        return JobStatus::Done;
    return record->failed ? JobStatus::Failed : JobStatus::Cancelled;
}

Duration noteworthyWait(Duration wait)
{
    return micros(wait) <= jobDurationMax ? wait : Duration::zero();
}

void writeJob(CborWriter& writer, const Job& job, Seq from)
{
    jobFields.write(writer, lengthOf(job));
    writer.unsignedInteger(job.seq - from);
    writer.unsignedInteger(static_cast<std::uint64_t>(job.state));
    writer.unsignedInteger(job.attempts);
    writer.unsignedInteger(job.lease);
    writer.unsignedInteger(job.key);
    writer.unsignedInteger(job.take);
    writer.unsignedInteger(micros(job.time));
    writer.integer(job.at.time_since_epoch().count());
    writer.text(job.note);
    if (lengthOf(job) == Legacy)
        return;
    writer.unsignedInteger(static_cast<std::uint64_t>(job.suspicion));
    writer.integer(job.due.time_since_epoch().count());
    std::uint64_t flags = 0;
    for (std::size_t bit = 0; bit < jobFlags.size(); ++bit)
        flags |= std::uint64_t{job.*jobFlags[bit]} << bit;
    if (flags != 0)
        writer.unsignedInteger(flags);
}

Job readJob(CborReader& reader, Seq from)
{
    Job job;
    const Length length = jobFields.read(reader);
    const bool all = length != Legacy;
    job.seq = from + reader.unsignedInteger();
    const std::uint64_t state = reader.unsignedInteger();
    if (state > static_cast<std::uint64_t>(all ? JobState::Cancelled : JobState::Dead) || job.seq < from)
        reader.fail();
    else
        job.state = static_cast<JobState>(state);
    job.attempts = readCounter(reader);
    job.lease = reader.unsignedInteger();
    job.key = reader.unsignedInteger();
    job.take = reader.unsignedInteger();
    job.time = readTime(reader);
    job.at = readMoment(reader);
    job.note = reader.text();
    if (all) {
        const std::uint64_t suspicion = reader.unsignedInteger();
        if (suspicion > static_cast<std::uint64_t>(Suspicion::Apart))
            reader.fail();
        else
            job.suspicion = static_cast<Suspicion>(suspicion);
        job.due = readMoment(reader);
    }
    std::uint64_t flags = length == Later ? reader.unsignedInteger() : 0;
    for (const auto flag : jobFlags)
        job.*flag = (std::exchange(flags, flags >> 1) & 1U) != 0;
    if (flags != 0)
        reader.fail();
    return job;
}

void writeJobChange(CborWriter& writer, const JobChange& change)
{
    changeFields.write(writer, lengthOf(change));
    writer.text(change.queue);
    writer.unsignedInteger(change.through.value);
    writer.boolean(change.anew);
    writeSeqs(writer, change.settled);
    writer.array(change.jobs.size());
    for (const Job& job : change.jobs)
        writeJob(writer, job, Seq());
    writer.array(2 * change.lines.size());
    for (const Line& line : change.lines) {
        writer.unsignedInteger(line.key);
        writer.unsignedInteger(line.from.value);
    }
    if (lengthOf(change) == Legacy)
        return;
    writeSeqs(writer, change.dropped);
    writer.unsignedInteger(change.sent);
    if (lengthOf(change) < Later)
        return;
    writer.array(change.notes.size());
    for (const JobNote& note : change.notes)
        writeNote(writer, note);
    writer.array(change.reopened.size());
    for (const Reopening& reopening : change.reopened)
        writeRecord(writer, reopening);
    if (!change.groups.empty())
        writer.array(change.groups.size());
    for (const Group& group : change.groups)
        writeRecord(writer, group);
}

JobChange readJobChange(CborReader& reader)
{
    JobChange change;
    const Length length = changeFields.read(reader);
    change.queue = reader.text();
    change.through = Seq(reader.unsignedInteger());
    change.anew = reader.boolean();
    change.settled = readSeqs(reader);
    for (std::uint64_t n = reader.array(); n > 0 && reader.ok(); --n)
        change.jobs.push_back(readJob(reader, Seq()));
    for (std::uint64_t n = reader.array(); n > 1 && reader.ok(); n -= 2) {
        const std::uint64_t key = reader.unsignedInteger();
        change.lines.push_back({key, Seq(reader.unsignedInteger())});
    }
    if (length != Legacy) {
        change.dropped = readSeqs(reader);
        change.sent = reader.unsignedInteger();
    }
    if (length < Later)
        return change;
    for (std::uint64_t n = reader.array(); n > 0 && reader.ok(); --n)
        change.notes.push_back(readNote(reader));
    for (std::uint64_t n = reader.array(); n > 0 && reader.ok(); --n)
        change.reopened.push_back(readRecord<Reopening>(reader));
    for (std::uint64_t n = length == Grouped ? reader.array() : 0; n > 0 && reader.ok(); --n)
        readRecord(reader, change.groups.emplace_back());
    return change;
}

} // namespace dsmsg::messaging
