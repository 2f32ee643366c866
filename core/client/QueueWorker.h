// SPDX-License-Identifier: MIT
//
// Works on a queue: takes its messages, a few at a time, extends their leases while the program works on
// them, and reports each result to the cluster. It goes on through lost connections and elections, and keeps
// a result until the cluster has it.
//
// At most one settle and one take are in flight. Each is repeated unchanged until it is answered: the node
// recognises a repeat by the leases and by the id of the take. A settle also takes the next messages, so that
// a busy worker needs one request a message. A large output may take many seconds, so its settle goes beside
// the others.
#pragma once

#include <functional>
#include <list>
#include <map>
#include <vector>

#include <QElapsedTimer>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include "core/client/Call.h"
#include "core/client/QueueJob.h"

namespace dsmsg::client {

struct JobsAnswer;

struct QueueWorkerState
{
    enum class Kind
    {
        Live,      ///< the cluster answers, for the first time or again
        Away,      ///< the cluster does not answer; the worker keeps retrying
        Idle,      ///< no message was ready during QueueQuery::wait, and the program holds none
        LeaseLost, ///< another worker may have the message of `lease`; the program may give up on it
        Refused,   ///< the worker gets no more messages: it may not use the queue
        Stopped,   ///< after stop(): the program holds no message, and every result has its outcome
    };
    Kind kind = Kind::Live;
    QString reason{};      ///< Away, LeaseLost and Refused
    QString lease{};       ///< LeaseLost
    bool overTime = false; ///< LeaseLost: the attempt has reached its max_time; end the work on it
    bool cancelled = false; ///< LeaseLost: the job is cancelled, or stop() has timed out; end the work
};

class QueueWorker : public QObject
{
    Q_OBJECT

public:
    struct Settings
    {
        QList<QUrl> endpoints; ///< base URLs, at least one
        Call::Limits limits;
        QNetworkProxy proxy = QNetworkProxy::NoProxy;
        Access access{};
        Call::Observer observer{}; ///< called for every attempt; may be empty
        std::uint64_t seed = 0;    ///< of the jitter and of the ids of takes
    };
    using Receiver = JobReceiver;
    using Observer = std::function<void(const QueueWorkerState&)>;
    using Told = std::function<void(const QueueOutcome&)>;

    /// Starts at once. All receivers are called later, in this thread, never from within a call of theirs,
    /// and may destroy the worker. The observer may be empty.
    QueueWorker(Settings settings, QueueQuery query, Receiver receiver, Observer observer);
    /// Messages whose results the cluster does not have go to other workers when their leases expire.
    ~QueueWorker() override;

    /// Reports the result of a message; a second result is ignored. `told` may be empty. If the receiver
    /// throws before this call, the result is Retry. A job that is told to stop keeps its key and its place
    /// in a limit of concurrency until this call.
    void settle(const QString& lease, QueueResult result, Told told = {});
    /// Sets the job's progress: one JSON value of up to 4 KiB. Any other value is logged and ignored.
    void reportProgress(const QString& lease, const QByteArray& json);
    /// Takes no more messages, and returns those that the program has not seen. The observer gets Stopped
    /// when all others are settled. In an outage the last results are given up as Lost after a few seconds.
    void stop();
    /// As stop(), but after the timeout the observer gets LeaseLost for each message that the program holds.
    /// A message that is not done within another second goes back to the queue.
    void stop(Milliseconds timeout);
    /// Replaces QueueQuery::atOnce for the takes that begin from now on. With 0 none begins.
    void setAtOnce(int atOnce);
    /// The number of messages that the program has received and not yet settled.
    int held() const { return held_; }

private:
    /// The lease of a message, kept until the cluster has the result.
    struct Lease
    {
        QString msgId;
        qint64 since = 0;     ///< ms of clock_: the lease is known to last for `length` from this time
        qint64 length = 0;    ///< ms
        qint64 granted = 0;   ///< ms: its first length
        bool settled = false; ///< the program is done with it
        bool lost = false;
        qint64 asked = 0;      ///< ms of clock_: when the cluster was last asked about it
        QByteArray progress{}; ///< not yet reported to the cluster
        /// Set once the work must stop: the result to report unless the job succeeds, and the deadline.
        std::optional<std::pair<QueueResult, qint64>> ending{};
        std::optional<qint64> overAt{}; ///< ms of clock_: the end of its max_time
        bool saysStopping = false;      ///< it is `lost`, but is extended for the sake of its key or a limit
        bool abandoned = false;         ///< its slot is free, although the program has not settled it
        bool isSending = false; ///< it is `settled`, and is extended while its large output is on its way

