// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/webhook/WebhookBridge.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLoggingCategory>

#include "app/program/Printable.h"
#include "core/client/QueueAdmin.h"

namespace dsmsg::bridge {

Q_DECLARE_LOGGING_CATEGORY(lcBridge)

namespace {

constexpr Milliseconds betweenReports{1000};
/// Timeouts at a stop: first for the answers of the receiver, then for those of the cluster.
constexpr Milliseconds lastDeliveriesMax{1000};
constexpr Milliseconds lastResultsMax{700};

void runUntil(Milliseconds timeout, const std::function<bool()>& isDone)
{
    QTimer end;
    end.setSingleShot(true);
    end.start(timeout);
    while (end.isActive() && !isDone())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
}

} // namespace

WebhookBridge::WebhookBridge(const ClusterSettings& cluster, const BridgeSettings& settings,
                             WebhookOptions options)
    : Bridge(cluster, settings)
    , options_(std::move(options))
{
    pause_.setSingleShot(true);
    pause_.setTimerType(Qt::PreciseTimer);
    connect(&pause_, &QTimer::timeout, this, &WebhookBridge::deliverHeld);
}

/// Runs every second. While the file of the secrets is unusable, those that were read last stay.
Result<void> WebhookBridge::begin()
{
    auto keys = readSigningKeys(options_.secretFile);
    if (!keys)
        return keys.error();
    keys_ = std::move(*keys);
    if (!barred_.isEmpty() && posted_.empty()) {
        held_.clear();
        worker_.reset();
        return Error{Error::Kind::Refused, "the queue: " + std::exchange(barred_, {}).toStdString()};
    }
    if (worker_) {
        tellHowItGoes();
    } else {
        client::QueueQuery query;
        query.queue = options_.queue;
        query.atOnce = options_.atOnce;
        const auto hold = [this](const client::QueueJob& job) {
            held_.push_back(job);
            deliverHeld();
        };
        worker_ =
            client_.work(query, hold, [this](const client::QueueWorkerState& state) { observe(state); });
    }
    if (isTimeToLook())
        countWaiting();
    workIn(betweenReports);
    return {};
}

void WebhookBridge::observe(const client::QueueWorkerState& state)
{
    using Kind = client::QueueWorkerState::Kind;
    if (state.kind == Kind::Refused)
        barred_ = state.reason;
    hasStopped_ = hasStopped_ || state.kind == Kind::Stopped;
    if (state.kind != Kind::LeaseLost)
        return;
    // Another worker may have the job, and a late request would overtake later jobs of its key.
    if (std::erase_if(held_, [&](const client::QueueJob& job) { return job.lease == state.lease; }) > 0)
        worker_->settle(state.lease, {client::QueueResult::Do::Return});
    if (const auto posted = posted_.find(state.lease); posted != posted_.end())
        posted->second->abort();
}

void WebhookBridge::deliverHeld()
{
    for (; !held_.empty() && !pause_.isActive(); held_.pop_front()) {
        const client::QueueJob& job = held_.front();
        posted_[job.lease] =
            courier_.post(webhookRequestOf(job.message, options_, keys_, QDateTime::currentSecsSinceEpoch()),
                          [this, lease = job.lease](client::QueueResult result, bool busy) {
                              delivered(lease, std::move(result), busy);
                          });
    }
}

void WebhookBridge::delivered(const QString& lease, client::QueueResult result, bool busy)
{
    posted_.erase(lease);
    if (busy && result.after && *result.after > pause_.remainingTimeAsDuration())
        pause_.start(*result.after);
    failure_ = result.reason;
    if (result.what == client::QueueResult::Do::Done) {
        hasMoved_ = true;
        report_.moved(1);
    } else if (isFinishing_) {
        result = {client::QueueResult::Do::Return, {}, result.after};
    } else {
        report_.countFailure();
        // Compares only the text before the colon: the receiver's own text may differ each time.
        if (failures_.met(failure_.section(u':', 0, 0).toStdString(), SystemClock().now()))
            qCWarning(lcBridge, "%s: a delivery failed: %s", name().c_str(),
                      qUtf8Printable(app::printable(failure_)));
    }
    worker_->settle(lease, std::move(result));
}

/// One failure among successes concerns only its job, and is not reported as an error of the bridge.
void WebhookBridge::tellHowItGoes()
{
    if (std::exchange(hasMoved_, false) || failure_.isEmpty())
        moved();
    else
        report_.isStuck(pause_.isActive() ? QStringLiteral("%1; nothing is sent for %2 s, as it has asked")
                                                .arg(failure_)
                                                .arg(pause_.interval() / 1000)
                                          : failure_);
}

void WebhookBridge::countWaiting()
{
    client::QueueAdmin(client_, options_.queue).status([this](const Result<client::QueueStatus>& status) {
        if (!status)
            return;
        const quint64 waiting = status->ready + status->leased + status->delayed + status->blocked;
        report_.stands(waiting);
        if (waiting + status->dead == 0)
            failure_.clear();
    });
}

void WebhookBridge::finishWork()
{
    if (!worker_)
        return;
    worker_->stop();
    for (const client::QueueJob& job : std::exchange(held_, {}))
        worker_->settle(job.lease, {client::QueueResult::Do::Return});
    runUntil(lastDeliveriesMax, [this] { return posted_.empty(); });
    isFinishing_ = true;
    for (const auto& [lease, reply] : std::map(posted_))
        reply->abort();
    runUntil(lastResultsMax, [this] { return hasStopped_; });
}

} // namespace dsmsg::bridge
