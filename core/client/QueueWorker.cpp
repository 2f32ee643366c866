// SPDX-License-Identifier: MIT
#include "core/client/QueueWorker.h"

#include <algorithm>
#include <exception>
#include <utility>

#include "core/base/Assert.h"
#include "core/client/DraftBody.h"
#include "core/client/QueueWire.h"
#include "core/client/Route.h"
#include "core/client/Verdicts.h"

namespace dsmsg::client {

namespace {

constexpr int takenMax = 1000; ///< messages in one request; the nodes' limit
constexpr qsizetype resultBytesMax = 65'536;
constexpr Milliseconds timeout{8000};             ///< until a silent cluster is reported as Away
constexpr Milliseconds overtime{120000};          ///< of a round that moves the largest jobs over a slow link
constexpr Milliseconds stopTimeout{2000};         ///< `timeout` after stop(), with no result pending
constexpr Milliseconds lastTimeout{4000};         ///< after stop(), for the last results
constexpr Milliseconds pause{200};                ///< before a request is repeated
constexpr qsizetype outputPerMs = 2;              ///< messages that a busy cluster stores

/// Whether the messages of a result need a request of their own.
bool isLarge(const QueueResult& result)
{
    qsizetype bytes = 0;
    return result.send.size() > takenMax || std::ranges::any_of(result.send, [&bytes](const Draft& draft) {
               return (bytes += draft.payload.size()) > (1 << 20);
           });
}

Milliseconds pauseAfter(const HttpReply& reply)
{
    return reply.status == 429 ? std::max(pause, reply.retryAfter.value_or(pause)) : pause;
}

/// Calls the program's receiver. Returns the reason of the failure if it throws.
std::optional<QString> thrownBy(const QueueWorker::Receiver& receiver, const QueueJob& job)
{
    try {
        receiver(job);
        return std::nullopt;
    } catch (const std::exception& thrown) {
        return QStringLiteral("the handler threw an exception: ") + QString::fromUtf8(thrown.what());
    } catch (...) {
        return QStringLiteral("the handler threw an exception of an unknown type");
    }
}

} // namespace

QueueWorker::QueueWorker(Settings settings, QueueQuery query, Receiver receiver, Observer observer)
    : settings_(std::move(settings))
    , query_(withWorkerName(std::move(query)))
    , receiver_(std::move(receiver))
    , observer_(std::move(observer))
    , random_(settings_.seed)
    , nodes_(settings_.endpoints)
    , http_(settings_.proxy, settings_.access)
{
    DSMSG_ASSERT(query_.atOnce >= 1, "a worker that has no message at a time would never work");
    clock_.start();
    newTake();
    for (QTimer* timer : {&turn_, &extension_}) {
        timer->setSingleShot(true);
        connect(timer, &QTimer::timeout, this, &QueueWorker::next);
    }
    deadline_.setSingleShot(true);
    deadline_.setTimerType(Qt::PreciseTimer);
    connect(&deadline_, &QTimer::timeout, this, &QueueWorker::watchDeadlines);
    turn_.start(0);
}

QueueWorker::~QueueWorker() = default;

void QueueWorker::newTake()
{
    takeId_ = QString::number(random_.next(), 36) + QString::number(random_.next(), 36);
    unsure_ = false;
}

void QueueWorker::settle(const QString& lease, QueueResult result, Told told)
{
    const auto known = leases_.find(lease);
    // Work that a receiver started before it threw still reports its result.
    if (known == leases_.end() || known->second.settled) {
        const QString reason = QStringLiteral("the job is settled already, or this worker never had it");
        if (!told)
            return logJob(lease, "keeps its first result", reason);
        QTimer::singleShot(0, this, [told, reason] { told({QueueOutcome::State::Lost, reason}); });
        return;
    }
    Lease& held = known->second;
    held.settled = true;
    held_ -= held.abandoned ? 0 : 1;
    if (result.what != QueueResult::Do::Done && !result.result.isEmpty()) {
        logJob(held.msgId, "keeps no result", QStringLiteral("only Do::Done has one"));
        result.result.clear();
    }
    if (result.after > afterMax)
        logJob(held.msgId, "is due in 365 days", QStringLiteral("`after` cannot be longer"));
    if (!result.result.isEmpty() && !acceptsReports_) {
        logJob(held.msgId, "keeps no result", QStringLiteral("not all nodes run release 1.1"));
        result.result.clear();
    }
    if (result.answer && !acceptsReports_) {
        result.after = result.after ? result.after : result.answer->retryAfter;
        result.answer.reset();
    }
    if (!acceptsGraphs_ && std::exchange(result.wholeGroup, false))
        logJob(held.msgId, "is postponed without its group", QStringLiteral("not all nodes run release 1.2"));
    QString flaw = result.result.isEmpty() ? QString() : flawOfValue("result", result.result, resultBytesMax);
    for (const Draft& draft : std::as_const(result.send)) {
        if (const QString own = flawOfDraft(draft); !own.isEmpty())
            flaw = QStringLiteral("its output cannot be sent: ") + own;
    }
    if (!acceptsGraphs_ && std::ranges::any_of(std::as_const(result.send), namesJobs))
        flaw =
            QStringLiteral("its output has a job with `after`, which needs release 1.2; upgrade all nodes");
    if (!flaw.isEmpty())
        result = {QueueResult::Do::Retry, flaw};
    // A job that is being returned must not lose an attempt, so that overrides the program's failure.
    if (held.ending && result.what != QueueResult::Do::Done &&
        held.ending->first.what == QueueResult::Do::Return)
        result = held.ending->first;
    result.send = asOutput(std::move(result.send));
    held.isSending = isLarge(result);
    results_.push_back({lease, std::move(result), std::move(told), flaw, held.progress});
    turn_.start(0);
}

void QueueWorker::stop()
{
    stopping_ = true;
    watchIn(Milliseconds(0));
    if (taking_) {
        delete take_;
        taking_ = false;
        unsure_ = live_; // the aborted take may just have leased messages
    }
    turn_.start(0);
}

void QueueWorker::setAtOnce(int atOnce)
{
    if (std::exchange(query_.atOnce, atOnce) < atOnce)
        turn_.start(0);
}

int QueueWorker::room() const
{
    const auto large = int(std::ranges::count(settling_, true, &Settling::isLarge));
    return stopping_ || barred_ ? 0 : std::clamp(query_.atOnce - held_ - large, 0, takenMax);
}

const QueueWorker::Settling* QueueWorker::shared() const
{
    const auto found = std::ranges::find(settling_, false, &Settling::isLarge);
    return found != settling_.end() ? &*found : nullptr;
}

void QueueWorker::next()
{
    if (!shared())
        gather();
    const bool takesAlong = shared() && shared()->takes;
    if (!taking_ && !takesAlong && (room() > 0 || (stopping_ && unsure_)))
        take();
    extendSoon();
    if (stopping_ && !stopped_ && leases_.empty() && !taking_ && settling_.empty()) {
        stopped_ = true;
        inform({QueueWorkerState::Kind::Stopped, {}, {}});
    }
}

/// Builds one request of the pending results and lease extensions. With follow-up messages it is atomic.
void QueueWorker::gather()
{
    Settling request;
    QByteArray results;
    const std::size_t most = alone_ > 0 ? 1 : resultsPerRequest;
    while (!results_.empty() && request.results.size() < most &&
           results.size() + request.body.size() < bytesPerRequest) {
        const Untold& result = results_.front();
        const QByteArray verdict = resultBody(result.lease, result.what, result.progress, acceptsFlows_);
        Settling alone{.isLarge = isLarge(result.what)};
        Settling& own = alone.isLarge ? alone : request;
        // NOLINTNEXTLINE(clang-analyzer-cplusplus.Move): `alone` is a new object in each round
        own.results.splice(own.results.end(), results_, results_.begin());
        for (const Draft& draft : result.what.send)
            own.body += (own.body.isEmpty() ? "\"send\":[" : ",") +
                        draftBody(draft, SystemClock().wall(), draft.clock);
        if (alone.isLarge)
            post(std::move(alone), verdict);
        else
            results += (results.isEmpty() ? "" : ",") + verdict;
    }
    if (alone_ == 0)
        addQuestions(request, results);
    alone_ -= std::min<std::size_t>(alone_, 1);
    if (!results.isEmpty())
        post(std::move(request), results);
}

/// Completes the body, which so far has the beginning of `send`, and sends the request.
void QueueWorker::post(Settling request, const QByteArray& results)
{
    request.body.prepend('{');
    request.body += (request.body.size() > 1 ? "],\"results\":[" : "\"results\":[") + results + ']';
    request.takes = !request.isLarge && !taking_ && room() > 0;
    if (request.takes)
        request.body += ",\"take\":{" + takeMembers(query_, room(), takeId_) + '}';
    request.body += '}';
    tell(settling_.insert(settling_.end(), std::move(request)));
}

/// One round of a request: Call retries it for a while, and a failure then goes to the observer.
Call* QueueWorker::ask(const char* route, const QByteArray& body, Milliseconds wait,
                       std::function<void(const Call::Outcome&)> answered)
{
    Call::Limits limits = settings_.limits;
    limits.total =
        std::min(limits.total, stopping_ && results_.empty() && settling_.empty() ? stopTimeout : timeout) +
        wait;
    limits.attempt += wait;
    limits.overtime = overtime;
    auto* call = new Call(http_, nodes_, Route::named(QLatin1String(route)).request(query_.queue, {}, body),
                          limits, random_.next());
    call->setParent(&calls_);
    // stop() also shortens the round that is in flight.
    const auto judge = [this, begun = clock_.elapsed()](const HttpReply& reply) {
        const bool isOver = stopping_ && held_ == 0 && clock_.elapsed() - begun >= lastTimeout.count();
        return isOver ? Call::Verdict::Finish : judgeRead(reply);
    };
    const auto done = [answered = std::move(answered)](Call::Outcome outcome) {
        outcome.settled = judgeRead(outcome.last) == Call::Verdict::Finish;
        answered(outcome);
    };
    call->start(judge, done, settings_.observer);
    return call;
}

void QueueWorker::tell(Request request)
{
    request->begun = clock_.elapsed();
    const qsizetype messages = request->isLarge ? request->results.front().what.send.size() : 0;
    ask("settleJobs", request->body, Milliseconds(messages / outputPerMs),
        [this, request](const Call::Outcome& outcome) { told(request, outcome); });
}

QueueWorker::Settling QueueWorker::conclude(Request request)
{
    Settling concluded = std::move(*request);
    settling_.erase(request);
    if (concluded.isLarge)
        leases_.at(concluded.results.front().lease).isSending = false;
    turn_.start(0);
    return concluded;
}

void QueueWorker::told(Request inFlight, const Call::Outcome& outcome)
{
    const HttpReply& reply = outcome.last;
    // 409 with results: some leases are lost. The request had follow-up messages, so none of it took effect.
    const bool isRead = outcome.settled && (isAnswer(reply.status) || reply.status == 409);
    const auto answer = isRead ? readJobsAnswer(reply.body) : Result<JobsAnswer>(failureOf(reply));
    const std::size_t asked = inFlight->results.size() + std::size_t(inFlight->extended.size());
    const bool isWhole = answer && answer->results.size() == asked;
    if (outcome.settled && reply.status >= 400 && !isWhole)
        return refused(conclude(inFlight), inWords(reply));
    if (!isWhole) {
        const QPointer<QueueWorker> alive(this);
        const QString reason = answer ? inWords(reply) : QString::fromStdString(answer.error().text);
        away(reason);
        if (!alive)
            return;
        const bool waited = std::exchange(inFlight->isRepeated, true) || outcome.elapsed >= lastTimeout;
        if (!stopping_ || held_ > 0 || !waited || reply.status == 429)
            return QTimer::singleShot(pauseAfter(reply), this, [this, inFlight] { tell(inFlight); });
        // A stopped worker does not wait for the end of an outage.
        std::list<Untold> untold = conclude(inFlight).results;
        untold.splice(untold.end(), results_);
        unsure_ = false;
        const QString why = QStringLiteral("the worker has stopped, and no node answers: ") + reason;
        for (auto result = untold.cbegin(); result != untold.cend() && alive; ++result)
            finish(*result, {QueueOutcome::State::Lost, why});
        return;
    }
    Settling request = conclude(inFlight);
    // The answer to a repeated settle has the stored results, but not the messages that it took.
    const bool isRepeated = request.isRepeated || outcome.attempts > 1;
    unsure_ = unsure_ || (request.takes && isRepeated && answer->taken.empty());
    const QPointer<QueueWorker> alive(this);
    live();
    if (alive)
        count(request, *answer, reply.status != 409);
    if (alive)
        handOut(*answer);
}

/// Applies the answer to a settle request. `happened` is false if the request took no effect: then only the
/// lost leases are finished, and the other results are sent again.
void QueueWorker::count(Settling& request, const JobsAnswer& answer, bool happened)
{
    const QPointer<QueueWorker> alive(this);
    const std::size_t told = request.results.size();
    QStringList lost;
    QStringList cancelled;
    for (std::size_t i = told; i < answer.results.size(); ++i) {
        const JobsAnswer::Counted& counted = answer.results[i];
        const auto known = leases_.find(counted.lease);
        if (known == leases_.end())
            continue;
        if (counted.lost) {
            known->second.isSending = false;
            if (request.stopping.contains(counted.lease)) {
                known->second.saysStopping = false;
                watchIn(Milliseconds(0));
            }
            (counted.isCancelled ? cancelled : lost).append(counted.lease);
        } else if (happened && !request.checked.contains(counted.lease) &&
                   known->second.saysStopping == request.stopping.contains(counted.lease)) {
            known->second.since = request.begun;
            known->second.length = counted.expiresIn.count();
        }
    }
    std::list<Untold> again;
    for (std::size_t i = 0; i < told && alive; ++i) {
        if (!happened && !answer.results[i].lost) {
            again.splice(again.end(), request.results, request.results.begin());
            continue;
        }
        QueueOutcome outcome = answer.results[i].outcome;
        for (const Draft& draft : std::as_const(request.results.front().what.send)) {
            if (answer.takenIds.contains(draft.msgId))
                outcome.notStored.append(draft.msgId);
        }
        finish(request.results.front(), std::move(outcome));
        request.results.pop_front();
    }
    if (!alive)
        return;
    results_.splice(results_.begin(), again);
    loseLeases(lost, QStringLiteral("the lease ended"));
    if (alive)
        loseLeases(cancelled, QStringLiteral("the job is cancelled"), true);
}

void QueueWorker::finish(const Untold& result, QueueOutcome outcome)
{
    const auto lease = leases_.extract(result.lease);
    if (outcome.reason.isEmpty())
        outcome.reason = result.refused;
    for (const QString& id : std::as_const(outcome.notStored))
        logJob(lease.mapped().msgId, "has a follow-up message that is not stored, because its id is taken",
               id);
    if (result.told)
        result.told(outcome);
    else if (outcome.state == QueueOutcome::State::Lost)
        logJob(lease.mapped().msgId, "has lost its result", outcome.reason);
}

/// The node refused a part of the request. Sending the results one by one shows which. That attempt fails.
void QueueWorker::refused(Settling request, const QString& reason)
{
    if (request.results.empty()) {
        for (const QString& name : std::as_const(request.extended)) {
            if (const auto lease = leases_.find(name); lease != leases_.end())
                lease->second.saysStopping = lease->second.isSending = false;
        }
        watchIn(Milliseconds(0));
        return loseLeases(request.extended, reason);
    }
    if (request.results.size() > 1 || !request.extended.isEmpty()) {
        alone_ = request.results.size();
        results_.splice(results_.begin(), request.results);
        return;
    }
    Untold& result = request.results.front();
    result.progress.clear();
    if (result.what.send.isEmpty() && result.what.result.isEmpty())
        return finish(result, {QueueOutcome::State::Lost, reason});
    result.refused = QStringLiteral("its output was refused: ") + reason;
    result.what = {QueueResult::Do::Retry, result.refused, {}, {}};
    results_.splice(results_.begin(), request.results);
}

void QueueWorker::take()
{
    taking_ = true;
    waits_ = live_ && !stopping_;
    const Milliseconds wait = waits_ ? query_.wait : Milliseconds(0);
    const QByteArray body = '{' + takeMembers(query_, std::max(room(), 1), takeId_) +
                            ",\"wait\":" + QByteArray::number(double(wait.count()) / 1000) + '}';
    take_ = ask("takeJobs", body, wait, [this](const Call::Outcome& outcome) { taken(outcome); });
}

void QueueWorker::taken(const Call::Outcome& outcome)
{
    const HttpReply& reply = outcome.last;
    const bool isRead = outcome.settled && isAnswer(reply.status);
    const auto answer = isRead ? readJobsAnswer(reply.body) : Result<JobsAnswer>(failureOf(reply));
    const QPointer<QueueWorker> alive(this);
    taking_ = false;
    if (!answer) {
        const QString reason = QString::fromStdString(answer.error().text);
        barred_ = answer.error().kind == Error::Kind::Invalid;
        unsure_ = unsure_ && !stopping_ && !barred_; // else unknown leases are left to expire
        turn_.start(pauseAfter(reply));
        return barred_ ? inform({QueueWorkerState::Kind::Refused, reason, {}}) : away(reason);
    }
    unsure_ = false;
    turn_.start(0);
    live();
    if (alive && answer->taken.empty() && leases_.empty() && waits_)
        return inform({QueueWorkerState::Kind::Idle, {}, {}});
    if (alive)
        handOut(*answer);
}

void QueueWorker::handOut(const JobsAnswer& answer)
{
    if (answer.taken.empty())
        return;
    newTake();
    acceptsReports_ = answer.acceptsReports;
    acceptsGraphs_ = answer.acceptsGraphs;
    acceptsFlows_ = answer.acceptsFlows;
    const QPointer<QueueWorker> alive(this);
    std::vector<const QueueJob*> fresh;
    for (const JobsAnswer::Taken& taken : answer.taken) {
        const auto [entry, isNew] = leases_.try_emplace(taken.job.lease);
        if (!isNew)
            continue;
        entry->second = {taken.job.message.uniqueId(), clock_.elapsed(), taken.expiresIn.count(),
                         taken.expiresIn.count()};
        if (taken.timeLeft) {
            entry->second.overAt = clock_.elapsed() + taken.timeLeft->count();
            watchIn(*taken.timeLeft);
        }
        entry->second.asked = clock_.elapsed();
        ++held_;
        fresh.push_back(&taken.job);
    }
    for (const QueueJob* one : fresh) {
        const QueueJob& job = *one;
        if (stopping_) {
            settle(job.lease, {QueueResult::Do::Return, {}, {}, {}});
            continue;
        }
        const std::optional<QString> thrown = thrownBy(receiver_, job);
        if (thrown)
            logJob(job.message.uniqueId(), "has failed", *thrown);
        if (!alive)
            return;
        if (const auto lease = leases_.find(job.lease);
            thrown && lease != leases_.end() && !lease->second.settled)
            settle(job.lease, {QueueResult::Do::Retry, *thrown, {}, {}});
    }
}

void QueueWorker::live()
{
    if (!std::exchange(live_, true))
        inform({QueueWorkerState::Kind::Live, {}, {}});
}

void QueueWorker::away(const QString& reason)
{
    live_ = false;
    inform({QueueWorkerState::Kind::Away, reason, {}});
}

void QueueWorker::inform(const QueueWorkerState& state)
{
    if (observer_)
        observer_(state);
}

} // namespace dsmsg::client

#include "moc_QueueWorker.cpp"
