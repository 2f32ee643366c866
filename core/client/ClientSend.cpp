// SPDX-License-Identifier: MIT
//
// The part of the client that sends: one request for one message or for many, each with an outcome of its
// own.
#include "core/client/Client.h"

#include <algorithm>

#include "core/base/NewUuid.h"
#include "core/client/BatchJudge.h"
#include "core/client/DraftBody.h"
#include "core/client/Route.h"

namespace dsmsg::client {

namespace {

/// The largest message with a content type that may share a batch with other sends.
constexpr qsizetype sharedBytesMax = 64 << 10;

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

/// Whether POST /in can carry all options of `draft`.
bool fitsIntake(const Draft& draft)
{
    return !isForQueue(draft) && draft.idSpace.isEmpty() && !draft.briefId && !draft.ts &&
           draft.ack != Ack::All && !draft.fromJob.value_or(false) && fitInUrl(draft.headers);
}

/// The request POST /in for `draft`.
Call::Request intakeRequest(const Draft& draft)
{
    QString query = QStringLiteral("msg_id=") + encoded(draft.msgId);
    if (!draft.sender.isEmpty())
        query += QStringLiteral("&sender=") + encoded(draft.sender);
    if (draft.ttl)
        query += QStringLiteral("&ttl=") + QString::number(*draft.ttl, 'f', 6);
    if (draft.keepFirst)
        query += QStringLiteral("&keep_first=true");
    query += headersQuery(draft.headers);
    return {HttpRequest::Method::Post, QStringLiteral("/in/") + encoded(draft.recipient), query,
            draft.payload, draft.contentType};
}

SendResult rejection(const QString& msgId, const QString& reason, Milliseconds waited)
{
    SendResult result;
    result.msgId = msgId;
    result.reason = reason;
    result.elapsed = waited;
    return result;
}

bool isMalformed(const Draft& draft)
{
    return !flawOfDraft(draft).isEmpty();
}

/// The refusal that a node would give for a draft with this flaw.
SendResult refusalAsMalformed(const QString& msgId, const QString& flaw)
{
    SendResult result;
    result.outcome = SendOutcome::Refused;
    result.msgId = msgId;
    result.reason = flaw;
    result.code = Code::Invalid;
    result.messageAtFault = true;
    result.status = 400;
    return result;
}

/// Explains the refusal of a node that lacks POST /send/graph.
void explainMissingGraphs(SendResult& result)
{
    if (result.status != 404 && result.status != 405)
        return;
    result.reason =
        QStringLiteral("graphs and jobs with `after` need release 1.2; upgrade all nodes. ") + result.reason;
    result.code = Code::NeedsUpgrade;
}

} // namespace

void Client::markOrigin(Draft& draft) const
{
    draft.fromJob = draft.fromJob.value_or(options_.fromJob || *isInHandler_);
}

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
    if (!namesJobs(draft))
        return sendOne(draft, draft.ack, std::move(receiver));
    sendGraph({draft},
              [receiver = std::move(receiver)](const QList<SendResult>& all) { receiver(all.first()); });
}

void Client::sendOne(const Draft& draft, std::optional<Ack> lane, std::function<void(SendResult)> receiver)
{
    Draft named = draft;
    markOrigin(named);
    if (!named.contentType.isEmpty() && !fitsIntake(named))
        named = inJson(named);
    const QByteArray body = bodyOf(named);
    if (const QString flaw = flawOfDraft(draft); !flaw.isEmpty())
        return QTimer::singleShot(0, &calls_, [receiver = std::move(receiver), id = named.msgId, flaw] {
            receiver(refusalAsMalformed(id, flaw));
        });
    const bool isJson = named.contentType.isEmpty();
    QByteArray shared = isJson ? body : QByteArray();
    // POST /in may store a body that is JSON in another form than a batch, so a retry would be a conflict.
    if (!isJson && lane && named.payload.size() <= sharedBytesMax && !isJsonValue(named.payload)) {
        Draft converted = inJson(named);
        shared = bodyOf(converted);
    }
    const auto judge = std::make_shared<SendJudge>();
    const auto heard = std::make_shared<std::function<void(SendResult)>>(std::move(receiver));
    submit({isJson ? Call::Request{HttpRequest::Method::Post, QStringLiteral("/send"), sendQuery(named.ack),
                                   body}
                   : intakeRequest(named),
            [judge](const HttpReply& reply) { return judge->judge(reply); },
            [judge, heard, id = named.msgId](const Call::Outcome& outcome) {
                (*heard)(judge->conclude(outcome, id));
            },
            [heard, id = named.msgId](const QString& reason, Milliseconds waited) {
                (*heard)(rejection(id, reason, waited));
            },
            lane, shared, !draft.contentType.isEmpty()});
}

