// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/Report.h"

#include <numeric>

#include <QJsonDocument>
#include <QJsonObject>
#include <QLoggingCategory>

namespace dsmsg::bridge {

Q_DECLARE_LOGGING_CATEGORY(lcBridge)

namespace {

constexpr Milliseconds interval{5'000};
/// An unchanged report is repeated this often. After three missed ones, nodes consider the bridge dead
/// (messaging::Bridge::works).
constexpr Milliseconds unchangedInterval{30'000};
constexpr Milliseconds confirmationLasts{12'000}; ///< the duration of two long polls
constexpr std::chrono::minutes untilUpgraded{5};
constexpr qsizetype troubleMax = 330; ///< characters; within the cluster's limit in any alphabet

} // namespace

Report::Report(const BridgeSettings& settings, client::Client& client)
    : settings_(settings)
    , client_(client)
{
    sinceTold_.start();
    sinceTaken_.start();
    connect(&timer_, &QTimer::timeout, this, &Report::endInterval);
    timer_.start(interval);
}

void Report::moved(qsizetype messages)
{
    moved_ += quint64(messages);
    recent_.back() += quint64(messages);
}

void Report::endInterval()
{
    constexpr std::size_t intervalsPerMinute = std::chrono::minutes(1) / interval;
    perMinute_ = std::reduce(recent_.begin(), recent_.end()) * intervalsPerMinute / recent_.size();
    if (recent_.size() == intervalsPerMinute)
        recent_.pop_front();
    recent_.push_back(0);
    tell();
}

void Report::confirm(quint64 seq)
{
    count_ = seq;
    confirmation_.setRemainingTime(confirmationLasts);
}

void Report::lose(quint64 messages, const QString& why, std::function<void()> then)
{
    lost_ += messages;
    loss_ = why.left(troubleMax);
    if (then)
        afterLoss_ = std::move(then);
    if (state_ == State::Finished)
        return;
    state_ = State::Telling;
    told_.clear();
    tell();
}

void Report::failed(const std::string& why)
{
    countFailure();
    isStuck(QString::fromStdString(why));
}

void Report::isStuck(const QString& why)
{
    become(why.left(troubleMax));
}

void Report::works()
{
    become({});
}

/// A change between working and failing is reported at once.
void Report::become(const QString& trouble)
{
    if (state_ == State::Finished)
        return;
    if (state_ == State::Silent || trouble.isEmpty() != trouble_.isEmpty())
        QTimer::singleShot(0, this, &Report::tell);
    state_ = State::Telling;
    trouble_ = trouble;
}

void Report::rest()
{
    if (state_ == State::Finished)
        return;
    if (moved_ > 0)
        tell();
    state_ = State::Silent;
}

void Report::finish()
{
    if (std::exchange(state_, State::Finished) == State::Silent) {
        timer_.stop();
        Q_EMIT finished();
        return;
    }
    trouble_ = settings_.isShared ? QString() : QStringLiteral("dsmsg-bridge was stopped");
    told_.clear();
    tell();
}

void Report::tell()
{
    isDue_ = isInFlight_;
    const QByteArray text = json();
    const bool isKnown =
        text == told_ && moved_ == 0 && Milliseconds(sinceTold_.elapsed()) < unchangedInterval;
    if (state_ == State::Silent || isInFlight_ || isKnown)
        return;
    told_ = text;
    moved_ = failures_ = 0;
    sinceTold_.start();
    isInFlight_ = true;
    const QString path =
        QLatin1String("/bridges/") + QString::fromLatin1(QUrl::toPercentEncoding(settings_.name));
    client_.request({client::HttpRequest::Method::Put, path, {}, text}, client::Client::To::Leader,
                    [this, isLast = state_ == State::Finished, lost = lostToTell(),
                     then = std::exchange(afterLoss_, {})](const Result<QByteArray>& answer) {
                        isInFlight_ = false;
                        lost_ -= answer ? lost : 0;
                        if (lost > 0)
                            told_.clear(); // the next report must be sent even if it is identical
                        wasTaken_ = wasTaken_ || answer.ok();
                        answer ? sinceTaken_.start() : notTaken(answer.error());
                        if (isLast)
                            Q_EMIT finished();
                        else if (isDue_)
                            tell();
                        if (then)
                            then();
                    });
}

void Report::notTaken(const Error& why)
{
    told_.clear();
    // Until all nodes are upgraded, the cluster keeps all that the token may read.
    if (selects() && (why.code == Code::NeedsUpgrade || why.code == Code::Invalid)) {
        withoutSelection_.setRemainingTime(untilUpgraded);
        isDue_ = true;
        return;
    }
    if (why.text.contains("set_aside")) // the error texts of releases up to 1.0
        return withoutSetAside_.setRemainingTime(untilUpgraded);
    if (lostToTell() > 0 && (why.code == Code::NeedsUpgrade || why.code == Code::Invalid))
        return withoutLoss_.setRemainingTime(unchangedInterval);
    const bool mayPass = why.kind == Error::Kind::Busy && !sinceTaken_.hasExpired(unchangedInterval.count());
    if (mayPass || !refusals_.met(why.text, SystemClock().now()))
        return;
    const char* effect = !settings_.needed ? ""
                         : wasTaken_       ? ", so retention follows its last accepted report"
                                           : ", so retention may remove messages that it has not read";
    qCWarning(lcBridge, "%s: the cluster refuses the bridge's report%s: %s", qPrintable(settings_.name),
              effect, why.text.c_str());
}

bool Report::selects() const
{
    return settings_.needed && withoutSelection_.hasExpired() &&
           (!settings_.recipient.isEmpty() || settings_.filter || !settings_.sender.isEmpty());
}

QByteArray Report::json() const
{
    QJsonObject report{
        {QStringLiteral("engine"), settings_.engine},
        {QStringLiteral("direction"), settings_.outgoing ? QStringLiteral("out") : QStringLiteral("in")},
        {QStringLiteral("needed"), settings_.needed},
        {QStringLiteral("per_minute"), qint64(perMinute_)},
        {QStringLiteral("moved"), qint64(moved_)},
        {QStringLiteral("failures"), qint64(failures_)},
        {QStringLiteral("trouble"), trouble_}};
    if (settings_.outgoing && !settings_.worksOnQueue) // for 0, nodes keep the seq that they have
        report.insert(QStringLiteral("seq"), confirmation_.hasExpired() ? 0 : qint64(count_));
    else
        report.insert(QStringLiteral("waiting"), qint64(count_));
    if (setAside_ > 0 && withoutSetAside_.hasExpired())
        report.insert(QStringLiteral("set_aside"), qint64(setAside_));
    if (selects()) {
        report.insert(QStringLiteral("recipient"), settings_.recipient);
        report.insert(QStringLiteral("sender"), settings_.sender);
        if (settings_.filter)
            report.insert(QStringLiteral("filter"), QString::fromStdString(settings_.filter->text()));
    }
    if (lostToTell() > 0) {
        report.insert(QStringLiteral("lost"), qint64(lost_));
        report.insert(QStringLiteral("loss"), loss_);
    }
    return QJsonDocument(report).toJson(QJsonDocument::Compact);
}

} // namespace dsmsg::bridge

#include "moc_Report.cpp"
