// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/example/ExampleWebhooks.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QNetworkReply>
#include <QUuid>

#include "app/bridge/webhook/WebhookRequest.h"
#include "app/monitor/example/ExampleNames.h"
#include "core/client/Route.h"
#include "core/signing/Signer.h"

namespace dsmsg::monitor {

namespace {

constexpr int postTimeoutMs = 3000;
/// Retention keeps undelivered events, so no event is sent while the endpoint has this many.
constexpr int undeliveredMax = 200;

client::QueueQuery exampleDeliverer()
{
    client::QueueQuery query;
    query.queue = QStringLiteral("$endpoints");
    query.worker = QStringLiteral("example-deliverer");
    query.lease = std::chrono::seconds(10);
    return query;
}

client::QueueResult resultOfPost(QNetworkReply& reply, Milliseconds duration)
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    const QString body = status == 0 ? QString() : QString::fromUtf8(reply.readAll());
    client::QueueResult result;
    result.answer = client::ReceiverAnswer{status, duration, body};
    if (status / 100 != 2) {
        result.what = client::QueueResult::Do::Retry;
        result.reason = status == 0 ? QStringLiteral("no answer from 127.0.0.1: %1").arg(reply.errorString())
                                    : QStringLiteral("127.0.0.1 answered %1: %2").arg(status).arg(body);
    }
    return result;
}

} // namespace

ExampleWebhooks::ExampleWebhooks(client::Client& client, QString secret, QUrl receiver)
    : client_(client)
    , secret_(std::move(secret))
    , receiver_(std::move(receiver))
    , deliverer_(client.work(exampleDeliverer(), [this](const client::QueueJob& job) { deliver(job); }))
{
    network_.setProxy(QNetworkProxy::NoProxy);
    network_.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    network_.setAutoDeleteReplies(true);
    network_.setTransferTimeout(postTimeoutMs);
}

void ExampleWebhooks::pay(int beat)
{
    if (std::exchange(asks_, true))
        return;
    const auto answered = [this, beat](const Result<QByteArray>& answer) {
        asks_ = false;
        if (!answer || hasEnded_)
            return;
        bool othersWait = false;
        int undelivered = 0;
        const QJsonArray endpoints = QJsonDocument::fromJson(*answer).object().value(u"endpoints").toArray();
        for (const auto& endpoint : endpoints) {
            const int ready = endpoint[u"ready"].toInt();
            if (endpoint[u"name"].toString() == exampleNames::endpoint)
                undelivered = ready + endpoint[u"delayed"].toInt() + endpoint[u"dead"].toInt();
            if (ready > 0 && !endpoint[u"paused"].toBool() && QUrl(endpoint[u"url"].toString()) != receiver_)
                othersWait = true;
        }
        setRests(othersWait);
        if (!othersWait && undelivered < undeliveredMax)
            postEvent(beat);
    };
    client_.request(client::Route("listEndpoints").request({}, QStringLiteral("limit=1000")),
                    client::Client::To::Leader, answered);
}

/// Posts to the nodes round-robin. An event for a node that is down is dropped.
void ExampleWebhooks::postEvent(int beat)
{
    const QUrl node = client_.endpoints().at(beat % client_.endpoints().size());
    const QUrl url = node.resolved(QUrl(client::Route("takeSigned").request(exampleNames::hook).path));
    signing::Outgoing event;
    event.url = url.toString().toStdString();
    event.contentType = "application/json";
    event.body = QStringLiteral(R"({"id":"evt_%1","type":"charge.succeeded","data":{"amount":%2}})")
                     .arg(QUuid::createUuid().toString(QUuid::Id128).left(16))
                     .arg(1200 + beat % 17 * 700)
                     .toStdString();
    const std::vector secrets{secret_.toStdString()};
    if (!signing::sign("stripe", secrets, SystemClock().wall(), event))
        return;
    std::map<QByteArray, QByteArray> headers{{"content-type", "application/json"}};
    for (const auto& [name, text] : event.headers)
        headers[QByteArray::fromStdString(name)] = QByteArray::fromStdString(text);
    post(url, headers, QByteArray::fromStdString(event.body));
}

void ExampleWebhooks::deliver(const client::QueueJob& job)
{
    using Do = client::QueueResult::Do;
    const bridge::Receiver receiver = bridge::endpointOf(job.message);
    if (receiver.url != receiver_) {
        setRests(true);
        return deliverer_->settle(job.lease, {Do::Return});
    }
    const auto request = bridge::webhookRequestOf(job, receiver, SystemClock().wall());
    if (!request)
        return deliverer_->settle(job.lease, {Do::Dead, QString::fromStdString(request.error().text)});
    QElapsedTimer since;
    since.start();
    QNetworkReply* reply = post(receiver_, request->headers, request->body);
    connect(reply, &QNetworkReply::finished, this, [this, reply, since, lease = job.lease] {
        deliverer_->settle(lease, resultOfPost(*reply, Milliseconds(since.elapsed())));
    });
}

QNetworkReply* ExampleWebhooks::post(const QUrl& url, const std::map<QByteArray, QByteArray>& headers,
                                     const QByteArray& body)
{
    QNetworkRequest request(url);
    for (const auto& [name, text] : headers)
        request.setRawHeader(name, text);
    return network_.post(request, body);
}

void ExampleWebhooks::setRests(bool rests)
{
    if (std::exchange(rests_, rests) == rests)
        return;
    deliverer_->setAtOnce(rests ? 0 : 1);
    Q_EMIT restsChanged(rests);
}

void ExampleWebhooks::end()
{
    hasEnded_ = true;
    deliverer_->stop();
}

} // namespace dsmsg::monitor
