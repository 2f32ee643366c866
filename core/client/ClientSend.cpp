// SPDX-License-Identifier: MIT
//
// The part of the client that sends: one request for one message or for many, each with an outcome of its
// own.
#include "core/client/Client.h"

#include <algorithm>

#include "core/base/NewUuid.h"
#include "core/client/BatchJudge.h"
#include "core/client/DraftBody.h"

namespace dsmsg::client {

namespace {

QString sendQuery(Ack ack)
{
    switch (ack) {
    case Ack::Configured:
        break;
    case Ack::Leader:
        return QStringLiteral("ack=leader");
    case Ack::Quorum:
        return QStringLiteral("ack=quorum");
    case Ack::All:
        return QStringLiteral("ack=all");
    }
    return {};
}

QString encoded(const QString& text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

QString headersQuery(const Headers& headers)
{
    QString query;
    for (const auto& [name, text] : headers)
        query += QStringLiteral("&header=") + encoded(name + QLatin1Char(':') + text);
    return query;
}

/// Whether the URL of POST /in can carry these headers unchanged.
bool fitInUrl(const Headers& headers)
{
    constexpr qsizetype queryMax = 4096; // proxies take 8 KiB for the whole URL
    const auto isPlain = [](const auto& header) {
        return !header.first.contains(QLatin1Char(':')) && header.second == header.second.trimmed();
    };
    return std::ranges::all_of(headers, isPlain) && headersQuery(headers).size() <= queryMax;
}

/// The request POST /in for `draft`.
Call::Request intakeRequest(const Draft& draft)
{
    QString query = QStringLiteral("msg_id=") + encoded(draft.msgId);
    if (!draft.sender.isEmpty())
        query += QStringLiteral("&sender=") + encoded(draft.sender);
    if (draft.ttl)
        query += QStringLiteral("&ttl=") + QString::number(*draft.ttl, 'f', 6);
    query += headersQuery(draft.headers);
    const QString recipient = draft.recipient.isEmpty() ? QStringLiteral("all") : draft.recipient;
    return {HttpRequest::Method::Post, QStringLiteral("/in/") + encoded(recipient), query, draft.payload,
            draft.contentType};
}

SendResult rejection(const QString& msgId, const QString& reason, Milliseconds waited)
{
    SendResult result;
    result.msgId = msgId;
    result.reason = reason;
    result.elapsed = waited;
    return result;
}

} // namespace

/// A request with messages, from the call of send() to its result.
struct Client::Sending
{
    Call::Request request;
    Call::Judge judge;
    std::function<void(const Call::Outcome&, Milliseconds waited)> answered;
    std::function<void(const QString& reason, Milliseconds waited)> rejected; ///< without an attempt
};

/// The body of POST /send; gives the message an id when it has none.
QByteArray Client::bodyOf(Draft& draft)
{
    if (draft.msgId.isEmpty())
        draft.msgId = QString::fromStdString(newUuid());
    const UnixTime now = clock_.wall();
    return draftBody(draft, now, draft.clock ? draft.clock : meter_.offset(now));
}

void Client::send(const Draft& draft, std::function<void(SendResult)> receiver)
{
    Draft named = draft;
    if (!draft.contentType.isEmpty() && (isForQueue(draft) || !fitInUrl(draft.headers)))
        named = inJson(draft);
    const QByteArray body = bodyOf(named);
    const auto judge = std::make_shared<SendJudge>();
    const auto heard = std::make_shared<std::function<void(SendResult)>>(std::move(receiver));
    submit({named.contentType.isEmpty() ? Call::Request{HttpRequest::Method::Post, QStringLiteral("/send"),
                                                        sendQuery(named.ack), body}
                                        : intakeRequest(named),
            [judge](const HttpReply& reply) { return judge->judge(reply); },
            [judge, heard, id = named.msgId](const Call::Outcome& outcome, Milliseconds waited) {
                SendResult result = judge->conclude(outcome, id);
                result.elapsed += waited;
                (*heard)(std::move(result));
            },
            [heard, id = named.msgId](const QString& reason, Milliseconds waited) {
                (*heard)(rejection(id, reason, waited));
            }});
}

void Client::sendBatch(QList<Draft> drafts, std::function<void(QList<SendResult>)> receiver)
{
    DSMSG_ASSERT(!drafts.isEmpty(), "a batch without a message has no result");
    if (drafts.size() == 1)
        return send(drafts.first(),
                    [receiver = std::move(receiver)](const SendResult& result) { receiver({result}); });
    if (std::ranges::any_of(drafts, [](const Draft& draft) { return !draft.contentType.isEmpty(); }))
        return sendHalves(drafts, std::move(receiver)); // until each is alone
    QByteArray body = "{\"messages\":[";
    QStringList ids;
    for (Draft& draft : drafts) {
        body += (ids.isEmpty() ? "" : ",") + bodyOf(draft);
        ids.append(draft.msgId);
    }
    const auto judge = std::make_shared<BatchJudge>(ids);
    const auto heard = std::make_shared<std::function<void(QList<SendResult>)>>(std::move(receiver));
    submit({{HttpRequest::Method::Post, QStringLiteral("/send/batch"), sendQuery(drafts.first().ack),
             body + "]}"},
            [judge](const HttpReply& reply) { return judge->judge(reply); },
            [this, judge, heard, drafts](const Call::Outcome& outcome, Milliseconds waited) {
                if (judge->refusedWhole())
                    return sendHalves(drafts, *heard);
                QList<SendResult> results = judge->conclude(outcome);
                for (SendResult& result : results)
                    result.elapsed += waited;
                (*heard)(std::move(results));
            },
            [heard, ids](const QString& reason, Milliseconds waited) {
                QList<SendResult> results;
                for (const QString& id : ids)
                    results.append(rejection(id, reason, waited));
                (*heard)(std::move(results));
            }});
}

/// Splits a batch that is too large for the node, or that contains a refused message. Keeps the order.
void Client::sendHalves(const QList<Draft>& drafts, std::function<void(QList<SendResult>)> receiver)
{
    const qsizetype half = drafts.size() / 2;
    sendBatch(drafts.first(half), [this, rest = drafts.mid(half),
                                   receiver = std::move(receiver)](const QList<SendResult>& first) {
        const auto open = std::ranges::find_if(first, [this](const SendResult& result) {
            return options_.keepsOrder && !result.isStored() && !result.messageAtFault;
        });
        if (open == first.end())
            return sendBatch(
                rest, [first, receiver](const QList<SendResult>& second) { receiver(first + second); });
        QList<SendResult> results = first;
        for (const Draft& draft : rest)
            results << rejection(draft.msgId, open->reason, open->elapsed);
        receiver(results);
    });
}

void Client::submit(Sending request)
{
    if (options_.clock.enabled)
        meter_.start();
    const auto sending = std::make_shared<Sending>(std::move(request));
    const bool taken = queue_.offer(sending->request.body.size(),
                                    [this, sending](Milliseconds waited) { startSend(sending, waited); });
    if (!taken)
        QMetaObject::invokeMethod(
            &calls_,
            [this, sending] {
                sending->rejected(
                    QStringLiteral(
                        "%1 messages wait to be sent already; send on when some have their results")
                        .arg(queue_.waiting()),
                    Milliseconds(0));
            },
            Qt::QueuedConnection);
}

void Client::startSend(const std::shared_ptr<Sending>& sending, Milliseconds waited)
{
    Call::Limits limits = options_.limits;
    limits.total -= waited;
    if (waited.count() > 0 && limits.total < limits.leastForAttempt) {
        QMetaObject::invokeMethod(
            &calls_,
            [this, sending, waited] {
                queue_.finished();
                sending->rejected(
                    QStringLiteral("its time was up before the messages ahead of it had their results"),
                    waited);
            },
            Qt::QueuedConnection);
        return;
    }
    newCall(endpoints_, sending->request, limits)
        ->start(
            sending->judge,
            [this, sending, waited](const Call::Outcome& outcome) {
                queue_.finished();
                sending->answered(outcome, waited);
            },
            options_.observer);
}

} // namespace dsmsg::client
