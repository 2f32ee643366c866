// SPDX-License-Identifier: GPL-3.0-or-later
//
// The replicated records of queues. A queue is the messages to one recipient, handed out one by one. The
// leader decides which worker gets which message and how it is settled (queues/dispatch/QueueDispatcher.h),
// and puts the result into the log: a JobChange names every value, so every node has the same JobLedger.
//
// A message that was never leased or changed needs no record. Everything up to a position is settled, except
// for the messages that have a Job.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Cbor.h"
#include "core/base/Clock.h"
#include "core/base/Ids.h"
#include "core/messaging/Message.h"
#include "core/messaging/jobs/Endpoint.h"
#include "core/messaging/jobs/Group.h"
#include "core/messaging/jobs/JobStatus.h"
#include "core/messaging/records/Record.h"
#include "core/messaging/topics/TopicFilter.h"

namespace dsmsg::messaging {

/// Limits of the replicated state. They must be equal on every node, so they are not options.
inline constexpr std::size_t queuesMax = 50'000;
inline constexpr std::size_t workerBytesMax = 200;
inline constexpr std::size_t reasonBytesMax = 4096;
inline constexpr std::size_t changesMax = 4096; ///< jobs that one entry changes

/// How long a queue keeps a failed job at least, whatever its `keepDone`.
inline constexpr Duration failedJobTime = std::chrono::days(7);

/// The hash of a text, such as a take id. Never 0, which stands for none.
std::uint64_t hashOf(std::string_view text);

/// How a queue hands out its messages.
struct QueueRule
{
    Duration lease = std::chrono::seconds(30); ///< for takes that name no duration
    std::uint32_t attempts = 5;                ///< after so many a message is dead; 0: no limit
    /// Pauses after the first failed attempt, the second, and so on; the last one counts for all further.
    std::vector<Duration> backoff{std::chrono::seconds(1), std::chrono::seconds(10),
                                  std::chrono::seconds(60)};
    bool deadHold = false; ///< a dead message holds up the later ones of its key
    bool paused = false;
    std::uint32_t concurrency = 0; ///< jobs leased at once; 0: no limit
    std::uint32_t rate = 0;        ///< jobs handed out within any `ratePeriod`; 0: no limit
    Duration ratePeriod = std::chrono::seconds(1);
    Duration maxTime{}; ///< of one attempt, however often it is extended; 0: no limit
    /// How long the message of a done or cancelled job stays. None: as long as retention keeps it.
    std::optional<Duration> keepDone{};
    /// If set, the queue's jobs are the messages that match, instead of the messages to its name.
    std::optional<TopicFilter> filter{};

    // Only the queue of an endpoint has these.
    std::vector<std::string> filters{}; ///< besides `filter`
    std::string
        endpoint{}; ///< Endpoint::encoded(), because a rule is written far more often than this is read
    std::string disabled{}; ///< why the cluster has paused it; empty: it has not

    // As `concurrency` and `rate`, for each group by itself.
    std::uint32_t groupConcurrency = 0;
    std::uint32_t groupRate = 0;
    Duration groupRatePeriod = std::chrono::seconds(1);