void Client::sendBatch(QList<Draft> drafts, std::function<void(QList<SendResult>)> receiver)
{
    DSMSG_ASSERT(!drafts.isEmpty(), "a batch without a message has no result");
    if (std::ranges::any_of(std::as_const(drafts), namesJobs))
        return sendGraph(std::move(drafts), std::move(receiver));
    for (Draft& draft : drafts)
        markOrigin(draft);
    if (drafts.size() == 1)
        return sendOne(drafts.first(), std::nullopt,
                       [receiver = std::move(receiver)](const SendResult& result) { receiver({result}); });
    if (std::ranges::any_of(
            drafts, [](const Draft& draft) { return !draft.contentType.isEmpty() || isMalformed(draft); }))
        return sendHalves(drafts, std::move(receiver)); // down to single messages
    sendTogether(std::move(drafts), false, std::move(receiver));
}

void Client::sendGraph(QList<Draft> drafts, std::function<void(QList<SendResult>)> receiver)
{
    DSMSG_ASSERT(!drafts.isEmpty(), "a graph without a message has no result");
    const auto malformed = std::ranges::find_if(std::as_const(drafts), isMalformed);
    if (malformed != drafts.cend()) {
        SendResult refusal = refusalAsMalformed({}, flawOfDraft(*malformed));
        refusal.reason.prepend(
            QStringLiteral("message %1 of the graph: ").arg(malformed - drafts.cbegin() + 1));
        QList<SendResult> results;
        for (const Draft& draft : std::as_const(drafts)) {
            refusal.msgId = draft.msgId;
            results.append(refusal);
        }
        return QTimer::singleShot(0, &calls_,
                                  [receiver = std::move(receiver), results] { receiver(results); });
    }
    for (Draft& draft : drafts) {
        markOrigin(draft);
        draft = inJson(std::move(draft));
    }
    sendTogether(std::move(drafts), true, std::move(receiver));
}

/// Sends JSON drafts in one request.
void Client::sendTogether(QList<Draft> drafts, bool isGraph, std::function<void(QList<SendResult>)> receiver)
{
    QByteArrayList bodies;
    const auto each = std::make_shared<std::vector<SendJudge>>(std::size_t(drafts.size()));
    std::vector<Call::Judge> judges;
    for (Draft& draft : drafts) {
        bodies.append(bodyOf(draft));
        judges.emplace_back(
            [each, at = judges.size()](const HttpReply& reply) { return (*each)[at].judge(reply); });
    }
    const auto judge = std::make_shared<BatchJudge>(std::move(judges), BatchJudge::Until::All);
    const auto heard = std::make_shared<std::function<void(QList<SendResult>)>>(std::move(receiver));
    Call::Request request = batchRequest(bodies, sendQuery(drafts.first().ack));
    if (isGraph)
        request = Route("sendGraph").request({}, request.query, request.body);
    submit({std::move(request),
            [judge](const HttpReply& reply) { return judge->judge(reply); },
            [this, judge, each, heard, drafts, isGraph](const Call::Outcome& outcome) {
                if (judge->refusedWhole() && !isGraph)
                    return sendHalves(drafts, *heard);
                QList<SendResult> results;
                for (SendJudge& one : *each) {
                    if (judge->refusedWhole())
                        one.judge(outcome.last);
                    results.append(one.conclude(outcome, drafts[results.size()].msgId));
                    if (judge->refusedWhole())
                        explainMissingGraphs(results.last());
                }
                (*heard)(std::move(results));
            },
            [heard, drafts](const QString& reason, Milliseconds waited) {
                QList<SendResult> results;
                for (const Draft& draft : drafts)
                    results.append(rejection(draft.msgId, reason, waited));
                (*heard)(std::move(results));
            },
            isGraph ? std::optional(drafts.first().ack) : std::nullopt,
            {},
            false,
            isGraph});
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

void Client::submit(Sending sending)
{
    if (options_.clock.enabled)
        meter_.start();
    outbox_.submit(std::move(sending));
}

} // namespace dsmsg::client