        bool isExtended() const { return settled ? isSending : !lost || saysStopping; }
    };
    struct Untold
    {
        QString lease;
        QueueResult what;
        Told told;
        QString refused{}; ///< why its follow-up messages are not sent
        QByteArray progress{};
    };
    /// A settle request, kept until it is answered.
    struct Settling
    {
        std::list<Untold> results{};
        QStringList extended{}; ///< leases; in the request they follow the results
        QStringList checked{};  ///< those of them that are only checked
        QStringList stopping{}; ///< those of them that are said to be stopping
        QByteArray body{};
        bool takes = false;
        bool isRepeated = false;
        bool isLarge = false;
        qint64 begun = 0; ///< ms of clock_
    };
    using Request = std::list<Settling>::iterator;

    // --- the jobs that the program holds (QueueWorkerLeases.cpp) ---
    /// The time of the next check or extension of a lease, in ms of clock_. An extension is due after
    /// 1/`share` of its length.
    qint64 nextQuestion(const Lease& lease, int share) const;
    /// Adds the extensions and checks that are due.
    void addQuestions(Settling& request, QByteArray& results);
    void loseLeases(const QStringList& leases, const QString& reason, bool cancelled = false);
    void endWork(const QString& lease, QueueResult unlessDone, Milliseconds grace);
    /// Calls watchDeadlines() after this time at the latest.
    void watchIn(Milliseconds time);
    void watchDeadlines();
    void extendSoon();

    void next();
    void gather();
    Call* ask(const char* route, const QByteArray& body, Milliseconds wait,
              std::function<void(const Call::Outcome&)> answered);
    void post(Settling request, const QByteArray& results);
    void tell(Request request);
    void told(Request inFlight, const Call::Outcome& outcome);
    Settling conclude(Request request);
    /// The settle in flight that is not large, if any.
    const Settling* shared() const;
    void count(Settling& request, const JobsAnswer& answer, bool happened);
    void finish(const Untold& result, QueueOutcome outcome);
    void refused(Settling request, const QString& reason);
    void take();
    void taken(const Call::Outcome& outcome);
    void handOut(const JobsAnswer& answer);
    void newTake();
    int room() const;
    void live();
    void away(const QString& reason);
    void inform(const QueueWorkerState& state);

    const Settings settings_;
    QueueQuery query_;
    const Receiver receiver_;
    const Observer observer_;
    Random random_;
    Endpoints nodes_;
    Http http_;
    QElapsedTimer clock_;
    std::map<QString, Lease> leases_;
    int held_ = 0;
    std::list<Untold> results_;        ///< not yet sent to the cluster
    std::list<Settling> settling_;     ///< the requests in flight
    std::size_t alone_ = 0;            ///< results to send one by one, because a request was refused
    QString takeId_;                   ///< reused until a take with it returns messages
    QPointer<Call> take_;
    bool taking_ = false;
    bool waits_ = false;  ///< the take is a long poll, not just a check that the cluster answers
    bool unsure_ = false; ///< messages may be leased under takeId_ that never arrived here
    bool stopping_ = false;
    bool barred_ = false; ///< the cluster refuses to hand out messages
    bool stopped_ = false;
    bool live_ = false;
    bool acceptsReports_ = false; ///< see JobsAnswer
    bool acceptsGraphs_ = false;  ///< see JobsAnswer
    bool acceptsFlows_ = false;   ///< see JobsAnswer
    QTimer turn_;      ///< starts the next request after the program's callbacks have run
    QTimer extension_; ///< fires when a lease needs attention
    QTimer deadline_;  ///< fires when a max_time or a grace period ends
    QObject calls_;    ///< parent of the calls in flight; the last member, so that they are destroyed first
};

} // namespace dsmsg::client
