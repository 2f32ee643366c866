// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/webhook/Courier.h"

#include <QDateTime>
#include <QNetworkReply>
#include <QTimer>

namespace dsmsg::bridge {

namespace {

using client::QueueResult;

/// A QNetworkAccessManager opens this many connections to a host. A further request would wait in a queue.
constexpr int connectionsOfLane = 6;
constexpr qint64 answerBytesMax = qint64{64} * 1024;
constexpr qint64 answerBytesQuoted = 200;
constexpr std::chrono::seconds retryAfterMax = std::chrono::hours(24);

/// Retry-After is a number of seconds or a date (RFC 9110, section 10.2.3). None: the queue's backoff counts.
std::optional<Milliseconds> requestedPause(const QNetworkReply& reply)
{
    const auto dateIn = [&reply](const char* header) {
        return QDateTime::fromString(QString::fromLatin1(reply.rawHeader(header))
                                         .replace(QLatin1String("GMT"), QLatin1String("+0000")),
                                     Qt::RFC2822Date);
    };
    bool isNumber = false;
    double seconds = reply.rawHeader("Retry-After").toDouble(&isNumber);
    if (const QDateTime date = dateIn("Retry-After"); !isNumber && date.isValid()) {
        const QDateTime there = dateIn("Date"); // the receiver's clock may differ from this one
        seconds = double((there.isValid() ? there : QDateTime::currentDateTimeUtc()).secsTo(date));
    }
    if (!(seconds > 0))
        return std::nullopt;
    return Milliseconds(qint64(std::min(seconds, double(retryAfterMax.count())) * 1000));
}

QString whyNoAnswer(const QNetworkReply& reply, const WebhookOptions& options)
{
    if (reply.error() == QNetworkReply::OperationCanceledError)
        return QStringLiteral("no answer from %1 within %2 s; mend the receiver, or raise timeout")
            .arg(options.url.host())
            .arg(options.timeout.count() / 1000);
    return QStringLiteral("no answer from %1: %2")
        .arg(options.url.host(), reply.errorString().replace(reply.url().toString(), options.url.host()));
}

void conclude(QNetworkReply& reply, const QByteArray& said, const WebhookOptions& options,
              const Courier::Then& then)
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    if (status / 100 == 2)
        return then({}, false);
    if (status < 200)
        return then({QueueResult::Do::Retry, whyNoAnswer(reply, options)}, false);
    QString reason = QStringLiteral("%1 answered %2").arg(options.url.host()).arg(status);
    if (status / 100 == 3)
        reason += QLatin1String(", and no redirect is followed; set url to the new address");
    else if (const QString words = QString::fromUtf8(said).simplified(); !words.isEmpty())
        reason += QLatin1String(": ") + words;
    if (status == 410) // Gone
        return then({QueueResult::Do::Dead, reason}, false);
    const auto pause = requestedPause(reply);
    then({QueueResult::Do::Retry, reason, pause}, pause && (status == 429 || status == 503));
}

} // namespace

Courier::Lane& Courier::freeLane()
{
    const auto free =
        std::ranges::find_if(lanes_, [](const Lane& lane) { return lane.busy < connectionsOfLane; });
    if (free != lanes_.end())
        return *free;
    Lane& lane = lanes_.emplace_back();
    lane.manager.setProxy(options_.proxy);
    return lane;
}

QNetworkReply* Courier::post(const WebhookRequest& request, Then then)
{
    Lane& lane = freeLane();
    ++lane.busy;
    QNetworkReply* reply = lane.manager.post(request.head, request.body);
    QTimer::singleShot(options_.timeout, reply, &QNetworkReply::abort);
    // The status decides, so a long body is cut off.
    const auto said = std::make_shared<QByteArray>();
    QObject::connect(reply, &QNetworkReply::readyRead, reply, [reply, said, bytes = qint64{0}]() mutable {
        const QByteArray piece = reply->readAll();
        said->append(piece.left(answerBytesQuoted - said->size()));
        bytes += piece.size();
        if (bytes > answerBytesMax)
            reply->abort();
    });
    QObject::connect(
        reply, &QNetworkReply::finished, reply,
        [this, &lane, reply, said, then = std::move(then)] {
            QObject::disconnect(reply, &QNetworkReply::finished, reply, nullptr);
            --lane.busy;
            reply->deleteLater();
            conclude(*reply, *said, options_, then);
        },
        Qt::DirectConnection);
    return reply;
}

} // namespace dsmsg::bridge
