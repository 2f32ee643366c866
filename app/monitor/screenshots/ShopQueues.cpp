// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/screenshots/ShopQueues.h"

#include <cmath>

#include <QJsonDocument>

#include "app/monitor/screenshots/Await.h"

namespace dsmsg::monitor {

namespace {

QJsonObject shopJson(const QString& text)
{
    return QJsonDocument::fromJson(text.toUtf8()).object();
}

QString shopFailure(int job)
{
    if (job % 7 == 3)
        return QStringLiteral("HTTP 410 from the endpoint of merchant %1: it was deleted")
            .arg(3100 + job * 17);
    if (job % 11 == 5)
        return QStringLiteral("ssl.SSLCertVerificationError: certificate has expired");
    return QStringLiteral("Traceback (most recent call last):\n"
                          "  File \"hooks/deliver.py\", line 88, in run\n"
                          "    reply = post(hook.url, event)\n"
                          "  File \"hooks/http.py\", line 31, in post\n"
                          "    raise TimeoutError(text)\n"
                          "TimeoutError: merchant %1 did not answer within 10 s")
        .arg(2040 + job * 13);
}

QJsonObject shopResult(const QJsonValue& job, const char* what, const QString& reason)
{
    return {{QStringLiteral("lease"), job[QLatin1String("lease")]},
            {QStringLiteral("do"), QLatin1String(what)},
            {QStringLiteral("reason"), reason}};
}

} // namespace

ShopQueues::ShopQueues(ClusterMonitor& cluster)
{
    setup_.setCluster(&cluster);
    worker_.setCluster(&cluster);
    const QString hooks = QStringLiteral("webhooks");
    ask("sendBatch", {}, {{QStringLiteral("messages"), jobs(hooks, 420)}});
    fail(hooks, 38);
    take(hooks, 4, "hooks-1");
    for (
        const char* schedule :
        {R"({"name":"retry-disabled-endpoints","cron":"*/30 * * * *","message":{"payload":{"event":"probe"}}})",
         R"({"name":"heartbeat","cron":"*/10 * * * * *","missed":"skip","message":{"payload":{"event":"ping"}}})",
         R"({"name":"monthly-statement","cron":"0 4 L * *","message":{"payload":{"event":"statement"}}})",
         R"({"name":"daily-digest","cron":"0 7 * * 1-5","timezone":"Europe/Berlin",
              "message":{"payload":{"event":"digest"},"key":"digest"}})"})
        ask("setSchedule", hooks, shopJson(QLatin1String(schedule)));
    addOthers();
    worker_.setSubject(hooks);
    QObject::connect(&rounds_, &QTimer::timeout, &worker_, [this] { work(); });
    rounds_.start(250);
}

void ShopQueues::addOthers()
{
    struct Queue
    {
        const char* name;
        int jobs;
        int dead;
        int leased;
    };
    for (const Queue& queue : {Queue{"billing.invoices", 260, 3, 8}, Queue{"billing.refunds", 14, 0, 2},
                               Queue{"billing.reminders", 75, 0, 0}, Queue{"mail.receipts", 130, 0, 12},
                               Queue{"mail.newsletter", 900, 0, 0}, Queue{"mail.password-reset", 2, 0, 2},
                               Queue{"media/thumbnails", 58, 1, 6}, Queue{"media/videos", 9, 0, 3},
                               Queue{"search:products", 31, 0, 4}, Queue{"search:reviews", 5, 0, 1}}) {
        const QString name = QLatin1String(queue.name);
        ask("sendBatch", {}, {{QStringLiteral("messages"), jobs(name, queue.jobs)}});
        if (queue.dead > 0)
            fail(name, queue.dead);
        if (queue.leased > 0)
            take(name, queue.leased, "worker-1");
    }
    ask("changeQueue", QStringLiteral("mail.newsletter"), {{QStringLiteral("paused"), true}});
    ask("changeQueue", QStringLiteral("billing.reminders"), {{QStringLiteral("attempts"), 3}});
    for (const char* inbox : {"billing", "mail.receipts", "audit"})
        ask("acknowledgeInbox", QLatin1String(inbox), {{QStringLiteral("seq"), 1}});
}

QJsonObject ShopQueues::ask(client::Route route, const QString& subject, const QJsonObject& body)
{
    setup_.setTarget(route.request(subject));
    setup_.setBody(body.toVariantMap());
    setup_.run();
    await([this] { return !setup_.busy(); });
    if (error_.isEmpty())
        error_ = setup_.error();
    return QJsonObject::fromVariantMap(setup_.answer());
}

QJsonArray ShopQueues::jobs(const QString& queue, int count)
{
    QJsonArray messages;
    for (int job = 0; job < count; ++job, ++order_)
        messages.append(shopJson(QStringLiteral(R"({"recipient":"%1","sender":"shop","msg_id":"paid-%2",
            "key":"order-%3","payload":{"event":"order.paid","order":%2},"headers":{"trace":"%4"}})")
                                     .arg(queue)
                                     .arg(order_)
                                     .arg(job % 9 == 8 ? order_ - 1 : order_)
                                     .arg(quint32(order_) * 2'654'435'761U, 8, 16, QLatin1Char('0'))));
    return messages;
}

QJsonArray ShopQueues::take(const QString& queue, int count, const char* worker)
{
    const QJsonObject asked{{QStringLiteral("max"), count},
                            {QStringLiteral("lease"), 900},
                            {QStringLiteral("worker"), QLatin1String(worker)}};
    return ask("takeJobs", queue, asked)[QLatin1String("messages")].toArray();
}

void ShopQueues::fail(const QString& queue, int count)
{
    QJsonArray results;
    const QJsonArray taken = take(queue, count, "hooks-1");
    for (const QJsonValue job : taken)
        results.append(shopResult(job, "dead", shopFailure(int(results.size()))));
    if (deadSeq_ == 0 && !taken.isEmpty())
        deadSeq_ = taken.last()[QLatin1String("seq")].toInt();
    ask("settleJobs", queue, {{QStringLiteral("results"), results}});
}

/// One request settles the jobs of the round before, sends new ones in a wave, and takes the next.
void ShopQueues::work()
{
    if (worker_.busy())
        return;
    QJsonArray results;
    const QJsonArray held =
        QJsonArray::fromVariantList(worker_.answer().value(QStringLiteral("messages")).toList());
    for (const QJsonValue job : held)
        results.append(
            shopResult(job, job[QLatin1String("seq")].toInt() % 13 == 0 ? "retry" : "done", shopFailure(0)));
    const QJsonObject next = shopJson(QStringLiteral(R"({"max":8,"lease":900,"worker":"hooks-2"})"));
    const int sent = int(8 + 6 * std::sin(++round_ / 9.0));
    const QJsonObject round{{QStringLiteral("results"), results},
                            {QStringLiteral("send"), jobs(QStringLiteral("webhooks"), sent)},
                            {QStringLiteral("take"), next}};
    worker_.setRoute(held.isEmpty() ? QStringLiteral("takeJobs") : QStringLiteral("settleJobs"));
    worker_.setBody((held.isEmpty() ? next : round).toVariantMap());
    worker_.run();
}

} // namespace dsmsg::monitor
