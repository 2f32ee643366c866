// SPDX-License-Identifier: GPL-3.0-or-later
//
// Jobs of many keys, workers that are killed at any moment, and leaders that die: each job has its effect
// once, and those of a key have it in their order.
#include <QElapsedTimer>
#include <QJsonArray>
#include <QRandomGenerator>

#include "core/base/Random.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestQueues : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void everyJobHasItsEffectOnce();
    void aRequestToAnyNodeWaitsForAJob();

private:
    QJsonObject queue(const QByteArray& name)
    {
        return cluster().client(cluster().awaitLeader()).http().get("/queue/" + name, wait_).json();
    }
    /// How many answers the node has dropped because the client had left.
    int answersDropped(int node)
    {
        const QByteArray name = "\ndsmsg_http_answers_dropped_total ";
        const QByteArray metrics = cluster().client(node).http().get("/metrics", wait_).body;
        const qsizetype at = metrics.indexOf(name);
        return at < 0 ? -1 : metrics.mid(at + name.size()).split('\n').first().toInt();
    }
    bool send(int node)
    {
        return cluster().client(node).send({{QStringLiteral("recipient"), QStringLiteral("q")}}).seq > 0;
    }
    void publish(int jobs, int keys);
    /// For each key, the numbers of the jobs that were done, in order.
    QMap<int, QList<int>> effects();

    static constexpr Milliseconds wait_{patienceMs};
};

void TestQueues::publish(int jobs, int keys)
{
    constexpr int atOnce = 5000;
    for (int job = 0; job < jobs;) {
        QByteArray messages;
        for (int i = 0; i < atOnce && job < jobs; ++i, ++job)
            messages += QStringLiteral(R"(,{"recipient":"jobs","key":"k%1","payload":{"key":%1,"n":%2}})")
                            .arg(job % keys)
                            .arg(job / keys)
                            .toUtf8();
        const HttpReply reply = cluster()
                                    .client(cluster().awaitLeader())
                                    .http()
                                    .post("/send/batch", "{\"messages\":[" + messages.mid(1) + "]}", wait_);
        QCOMPARE(reply.status, 200);
    }
}

QMap<int, QList<int>> TestQueues::effects()
{
    QMap<int, QList<int>> done;
    HttpClient& http = cluster().client(cluster().awaitLeader()).http();
    QJsonArray messages;
    qint64 after = 0;
    do {
        const QByteArray target = "/messages?recipient=done&limit=1000&after=" + QByteArray::number(after);
        messages = http.get(target, wait_).json()[QLatin1String("messages")].toArray();
        for (const auto& message : messages) {
            const QJsonObject job = message.toObject()[QLatin1String("payload")].toObject();
            done[job[QLatin1String("key")].toInt()].append(job[QLatin1String("n")].toInt());
        }
        after = messages.isEmpty() ? 0 : messages.last().toObject()[QLatin1String("seq")].toInteger();
    } while (!messages.isEmpty());
    return done;
}

/// DSMSG_TEST_JOBS sets the number of jobs. Each key has a hundred.
void TestQueues::everyJobHasItsEffectOnce()
{
    const int jobs = qEnvironmentVariableIsSet("DSMSG_TEST_JOBS")
                         ? qEnvironmentVariableIntValue("DSMSG_TEST_JOBS")
                         : 10000;
    const int keys = jobs / 100;
    constexpr int workers = 20;
    constexpr Milliseconds betweenLeaders{5000};
    QVERIFY(startCluster());
    QVERIFY(cluster().awaitLeader() >= 0);
    publish(jobs, keys);
    Random random(QRandomGenerator::global()->generate64());
    std::vector<std::unique_ptr<NodeProcess>> all;
    for (int i = 0; i < workers; ++i) {
        all.push_back(std::make_unique<NodeProcess>(NodeProcess::Launch{
            .arguments = QStringList{QStringLiteral("jobs"), QStringLiteral("10")} + cluster().urls(),
            .program = programPath("queue_worker")}));
        QVERIFY(all.back()->start());
    }
    QElapsedTimer time;
    time.start();
    int leaders = 0;
    int killed = 0;
    QDeadlineTimer nextLeader(betweenLeaders);
    const auto isOver = [&] {
        const QJsonObject state = queue("jobs");
        return state[QLatin1String("ready_counted")].toBool() && state[QLatin1String("ready")].toInt() == 0 &&
               state[QLatin1String("blocked")].toInt() == 0 && state[QLatin1String("leased")].toInt() == 0 &&
               state[QLatin1String("delayed")].toInt() == 0 && state[QLatin1String("dead")].toInt(-1) == 0;
    };
    while (!isOver()) {
        QVERIFY2(time.elapsed() < 60'000 + jobs * 5, "the jobs do not end");
        NodeProcess& worker = *all[random.below(all.size())];
        worker.kill();
        ++killed;
        if (nextLeader.hasExpired()) {
            const int leader = cluster().awaitLeader();
            cluster().kill(leader);
            ++leaders;
            QVERIFY(cluster().awaitLeader() >= 0);
            QVERIFY(cluster().restart(leader));
            nextLeader = QDeadlineTimer(betweenLeaders);
        }
        QThread::msleep(random.below(300)); // the moment of death is what is tried here
        QVERIFY(worker.start());
    }
    qInfo("%d jobs of %d keys in %lld ms; %d workers and %d leaders were killed.", jobs, keys,
          static_cast<long long>(time.elapsed()), killed, leaders);
    for (const auto& worker : all)
        worker->kill();
    const QMap<int, QList<int>> done = effects();
    QCOMPARE(done.size(), qsizetype(keys));
    QList<int> inOrder;
    for (int n = 0; n < jobs / keys; ++n)
        inOrder.append(n);
    for (auto key = done.begin(); key != done.end(); ++key)
        QVERIFY2(*key == inOrder, qPrintable(QStringLiteral("key %1 is out of order").arg(key.key())));
}

void TestQueues::aRequestToAnyNodeWaitsForAJob()
{
    QVERIFY(startCluster(forwarding()));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    for (const int node : cluster().members()) {
        HttpClient worker(cluster().url(node));
        const QByteArray request = worker.format("POST", "/queue/q/take", R"({"wait":30,"lease":60})");
        QVERIFY(worker.write(request, QDeadlineTimer(wait_)));
        QTest::qWait(node == leader ? 100 : 2500); // outlasts several reminders from follower to leader
        QVERIFY(send(leader));
        const QJsonArray jobs =
            worker.receive(QDeadlineTimer(wait_)).json()[QLatin1String("messages")].toArray();
        QCOMPARE(jobs.size(), qsizetype(1));
        QCOMPARE(jobs[0].toObject()[QLatin1String("attempt")].toInt(), 1);
    }
    // A worker that has left gets nothing.
    const int before = answersDropped(leader);
    {
        HttpClient gone(cluster().url(leader));
        QVERIFY(gone.write(gone.format("POST", "/queue/q/take", R"({"wait":30,"lease":60})"),
                           QDeadlineTimer(wait_)));
        QVERIFY(await([&] { return cluster().status(leader).has_value(); }));
        gone.abort();
    }
    QVERIFY(await([&] { return answersDropped(leader) > before; }));
    QVERIFY(send(leader));
    HttpClient next(cluster().url(leader));
    const QJsonObject taken = next.post("/queue/q/take", R"({"wait":5})", wait_).json();
    QCOMPARE(taken[QLatin1String("messages")].toArray().size(), qsizetype(1));
}

DSMSG_SUITE(TestQueues)
#include "tst_queues.moc"
