// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests to a queue. The leader answers them (QueueDispatcher.h).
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

/// Identifies a lease within its queue.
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
    UnixTime expires{};        ///< `until` in the cluster's time
};

struct TakenJobs
{
    std::vector<LeasedMessage> messages; ///< ascending by seq; none: nothing was ready in time
};

/// Leases the next messages of a queue.
struct TakeJobs
{
    using Answer = FromLeader<TakenJobs>;
    std::string queue;
    std::uint32_t max = 1;         ///< 1 to takenMax
    std::optional<Duration> lease; ///< none: as the queue says
    std::string takeId;            ///< a repeat with the same id gets the same leases; empty: no id
    std::string worker;            ///< shown in reports
    Milliseconds wait{};           ///< for the first message
    Cancellation cancelled;
};
inline constexpr std::uint32_t takenMax = 1000;

enum class Verdict : std::uint8_t
{
    Done,
    Extend, ///< for `after`, or as long as it was taken for
    Return, ///< another worker may take it now; the attempt does not count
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

/// Settles leased messages and sends follow-up messages. With follow-up messages it is all or nothing.
struct SettleJobs
{
    using Answer = FromLeader<SettledJobs>;
    std::string queue;
    std::vector<JobResult> results;
    std::vector<Draft> send;
    /// Also takes the next messages if some are ready, without waiting. One log entry holds both.
    std::optional<TakeJobs> take{};
};

struct SettledJob
{
    std::optional<messaging::JobState> state; ///< none: it is done
    std::string lost;                         ///< why the lease was lost; empty: it was valid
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
    std::vector<SettledJob> results; ///< in the order of the request
    std::vector<SentMessage> sent;   ///< likewise; empty despite `send`: the request had no effect
    TakenJobs taken{};
};

/// Changes the rule of a queue. Settings that are left out stay as they are.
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

/// Settles all messages of a queue, or only the dead ones, or forgets the queue itself.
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

/// The answer to PurgeQueue and ReviveJobs.
struct JobCount
{
    std::uint64_t jobs = 0;
    std::optional<Seq> seen{}; ///< later messages were purged too, and are not counted
};

/// Asks for the summary of one queue, or of all.
struct ShowQueues
{
    using Answer = FromLeader<QueueReport>;
    std::optional<std::string> queue;
    std::string after{};      ///< when listing all: start after this name
    std::size_t limit = 1000; ///< same
    std::size_t detail = 0;   ///< leased messages and busy keys that are named, at most
};

struct BusyKey
{
    std::uint64_t waiting = 0; ///< messages behind the first one, as far as they are known
    Seq first;                 ///< the message that blocks them
};

struct QueueSummary
{
    std::string queue;
    messaging::QueueRule rule;
    Seq seen;                ///< later messages are not counted in `ready`
    std::uint64_t ready = 0; ///< for the next taker
    std::uint64_t leased = 0;
    std::uint64_t delayed = 0;
    std::uint64_t dead = 0;
    std::uint64_t blocked = 0;          ///< behind another one of their key, as far as they are known
    std::optional<Duration> oldestAge;  ///< since the oldest that is not settled was received
    std::vector<messaging::Job> leases; ///< at most ShowQueues::detail
    std::vector<BusyKey> keys;          ///< those with the most waiting
};

struct QueueReport
{
    std::vector<QueueSummary> queues; ///< ascending by name
};

/// Asks for the dead messages of a queue, oldest first.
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

/// The requests that go through the log. The others only read.
using QueueRequest = std::variant<TakeJobs, SettleJobs, ChangeQueue, PurgeQueue, ReviveJobs>;
using QueueAnswer = std::variant<Error, TakenJobs, SettledJobs, messaging::QueueRule, JobCount>;

template <class Request>
concept ChangesQueues = requires(QueueRequest any, Request request)
{
    any.template emplace<Request>(request);
};

} // namespace dsmsg::replica
