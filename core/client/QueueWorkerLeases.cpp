// SPDX-License-Identifier: MIT
//
// Looks after the jobs that a QueueWorker has handed out: extends their leases, reports their progress, and
// ends those that are cancelled or overdue. Until the program settles such a job, the cluster is told that it
// is stopping, so that it keeps a key or a place in a limit of concurrency.
#include <algorithm>
#include <utility>

#include "core/client/QueueWire.h"
#include "core/client/QueueWorker.h"

namespace dsmsg::client {

namespace {

constexpr qint64 checkMs = 1000;   ///< between two checks for cancellation
constexpr qint64 progressMs = 100; ///< between two reports of a job's progress
constexpr qsizetype progressBytesMax = 4096;
constexpr Milliseconds stopGrace{10'000};   ///< after a job is cancelled or over its max_time
constexpr Milliseconds deadlineGrace{1000}; ///< after the timeout of stop()
constexpr qint64 overSlackMs = 1000;        ///< the cluster may see the end of a max_time so much earlier

} // namespace

void QueueWorker::reportProgress(const QString& lease, const QByteArray& json)
{
    const auto known = leases_.find(lease);
    if (known == leases_.end() || !acceptsReports_)
        return;
    if (const QString flaw = flawOfValue("progress", json, progressBytesMax); !flaw.isEmpty())
        return logJob(known->second.msgId, "keeps its earlier progress", flaw);
    known->second.progress = json;
    extendSoon();
}

void QueueWorker::stop(Milliseconds timeout)
{
    stop();
    QTimer::singleShot(timeout, Qt::PreciseTimer, this, [this] {
        QStringList held;
        for (const auto& [name, lease] : leases_) {
            endWork(name, {QueueResult::Do::Return}, deadlineGrace);
            held.append(name);
        }
        loseLeases(held, QStringLiteral("the worker stops"), true);
    });
}

qint64 QueueWorker::nextQuestion(const Lease& lease, int share) const
{
    const qint64 extension = lease.since + lease.length / share;
    if (!acceptsReports_ || lease.lost)
        return extension;
    return std::min(extension, lease.asked + (lease.progress.isEmpty() ? checkMs : progressMs));
}

void QueueWorker::addQuestions(Settling& request, QByteArray& results)
{
    const qint64 now = clock_.elapsed();
    // When one check is due, all jobs are checked, so that they share one request.
    const bool checks =
        acceptsReports_ && std::ranges::any_of(leases_, [&](const auto& named) {
            return named.second.isExtended() && !named.second.lost && now >= named.second.asked + checkMs;
        });
    // One request may have no room for all, so those that were asked about longest ago come first.
    std::multimap<qint64, QString> due;
    for (const auto& [name, lease] : leases_) {
        if (lease.isExtended() && ((checks && !lease.lost) || now >= nextQuestion(lease, 3)))
            due.emplace(lease.asked, name);
    }
    for (const auto& [asked, name] : due) {
        if (request.results.size() + std::size_t(request.extended.size()) >= resultsPerRequest ||
            results.size() >= bytesPerRequest)
            return;
        Lease& lease = leases_.at(name);
        const bool extends = !lease.progress.isEmpty() || now - lease.since >= lease.length / 3;
        results += results.isEmpty() ? "" : ",";
        const auto stoppingFor = lease.saysStopping
                                     ? std::optional(query_.lease.value_or(Milliseconds(lease.granted)))
                                     : std::nullopt;
        results +=
            extends ? extensionBody(name, std::exchange(lease.progress, {}), stoppingFor) : checkBody(name);
        if (stoppingFor)
            request.stopping.append(name);
        request.extended.append(name);
        if (!extends)
            request.checked.append(name);
        lease.asked = now;
    }
}

/// Extends at half of the lease, which leaves time for the election of a new leader.
void QueueWorker::extendSoon()
{
    std::optional<qint64> first;
    for (const auto& [name, lease] : leases_) {
        const qint64 due = nextQuestion(lease, 2);
        if (lease.isExtended())
            first = std::min(first.value_or(due), due);
    }
    if (first && !shared())
        extension_.start(Milliseconds(std::max<qint64>(*first - clock_.elapsed(), 10)));
}

/// Reports lost leases. The program may go on with a job: its result counts unless another worker took it.
void QueueWorker::loseLeases(const QStringList& leases, const QString& reason, bool cancelled)
{
    const QPointer<QueueWorker> alive(this);
    for (const QString& name : leases) {
        const auto lease = leases_.find(name);
        if (lease == leases_.end() || lease->second.settled || std::exchange(lease->second.lost, true))
            continue;
        const bool overTime =
            !cancelled && lease->second.overAt && *lease->second.overAt < clock_.elapsed() + overSlackMs;
        const QString why =
            overTime ? QStringLiteral("the attempt has lasted as long as the queue allows") : reason;
        if (overTime || cancelled)
            endWork(name, {QueueResult::Do::Retry, why}, stopGrace);
        if (!observer_)
            logJob(lease->second.msgId, "has lost its lease", why);
        inform({QueueWorkerState::Kind::LeaseLost, why, name, overTime, cancelled});
        if (!alive)
            return;
    }
}

void QueueWorker::endWork(const QString& lease, QueueResult unlessDone, Milliseconds grace)
{
    Lease& held = leases_.at(lease);
    const qint64 end = clock_.elapsed() + grace.count();
    if (!held.ending) {
        held.saysStopping = acceptsFlows_ && unlessDone.what != QueueResult::Do::Return;
        held.ending.emplace(std::move(unlessDone), end);
        held.length = 0; // the cluster is told at once
        turn_.start(0);
    }
    held.ending->second = std::min(held.ending->second, end);
    watchIn(grace);
}

void QueueWorker::watchIn(Milliseconds time)
{
    time = std::clamp<Milliseconds>(time, Milliseconds(0), std::chrono::hours(1));
    if (!deadline_.isActive() || time < deadline_.remainingTimeAsDuration())
        deadline_.start(time);
}

/// Stops the jobs that have reached their max_time, and frees the slots of those that have outlasted their
/// grace period.
void QueueWorker::watchDeadlines()
{
    QStringList over;
    for (auto& [name, lease] : leases_) {
        const std::optional<qint64> due = lease.ending ? lease.ending->second : lease.overAt;
        if (lease.settled || !due)
            continue;
        if (const qint64 left = *due - clock_.elapsed(); left > 0) {
            watchIn(Milliseconds(left));
            continue;
        }
        if (!lease.ending) {
            lease.lost = false; // the program learns of this, even after it has learned of a lost lease
            over.append(name);
            continue;
        }
        if (!std::exchange(lease.abandoned, true)) {
            logJob(lease.msgId, "is abandoned", QStringLiteral("its handler does not stop"));
            --held_;
            turn_.start(0);
        }
        if (!lease.saysStopping || stopping_)
            settle(name, lease.ending->first, [](const QueueOutcome&) {});
    }
    loseLeases(over, {});
}

} // namespace dsmsg::client
