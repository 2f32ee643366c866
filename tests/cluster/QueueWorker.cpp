// SPDX-License-Identifier: GPL-3.0-or-later
//
// A small worker that is meant to be killed: takes jobs {"key", "n"} of a queue, and settles each together
// with a message to "done" that says the same. It repeats what is not answered, word for word.
//
// Usage: queue_worker QUEUE MAX URL...
#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <unistd.h>

#include "tests/support/process/HttpClient.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

constexpr Milliseconds patience{4000};

class Worker
{
public:
    explicit Worker(const QStringList& arguments)
        : queue_("/queue/" + arguments.value(1).toUtf8())
        , max_(arguments.value(2).toInt())
        , urls_(arguments.mid(3))
        , turn_(getpid())
    {
    }

    /// Repeats the request until a node answers.
    QJsonObject ask(const QByteArray& what, const QJsonObject& body)
    {
        while (true) {
            if (!client_)
                client_ = std::make_unique<HttpClient>(urls_.at(++turn_ % urls_.size()));
            const HttpReply reply =
                client_->post(queue_ + what, QJsonDocument(body).toJson(QJsonDocument::Compact), patience);
            if (reply.status == 200 || reply.status == 409)
                return reply.json();
            client_.reset();
            if (reply.status == 307)
                client_ = std::make_unique<HttpClient>(reply.json()[QLatin1String("leader_url")].toString());
            else
                usleep(50000);
        }
    }
    QJsonObject wish()
    {
        return {{QStringLiteral("max"), max_},
                {QStringLiteral("lease"), 3},
                {QStringLiteral("worker"), QStringLiteral("w%1").arg(getpid())},
                {QStringLiteral("take_id"), QStringLiteral("%1-%2").arg(getpid()).arg(++takes_)}};
    }
    QJsonArray take()
    {
        QJsonObject waiting = wish();
        waiting[QLatin1String("wait")] = 2;
        return ask("/take", waiting)[QLatin1String("messages")].toArray();
    }
    /// The next jobs.
    QJsonArray settle(const QJsonArray& jobs)
    {
        QJsonArray results;
        QJsonArray send;
        for (const auto& each : jobs) {
            const QJsonObject job = each.toObject();
            results.append(QJsonObject{{QStringLiteral("lease"), job[QLatin1String("lease")]},
                                       {QStringLiteral("do"), QStringLiteral("done")}});
            send.append(QJsonObject{
                {QStringLiteral("recipient"), QStringLiteral("done")},
                {QStringLiteral("msg_id"), QStringLiteral("done-%1-%2").arg(getpid()).arg(++sent_)},
                {QStringLiteral("payload"), job[QLatin1String("payload")]}});
        }
        return ask("/settle", {{QStringLiteral("results"), results},
                               {QStringLiteral("send"), send},
                               {QStringLiteral("take"), wish()}})[QLatin1String("messages")]
            .toArray();
    }

private:
    const QByteArray queue_;
    const int max_;
    const QStringList urls_;
    qsizetype turn_;
    std::unique_ptr<HttpClient> client_;
    int takes_ = 0;
    int sent_ = 0;
};

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    Worker worker(QCoreApplication::arguments());
    for (QJsonArray jobs = worker.take();; jobs = jobs.isEmpty() ? worker.take() : worker.settle(jobs)) {
    }
}
