// SPDX-License-Identifier: MIT
//
// The requests and answers of QueueAdmin, as plain values. Durations are seconds, and times are seconds since
// the Unix epoch. Each member `json` is the value as the node wrote it, and is ignored in a request.
#pragma once

#include <array>
#include <variant>

#include "core/client/Types.h"

namespace dsmsg::client {

/// In a request, an unset member leaves the setting as it is. In an answer, the node lacks that setting.
struct QueueSettings
{
    std::optional<double> lease{};
    std::optional<quint64> attempts{};      ///< 0: no limit
    std::optional<QList<double>> backoff{}; ///< pauses after failed attempts; the last one repeats
    std::optional<bool> deadHoldsKey{};     ///< later jobs with the key of a dead one wait for it
    std::optional<bool> paused{};           ///< no job is handed out
    std::optional<quint64> concurrency{};   ///< the most jobs leased at once; 0: no limit
    std::optional<quint64> rate{};          ///< jobs handed out in any `ratePeriod`; 0: no limit
    std::optional<double> ratePeriod{};
    std::optional<double> maxTime{}; ///< of one attempt, however often it is extended; 0: no limit
    QByteArray json{};               ///< the whole answer to configure()
    /// How long a done job is kept. Infinity, which answers leave unset: as long as retention keeps it.
    std::optional<double> keepDone{};
    /// The recipients whose messages are the queue's jobs. Empty, which answers leave unset: its own name.
    std::optional<QString> filter{};
    bool fromFirst = false; ///< a new filter, or a removed queue, begins with the first stored message
    /// As `concurrency`, `rate` and `ratePeriod`, but for each group by itself. Jobs without a group have no
    /// such limits.
    std::optional<quint64> groupConcurrency{};
    std::optional<quint64> groupRate{};
    std::optional<double> groupRatePeriod{};
};

/// One group's exception from the limits that its queue has for groups. In a request, an unset member leaves
/// the setting as it is. In an answer, the queue's limit applies.
struct GroupSettings
{
    QString group;
    std::optional<quint64> concurrency{}; ///< 0: no limit
    std::optional<quint64> rate{};        ///< 0: no limit
    std::optional<double> ratePeriod{};
    std::optional<bool> paused{}; ///< false also ends a delay by QueueResult::wholeGroup
    bool resets = false;          ///< in a request: the unset limits go back to the queue's
    QByteArray json{};
};

struct GroupPage
{
    QList<GroupSettings> groups; ///< in no alphabetical order
    QString nextAfter;           ///< empty: this is the last page
};

struct QueueStatus
{
    struct Totals
    {
        quint64 sent = 0;
        quint64 done = 0;
        quint64 retried = 0;
        quint64 dead = 0;
        quint64 dropped = 0; ///< cancelled, purged or removed
        quint64 expired = 0; ///< the part of `dropped` that a ttl or a removal has ended while open
        quint64 failed = 0;  ///< ended by their workers with a failure; not among `done`
    };
    QString queue;
    quint64 ready = 0;
    quint64 leased = 0;
    quint64 delayed = 0; ///< not due yet
    quint64 blocked = 0; ///< due, but behind an earlier job of their key, or awaiting predecessors
    quint64 dead = 0;
    bool readyCounted = true; ///< false: the node still reads a backlog, and `ready` is a lower bound
    bool paused = false;
    std::optional<double> oldestAge; ///< since the oldest ready, blocked or leased job became due
    std::optional<Totals> totals;    ///< none: the node is of a version without them
    QueueSettings settings;          ///< set only by status()
    QByteArray json;                 ///< from status(), it also has the workers and the busiest keys
    quint64 awaiting = 0;            ///< the part of `blocked` and `delayed` that awaits predecessors
    quint64 held = 0;                ///< the part of `awaiting` with a predecessor that ended without success
};

struct QueuesQuery
{
    QString search{}; ///< part of the name; empty: any
    QString sort{};   ///< "name", "worst" (greatest oldestAge), "ready" or "dead"; empty: by name
    quint64 offset = 0;
    quint32 limit = 1000;
};

struct QueueList
{
    QList<QueueStatus> queues;
    quint64 count = 0; ///< all that match
    bool more = false;
    QByteArray json;
};

enum class JobState
{
    Ready,
    Delayed,
    Blocked,
    Leased,
    Dead,
    Cancelled,
    Done,
    Purged, ///< QueueAdmin::purge() has ended it
};
/// The names of the values of JobState, in their order.
inline constexpr std::array jobStateNames{"ready", "delayed",   "blocked", "leased",
                                          "dead",  "cancelled", "done",    "purged"};

/// The id of a job's message, or its seq.
using JobId = std::variant<QString, quint64>;

/// A lease that has ended.
struct JobAttempt
{
    quint64 number = 0;
    QString worker;
    double began = 0;
    double ended = 0;
    QString outcome; ///< done, failed, timed_out, lease_ended, postponed or cancelled
    QString reason;
};

/// Counts the predecessors of a job.
struct JobAwaits
{
    quint64 total = 0;
    quint64 open = 0;
    quint64 unsuccessful = 0;
    bool held = false; ///< it waits until the unsuccessful ones are revived, or until QueueAdmin::runNow()
};

struct RelatedPage
{
    QList<RelatedJob> jobs;
    std::optional<quint64> nextAfter; ///< none: this is the last page
};

struct JobStatus
{
    Message message; ///< its `json` is the whole job
    JobState state = JobState::Ready;
    quint64 attempts = 0;
    QString reason; ///< why the last attempt failed; may have several lines
    std::optional<double> due;
    QString worker;                ///< Leased only
    std::optional<double> since;   ///< Leased only
    std::optional<double> expires; ///< Leased only
    std::optional<double> died;    ///< Dead only
    bool cancelling = false;       ///< Leased only: its worker is to stop
    QByteArray result{};           ///< Done only: one JSON value; empty: none
    QByteArray progress{};         ///< in any state: one JSON value; empty: none
    QList<JobAttempt> history{};   ///< empty if the first attempt succeeded and reported nothing
    bool failed = false;           ///< Done only: its worker has ended it with a failure
    JobAwaits awaits{};
    QList<RelatedJob> predecessors{}; ///< the first 100; a JobPage has none
    bool morePredecessors = false;
    QList<RelatedJob> successors{}; ///< the first 100; a JobPage has none
    bool moreSuccessors = false;
    QString groupLimit{}; ///< why its group holds a ready job back: paused, put_off, rate or concurrency
    quint64 flow = 0;     ///< the seq of its flow; 0: none

