// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/webhook/Reply.h"

#include <curl/curl.h>

#include <algorithm>

namespace dsmsg::bridge {

namespace {

constexpr qsizetype charactersQuoted = 200;
constexpr std::chrono::seconds retryAfterMax = std::chrono::hours(24);
constexpr Milliseconds pauseUnderLoad{1000};

/// Retry-After is a number of seconds or a date (RFC 9110, section 10.2.3).
std::optional<Milliseconds> requestedWait(const Reply& reply, UnixTime now)
{
    bool isNumber = false;
    double seconds = reply.retryAfter.toDouble(&isNumber);
    if (const time_t date = curl_getdate(reply.retryAfter.constData(), nullptr); !isNumber && date > 0) {
        const time_t there = curl_getdate(reply.date.constData(), nullptr); // the receiver's clock may differ
        seconds = double(date) - (there > 0 ? double(there) : toSeconds(now));
    }
    if (!(seconds > 0))
        return std::nullopt;
    return Milliseconds(qint64(std::min(seconds, double(retryAfterMax.count())) * 1000));
}

bool showsLoad(const Reply& reply)
{
    return reply.status == 429 || (reply.status >= 502 && reply.status <= 504) ||
           reply.failure == Reply::Failure::NoConnection || reply.failure == Reply::Failure::Proxy;
}

/// The body as a text of at most replyBytesKept bytes. Decoding turns an invalid byte into three.
QString startOf(const QByteArray& body)
{
    const QByteArray text = QString::fromUtf8(body).toUtf8();
    qsizetype end = std::min(text.size(), replyBytesKept);
    while (end < text.size() && (text[end] & 0xC0) == 0x80)
        --end;
    return QString::fromUtf8(text.first(end));
}

QString reasonOf(const Reply& reply, const QString& host)
{
    if (reply.status == 0)
        return QStringLiteral("no answer from %1%2 %3")
            .arg(host, QLatin1String(reply.failure == Reply::Failure::Timeout ? "" : ":"), reply.why);
    QString reason = QStringLiteral("%1 answered %2").arg(host, QString::number(reply.status));
    if (reply.status / 100 == 3)
        reason += QLatin1String(", and no redirect is followed; set url to the new address");
    else if (const QString words = QString::fromUtf8(reply.body).simplified(); !words.isEmpty())
        reason += QLatin1String(": ") + words.left(charactersQuoted);
    return reason;
}

} // namespace

client::QueueResult resultOf(const Reply& reply, const QString& host, UnixTime now)
{
    using Do = client::QueueResult::Do;
    client::ReceiverAnswer answer{reply.status, reply.duration, startOf(reply.body)};
    if (reply.status / 100 == 2)
        return {.answer = answer};
    if (reply.status == 410) // Gone
        return {.what = Do::Dead, .reason = reasonOf(reply, host), .answer = answer};
    answer.retryAfter = requestedWait(reply, now);
    if (showsLoad(reply))
        answer.pause = answer.retryAfter.value_or(pauseUnderLoad);
    return {.what = Do::Retry, .reason = reasonOf(reply, host), .answer = answer};
}

} // namespace dsmsg::bridge