    bool limitsGroups() const { return groupConcurrency != 0 || groupRate != 0; }
    bool isEndpoint() const { return !endpoint.empty(); }
    /// Whether the endpoint is resumed or has other settings, so that its failures say nothing about its next
    /// attempt.
    bool startsAfresh(const QueueRule& before) const
    {
        return !paused && (before.paused || endpoint != before.endpoint);
    }
    /// An upper bound of the fields that can make a rule large.
    std::size_t variableBytes() const { return endpoint.size() + filters.size() * filterBytesMax; }
    std::vector<TopicFilter> allFilters() const;
    /// The place in allFilters() of the first one that matches; none: none does.
    std::optional<std::size_t> firstMatch(std::string_view recipient) const;
    bool operator==(const QueueRule&) const = default;
    static const Table table;
};

/// Replaces the rule of a queue; without one, the cluster forgets the queue, and the next take begins
/// after its last purge.
struct SetQueue
{
    std::string queue;
    std::optional<QueueRule> rule;
    /// Without a rule: forgets the purges instead, unless the queue exists. The next take then begins with
    /// the first message that is kept.
    bool dropsPosition = false;
    bool operator==(const SetQueue&) const = default;
};

enum class JobState : std::uint8_t
{
    Waiting, ///< until it is due, or for a worker
    Leased,
    Dead,
    Cancelled ///< settled without success; the record stays as long as the message
};

/// Whether a job may have crashed its worker, and is therefore isolated from other jobs.
enum class Suspicion : std::uint8_t
{
    None,
    Alone, ///< it is the only job of its take
    Apart  ///< as Alone, and a worker has only one such job at a time
};

struct Job
{
    Seq seq;
    JobState state = JobState::Waiting;
    std::uint32_t attempts = 0; ///< leases that count
    std::uint64_t lease = 0;    ///< the number of the last lease; 0: there was none
    std::uint64_t key = 0;      ///< hashOf() the job's key, in LegacyQueues only; 0: none
    std::uint64_t take = 0;     ///< hashOf() the take id; 0: none. Cancelled: see successor()
    Duration time{}; ///< Leased: for so long. Waiting: the wait that ends at `at`; 0: that is a fixed time
    UnixTime at{};              ///< Waiting: not before; else since when
    std::string note;           ///< Leased: the worker's name; else why it failed last
    Suspicion suspicion = Suspicion::None;
    UnixTime due{};        ///< Leased: when it became due; 0: unknown
    bool stopping = false; ///< Leased: it is cancelled unless this attempt succeeds
    bool ahead = false;    ///< Leased: it was taken in advance, and is not known to have begun
    bool expired = false;  ///< Cancelled: by its ttl
    bool once = false;     ///< Leased: it has begun, and is dead if its lease ends
    bool failed = false;   ///< Cancelled: it has run to its end, and has failed
    bool resent = false;   ///< Cancelled: its attempt has failed, and another job makes the next one
    bool regardless = false; ///< Waiting: the predecessors that are without success now do not hold it

    /// The job with the same unique name that runs instead of this one; 0: none.
    Seq successor() const { return Seq(state == JobState::Cancelled ? take : 0); }
    bool hasFlags() const { return stopping || ahead || expired || hasOutcomeFlags(); }
    /// Whether it has a flag that release 1.1 cannot read.
    bool hasOutcomeFlags() const { return once || failed || resent || regardless; }
    bool operator==(const Job&) const = default;
};

/// The status of a job that is not open, by its record.
JobStatus settledStatusOf(const std::optional<Job>& record);

/// The wait as Job::time stores it; 0 if it is out of range.
Duration noteworthyWait(Duration wait);

/// The waiting messages of one key that have no Job record, from `from` up to the position of the queue. Only
/// earlier versions create lines; this version only removes them.
struct Line
{
    std::uint64_t key = 0;
    Seq from; ///< 0: no message waits
    bool operator==(const Line&) const = default;
};

/// A settled job that waits again. The state machine reads no messages, so this brings what the index needs.
struct Reopening
{
    Seq seq;
    Message message{};       ///< without payload and headers
    std::uint64_t bytes = 0; ///< carriedBytes() of the whole message

    bool operator==(const Reopening&) const = default;
    static const Table table;
};

/// An atomic change to the messages of a queue.
struct JobChange
{
    std::string queue;
    Seq through;              ///< up to here everything is settled but jobs and lines; never goes back
    bool anew = false;        ///< first erase all jobs and lines
    std::vector<Seq> settled; ///< jobs that are settled and removed
    std::vector<Job> jobs;    ///< as they are from now on
    std::vector<Line> lines;  ///< as they are from now on

    std::vector<Seq> dropped{}; ///< as `settled`, but purged instead of done
    std::uint64_t sent = 0;     ///< with `anew`: the messages that the queue has had up to `through`

    std::vector<JobNote> notes{};      ///< each on a job that this changes
    std::vector<Reopening> reopened{}; ///< each is among `jobs`, too
    std::vector<Group> groups{};       ///< as they are from now on

    bool empty() const
    {
        return !anew && settled.empty() && jobs.empty() && lines.empty() && dropped.empty() && !through &&
               groups.empty();
    }
    bool operator==(const JobChange&) const = default;
    /// Whether it has a field that release 1.0 cannot read.
    bool hasLaterFields() const;
};

/// Leases messages of its own command to workers that wait. A duplicate is skipped.
struct JobOffer
{
    std::string queue;
    std::vector<Job> leases; ///< in place of a seq, each has the position of its message, from 1 on
    bool operator==(const JobOffer&) const = default;
};

// Reading fails the reader when a value is out of bounds.
/// Encodes a job. Its seq is written relative to `from`, which saves most of its bytes.
void writeJob(CborWriter& writer, const Job& job, Seq from);
Job readJob(CborReader& reader, Seq from);
void writeJobChange(CborWriter& writer, const JobChange& change);
JobChange readJobChange(CborReader& reader);

} // namespace dsmsg::messaging