    bool hasEnded() const { return state >= JobState::Dead; }
};

struct JobsQuery
{
    JobState state = JobState::Ready;
    QString reason{};                 ///< only jobs whose reason contains it
    QString after{};                  ///< JobPage::nextAfter; empty: from the start
    quint32 limit = 50;
    QString name{};        ///< only jobs with this JobOptions::name
    QString ref{};         ///< only jobs with this JobOptions::ref
    bool anyState = false; ///< with `name` or `ref`: instead of `state`, all jobs
    bool failed = false;   ///< instead of `state`, the failed jobs
};

/// Selects jobs for QueueAdmin::cancelAll() or rerunAll(). It needs a name, a reference, or the state
/// "failed".
struct JobSelection
{
    QString name{};
    QString ref{};
    QString
        state{}; ///< one of jobStateNames, or "failed"; empty: the waiting jobs, or the dead and failed ones
    QString reason{}; ///< only jobs whose reason contains it
};

struct JobPage
{
    QList<JobStatus> jobs; ///< may be empty although another page follows
    QString nextAfter;     ///< empty: this is the last page
};

/// Selects dead jobs. With no member set, it selects all of them.
struct DeadJobs
{
    QList<quint64> seqs{};
    QString reason{}; ///< only jobs whose reason contains it
    QString name{};   ///< only jobs with this JobOptions::name
    QString ref{};    ///< only jobs with this JobOptions::ref
};

/// How many jobs were changed, or how many schedules were removed.
struct QueueChange
{
    quint64 count = 0;
    QByteArray json;
};

/// Sends a message to its queue at each tick of `cron`, or of an interval.
struct Schedule
{
    QString name;
    QString cron;       ///< 5 fields, or 6 with seconds first, or @hourly, @daily, ...
    QString timezone{}; ///< an IANA name; empty: UTC
    /// For ticks that are more than 60 s late, no job is sent. False: one job is sent for all of them.
    bool skipsMissed = false;
    Draft message{};              ///< without an id and times; a recipient only for a queue with a filter
    std::optional<double> next{}; ///< in answers: the next tick
    std::optional<double> last{}; ///< in answers: the last tick
    QByteArray json{};
    std::optional<double> every{}; ///< the interval between ticks, if `cron` is empty
    bool skipsOverlap = false;     ///< a tick sends nothing while the job of an earlier one is open
};

} // namespace dsmsg::client

// A QList may move these as bytes, so no member may point into itself, as a std::string does.
Q_DECLARE_TYPEINFO(dsmsg::client::QueueStatus, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(dsmsg::client::GroupSettings, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(dsmsg::client::JobAttempt, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(dsmsg::client::JobStatus, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(dsmsg::client::Schedule, Q_RELOCATABLE_TYPE);
