// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/screenshots/ShopWebhooks.h"

#include <QDateTime>
#include <QJsonArray>
#include <QMessageAuthenticationCode>

#include "app/monitor/screenshots/Await.h"

namespace dsmsg::monitor {

namespace {

using namespace Qt::StringLiterals;

constexpr int deliveryRounds = 14;

/// A signed event of Mailgun. Its signature is in the body, so the request needs no headers.
QString mailgunEvent(int number, const QByteArray& secret)
{
    const QString time = QString::number(QDateTime::currentSecsSinceEpoch());
    const QByteArray signature = QMessageAuthenticationCode::hash((time + QString::number(number)).toUtf8(),
                                                                  secret, QCryptographicHash::Sha256);
    return uR"({"signature":{"timestamp":"%1","token":"%2","signature":"%3"},"event-data":{"id":"mail-%2","timestamp":%1}})"_s
        .arg(time, QString::number(number), QString::fromLatin1(signature.toHex()));
}

int merchantStatus(const QString& endpoint, int round)
{
    if (endpoint == u"bakery" && round >= deliveryRounds - 3)
        return 500;
    return endpoint == u"old-shop" && round == 2 ? 410 : 200;
}

} // namespace

ShopWebhooks::ShopWebhooks(ClusterMonitor& cluster)
{
    call_.setCluster(&cluster);
    addHooks();
    addEndpoints();
    for (int round = 0; round < deliveryRounds; ++round)
        deliver(round);
    deliverer_.setCluster(&cluster);
    deliverer_.setTarget(client::Route("takeJobs").request(u"$endpoints"_s));
    deliverer_.setBody(u"{}"_s);
    deliverer_.setRepeatMs(1000);
}

QJsonObject ShopWebhooks::ask(const client::Call::Request& target, const QString& json, int status)
{
    call_.setTarget(target);
    call_.setBody(json);
    call_.run();
    await([this] { return !call_.busy(); });
    if (error_.isEmpty() && call_.status() != status)
        error_ = target.path + u": "_s + call_.text();
    return QJsonObject::fromVariantMap(call_.answer());
}

void ShopWebhooks::addHooks()
{
    for (const auto& [name, from] :
         {std::pair(u"bounces"_s, u"mailgun"_s), std::pair(u"replies"_s, u"mailgun"_s),
          std::pair(u"payments"_s, u"stripe"_s), std::pair(u"deploys"_s, u"github"_s)})
        ask(client::Route("createHook").request(),
            uR"({"name":"%1","from":"%2","secret":"whsec_shop"})"_s.arg(name, from));
    const auto post = [this](const QString& hook, const QString& body, int status) {
        ask(client::Route("takeSigned").request(hook), body, status);
    };
    for (int event = 0; event < 40; ++event)
        post(event % 3 == 0 ? u"replies"_s : u"bounces"_s, mailgunEvent(event, "whsec_shop"), 200);
    post(u"bounces"_s, u"{}"_s, 403);
    for (int event = 0; event < 12; ++event)
        post(u"bounces"_s, mailgunEvent(event, "another secret"), 403);
}

void ShopWebhooks::addEndpoints()
{
    for (const QString& name :
         {u"bakery"_s, u"bikes"_s, u"books"_s, u"florist"_s, u"old-shop"_s, u"records"_s, u"tea-house"_s})
        ask(client::Route("createEndpoint").request(),
            uR"({"name":"%1","url":"https://%1.example/events","filters":["merchants/+/paid"],"backoff":[3600],"paused":%2})"_s
                .arg(name, name == u"florist" ? u"true"_s : u"false"_s));
}

void ShopWebhooks::deliver(int round)
{
    ask(client::Route("sendMessage").request(),
        uR"({"recipient":"merchants/%1/paid","sender":"shop","payload":{"order":%1,"total":30}})"_s.arg(
            48'200 + round));
    const QJsonArray events =
        ask(client::Route("takeJobs").request(u"$endpoints"_s), uR"({"max":100,"wait":2})"_s)
            .value(u"messages")
            .toArray();
    QStringList results;
    for (const QJsonValue event : events) {
        const int status = merchantStatus(event[u"endpoint"][u"name"].toString(), round);
        results.append(uR"({"lease":"%1","do":"%2","answer":{"status":%3,"duration":%4,"body":"%5"}})"_s
                           .arg(event[u"lease"].toString(), status == 200 ? u"done"_s : u"retry"_s)
                           .arg(status)
                           .arg(0.031 + 0.007 * (round * 5 % 9))
                           .arg(status == 200 ? u"ok"_s : u"OperationalError: database is locked"_s));
    }
    ask(client::Route("settleJobs").request(u"$endpoints"_s),
        uR"({"results":[%1]})"_s.arg(results.join(u',')));
}

} // namespace dsmsg::monitor
