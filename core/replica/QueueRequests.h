// SPDX-License-Identifier: GPL-3.0-or-later
//
// What can be asked of a queue. The leader answers (QueueDispatcher.h).
#pragma once

#include <atomic>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/Jobs.h"
#include "core/messaging/Message.h"
#include "core/replica/Submission.h"

namespace dsmsg::replica {

struct SettledJobs;
struct JobCount;
struct QueueReport;
struct DeadMessages;

/// Becomes true, in any thread, when the client no longer waits for the answer. Null: it always waits.
using Cancellation = std::shared_ptr<const std::atomic<bool>>;

/// Of a queue.
struct Lease
{
    Seq seq;
    std::uint64_t number = 0;
    bool operator==(const Lease&) const = default;
};

struct LeasedMessage
{
    std::shared_ptr<const messaging::StoredMessage> message;
    Lease lease;
    std::uint32_t attempt = 0; ///< the first is 1
    Instant until{};           ///< by this node's clock
    UnixTime expires{};        ///< the same in the cluster's time
};

struct TakenJobs
{
    std::vector<LeasedMessage> messages; ///< ascending by seq; none: nothing was ready in time
};

/// The next messages of a queue, for a while.
struct TakeJobs
{
    using Answer = FromLeader<TakenJobs>;
    std::string queue;
    std::uint32_t max = 1;         ///< 1 to takenMax
    std::optional<Duration> lease; ///< none: as the queue says
    std::string takeId;            ///< the same again gives the same leases; empty: it has no name
    std::string worker;            ///< for people
    Milliseconds wait{};           ///< for the first message
    Cancellation cancelled;
};
inline constexpr std::uint32_t takenMax = 1000;

enum class Verdict : std::uint8_t
{
    Done,
    Extend, ///< for `after`, or as long as it was taken for
    Return, ///< somebody else may have it now; the attempt does not count
    Retry,  ///< after `after`, or as the queue says
    Dead
};

struct JobResult
{
    Lease lease;
    Verdict verdict = Verdict::Done;
    std::optional<Duration> after;
    std::string reason;
};

/// What has become of messages, and messages that follow from it: all or nothing when there are some.
struct SettleJobs
{
    using Answer = FromLeader<SettledJobs>;
    std::string queue;
    std::vector<JobResult> results;
    std::vector<Draft> send;
    /// And the next ones, if some are ready; nobody waits for them. One entry of the log does for both.
    std::optional<TakeJobs> take{};
};

struct SettledJob
{
    std::optional<messaging::JobState> state; ///< none: it is done
    std::string lost;                         ///< why the lease counts no more; empty: it did
    Instant until{};                          ///< of an extended lease, as LeasedMessage has them
    UnixTime expires{};
};

struct SentMessage
{
    std::string msgId;
    Seq seq;
    bool duplicate = false;
};

struct SettledJobs
{
    std::vector<SettledJob> results; ///< as they were asked
    std::vector<SentMessage> sent;   ///< same; empty although there were some: nothing at all has happened
    TakenJobs taken{};
};

/// What is left out stays as it is.
struct ChangeQueue
{
    using Answer = FromLeader<messaging::QueueRule>;
    std::string queue;
    std::optional<Duration> lease;
    std::optional<std::uint32_t> attempts;
    std::optional<std::vector<Duration>> backoff;
    std::optional<bool> deadHold;
};

/// How far a request for all dead messages has come. It takes as many entries of the log as they need.
struct Sweep
{
    Seq through;
    std::uint64_t jobs = 0;
};

/// Settles everything in it, or only the dead; or forgets the queue itself.
struct PurgeQueue
{
    using Answer = FromLeader<JobCount>;
    enum class What : std::uint8_t
    {
        All,
        Dead,
        Queue
    };
    std::string queue;
    What what = What::All;
    Sweep sweep{};
};

/// Dead messages get all their attempts again.
struct ReviveJobs
{
    using Answer = FromLeader<JobCount>;
    std::string queue;
    std::vector<Seq> seqs; ///< none: all
    Sweep sweep{};
};

/// Of PurgeQueue and ReviveJobs.
struct JobCount
{
    std::uint64_t jobs = 0;
    std::optional<Seq> seen{}; ///< those after it went, too, and are not counted
};

/// How a queue is, or all of them.
struct ShowQueues
{
    using Answer = FromLeader<QueueReport>;
    std::optional<std::string> queue;
    std::string after{};      ///< of all: those with later names
    std::size_t limit = 1000; ///< same
    std::size_t detail = 0;   ///< leased messages and busy keys that are named, at most
};

struct BusyKey
{
    std::uint64_t waiting = 0; ///< messages behind the first one, as far as they are known
    Seq first;                 ///< what they wait for
};

struct QueueSummary
{
    std::string queue;
    messaging::QueueRule rule;
    Seq seen;                ///< what comes after it is not counted in `ready`
    std::uint64_t ready = 0; ///< for the next taker
    std::uint64_t leased = 0;
    std::uint64_t delayed = 0;
    std::uint64_t dead = 0;
    std::uint64_t blocked = 0;          ///< behind another one of their key, as far as they are known
    std::optional<Duration> oldestAge;  ///< since the oldest that is not settled was received
    std::vector<messaging::Job> leases; ///< some
    std::vector<BusyKey> keys;          ///< those with the most waiting
};

struct QueueReport
{
    std::vector<QueueSummary> queues; ///< ascending by name
};

/// The dead of a queue, oldest first.
struct ShowDead
{
    using Answer = FromLeader<DeadMessages>;
    std::string queue;
    Seq after;
    std::size_t limit = 50;
};

struct DeadMessage
{
    std::shared_ptr<const messaging::StoredMessage> message;
    messaging::Job job;
};

struct DeadMessages
{
    std::vector<DeadMessage> messages;
    bool more = false;
};

/// Those that the log has to know of; the others only look.
using QueueRequest = std::variant<TakeJobs, SettleJobs, ChangeQueue, PurgeQueue, ReviveJobs>;
using QueueAnswer = std::variant<Error, TakenJobs, SettledJobs, messaging::QueueRule, JobCount>;

template <class Request>
concept ChangesQueues = requires(QueueRequest any, Request request)
{
    any.template emplace<Request>(request);
};

} // namespace dsmsg::replica
