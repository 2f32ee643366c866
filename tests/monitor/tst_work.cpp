// SPDX-License-Identifier: GPL-3.0-or-later
//
// The health summary: what it says of each state of queues, inboxes, bridges and certificates, which page it
// links to, and that nothing is called healthy that could not be seen.
#include <QJsonDocument>
#include <QTest>

#include "app/monitor/cluster/ClusterMonitor.h"
#include "app/monitor/cluster/Requests.h"
#include "app/monitor/work/WorkPoll.h"
#include "app/monitor/work/WorkVerdict.h"
#include "app/monitor/work/WorkWatch.h"
#include "tests/client/FakeNode.h"
#include "tests/support/Patience.h"
#include "tests/support/Suite.h"

namespace dsmsg::monitor::work {

namespace {

/// A cluster with a leader and these queues, all of which can be seen.
View seen(const QList<QueueLoad>& queues = {})
{
    View view;
    view.led = true;
    view.nowTs = 1'000'000;
    view.queues.sight = view.inboxes.sight = Sight::Seen;
    view.queues.queues = queues;
    view.queues.count = double(queues.size());
    for (const QueueLoad& queue : queues) {
        view.queues.totals.waiting += queue.waiting;
        view.queues.totals.dead += queue.dead;
        view.queues.totals.queuesWithDead += queue.dead > 0 ? 1 : 0;
    }
    return view;
}

QueueLoad queueWith(const char* name, double waiting, double dead = 0)
{
    return {.name = QString::fromUtf8(name), .waiting = waiting, .dead = dead};
}

/// Without isolates, and with ordinary spaces.
QByteArray plain(QString text)
{
    text.remove(QChar(0x2068)).remove(QChar(0x2069));
    return text.replace(QChar(0x202f), u' ').replace(QChar(0xa0), u' ').toUtf8();
}

/// "text -> place arguments" of each concern.
QByteArrayList linesOf(const View& view)
{
    QByteArrayList lines;
    const Verdict verdict = judge(view);
    for (const Concern& concern : verdict.concerns) {
        QStringList arguments;
        for (auto one = concern.arguments.begin(); one != concern.arguments.end(); ++one)
            arguments.append(one.key() + u'=' + one->toString());
        lines.append(plain(concern.text + QLatin1String(" -> ") + concern.place + u' ' + arguments.join(u','))
                         .trimmed());
    }
    return lines;
}

client::HttpReply replyOf(int status, const char* body)
{
    client::HttpReply reply;
    reply.url = QUrl(QStringLiteral("http://127.0.0.1:1/queues?limit=2"));
    reply.status = status;
    reply.body = test::json(body);
    return reply;
}

} // namespace

class TestWork : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void workThatIsDoneIsGood()
    {
        const Verdict verdict = judge(seen({queueWith("orders", 1200), queueWith("mail", 0)}));
        QCOMPARE(plain(verdict.text), "The work is being done. 1 200 jobs wait, and none is dead.");
        QCOMPARE(verdict.severity, VerdictSeverity::Good);
        QVERIFY(verdict.concerns.isEmpty());
    }

    void deadJobsLeadToTheWorstQueue()
    {
        const View view = seen({queueWith("mail", 0, 58), queueWith("orders", 0, 1200)});
        QCOMPARE(plain(judge(view).text), "The work needs attention: 1 258 dead jobs.");
        QCOMPARE(judge(view).severity, VerdictSeverity::Warning);
        QCOMPARE(linesOf(view), (QByteArrayList{"1 200 dead jobs in orders -> queues queue=orders,state=dead",
                                                "58 dead jobs in 1 other queue -> queues show=dead"}));
    }

    void eachTroubleHasItsPlaceAndTheWorstComesFirst()
    {
        View view = seen(
            {queueWith("idle", 5), queueWith("rising", 900), queueWith("slow", 7, 1), queueWith("held", 3)});
        view.queues.queues[0].idleS = view.queues.queues[0].oldestS = view.queues.queues[2].oldestS = 4000;
        view.queues.queues[3].paused = true;
        view.unattended.queues = {view.queues.queues[0]};
        view.unattended.count = 3;
        view.growth.insert(QStringLiteral("rising"), 600);
        view.inboxes.inboxes = {{QStringLiteral("eve"), 5000, 300}, {QStringLiteral("busy"), 4000, 2}};
        view.bridges = {{QStringLiteral("shop"), true, {}, 3}, {QStringLiteral("archive"), false, {}, 0}};
        QCOMPARE(linesOf(view), (QByteArrayList{"The bridge archive is stuck -> bridge name=archive",
                                                "1 dead job in slow -> queues queue=slow,state=dead",
                                                "idle has no workers -> queues queue=idle",
                                                "2 other queues have no workers -> queues show=idle",
                                                "The backlog of rising grows -> queues queue=rising",
                                                "Jobs wait long in slow -> queues queue=slow",
                                                "The inbox eve is far behind -> queues inbox=eve",
                                                "The bridge shop has set messages aside -> bridge name=shop",
                                                "held is paused -> queues queue=held"}));
        QCOMPARE(judge(view).severity, VerdictSeverity::Critical);
    }

    void whatExpiresIsNamedOnce()
    {
        View view = seen();
        for (const char* node : {"n1", "n2"}) {
            const QByteArray status =
                test::json("{'expiries':[{'kind':'token','expires':1864000,'warning':'replace it'},"
                           "{'kind':'authority','expires':9000000,'warning':null}]}");
            QVariantMap map = QJsonDocument::fromJson(status).toVariant().toMap();
            map.insert(QStringLiteral("node_id"), QLatin1String(node));
            view.expiries += readExpiries(map);
        }
        QCOMPARE(judge(view).severity, VerdictSeverity::Warning);
        view.expiries.append({QStringLiteral("n2"), QStringLiteral("certificate"), view.nowTs + 7200, {}});
        QCOMPARE(linesOf(view), (QByteArrayList{"The certificate of n2 expires in 2 h -> node name=n2",
                                                "A token expires in 10 d 0 h -> access name=n1"}));
        QVERIFY(plain(judge(view).text).startsWith("The certificate of n2 expires in 2 h."));
        QCOMPARE(judge(view).severity, VerdictSeverity::Critical);
    }

    void theDiskThatIsFullFirstIsNamed()
    {
        View view = seen();
        const auto hear = [&](const char* status) {
            view.disks += readFillingDisk(QJsonDocument::fromJson(test::json(status)).toVariant().toMap());
        };
        hear("{'node_id':'n1','disk':{'full_in':900000,'advice':'keep less','warning':null}}");
        QCOMPARE(judge(view).severity, VerdictSeverity::Good);
        hear("{'node_id':'n2','disk':{'full_in':7200,'advice':'keep less','warning':'soon'}}");
        QCOMPARE(linesOf(view), QByteArrayList{"The disk of n2 is full in 2 h -> storage"});
        QCOMPARE(plain(judge(view).concerns.first().detail), "keep less");
        QCOMPARE(judge(view).severity, VerdictSeverity::Warning);
        hear("{'node_id':'n3','disk':{'full_in':600,'advice':'keep less','warning':'soon'}}");
        QCOMPARE(linesOf(view), QByteArrayList{"The disk of n3 is full in 10 min -> storage"});
        QCOMPARE(judge(view).severity, VerdictSeverity::Critical);
    }

    void whatIsNotSeenIsNotCalledWell()
    {
        QList<View> views(6, seen({queueWith("orders", 1)}));
        views[0].led = false;
        views[1].queues = readQueuePage(replyOf(403, "{'reason':'no right'}"));
        views[2].queues = readQueuePage(replyOf(503, ""));
        views[3].queues = readQueuePage(replyOf(200, "{'queues':[{'queue':'a'}]}"));
        views[4].inboxes = readInboxPage(replyOf(403, "{}"));
        views[5].inboxes = readInboxPage(replyOf(200, "{'count':9,'inboxes':[{'recipient':'a'}]}"));
        for (const View& view : views)
            QCOMPARE(judge(view).severity, VerdictSeverity::Neutral);
        QCOMPARE(plain(judge(views[1]).text), "Whether the work is being done is hidden from this token.");
        QCOMPARE(linesOf(views[3]), QByteArrayList{"The leader runs an older version ->"});
    }

    void aNameIsCutAndTakenAsItIs()
    {
        View view = seen({queueWith("%1\n\u2069", 0, 1)});
        view.queues.queues[0].name += QString(100'000, u'x');
        const QString text = judge(view).concerns.first().text;
        QVERIFY(text.size() < 80);
        QVERIFY(text.startsWith(u"1 dead job in \u2068%1 xx"));
        QCOMPARE(text.count(QChar(0x2069)), 1);
    }

    void aBacklogGrowsButABurstDoesNot()
    {
        Growth growth;
        for (int second = 0; second <= 90; second += 5) {
            QueueLoad counting = queueWith("counting", second * 100);
            counting.counted = false;
            growth.note({queueWith("rising", second * 10), queueWith("burst", second < 85 ? 0 : 5000),
                         queueWith("draining", 9000 - second), counting},
                        second);
            QCOMPARE(growth.perMinute().size(), second < 20 ? 0 : 1);
            QCOMPARE(growth.isEarly(), second < 20);
        }
        QCOMPARE(growth.perMinute().value(QStringLiteral("rising")), 600);
    }

    void aBacklogIsNotCalledWellBeforeItWasWatched()
    {
        View view = seen({queueWith("orders", 800)});
        view.early = true;
        QCOMPARE(judge(view).severity, VerdictSeverity::Neutral);
        QCOMPARE(plain(judge(view).text),
                 "800 jobs wait, and none is dead. Watching whether the backlog grows.");
    }

    void theHeadlineBeginsWithTheWorse()
    {
        const Sentence healthy{QStringLiteral("Healthy."), VerdictSeverity::Good};
        const Sentence down{QStringLiteral("No leader."), VerdictSeverity::Critical};
        const Sentence dead{QStringLiteral("Dead jobs."), VerdictSeverity::Warning};
        QCOMPARE(headline(healthy, {QStringLiteral("Done."), VerdictSeverity::Good}), healthy);
        QCOMPARE(plain(headline(healthy, dead).text), "Dead jobs. The nodes are healthy.");
        QCOMPARE(headline(healthy, dead).severity, VerdictSeverity::Warning);
        QCOMPARE(plain(headline(down, dead).text), "No leader. Dead jobs.");
    }

    void aClusterWithoutWaitingJobsIsAskedOnceARound()
    {
        test::FakeNode node([](const test::FakeRequest&) {
            return test::answer(200, test::json("{'queues':[],'sums':{},'inboxes':[],'matching':0}"));
        });
        Requests requests;
        int rounds = 0;
        Poll poll(requests, [&] { ++rounds; });
        poll.ask(node.url());
        poll.ask(node.url());
        QTRY_COMPARE_WITH_TIMEOUT(rounds, 2, test::patienceMs); // one of queues, one of inboxes
        QCOMPARE(node.requests.size(), 2);
    }

    void aNewLeaderIsAskedAtOnce()
    {
        const auto empty = [](const test::FakeRequest&) { return test::answer(200, "{\"queues\":[]}"); };
        test::FakeNode old(empty);
        test::FakeNode next(empty);
        old.freeze();
        Requests requests;
        Poll poll(requests, [] {});
        poll.ask(old.url());
        poll.ask(next.url());
        QTRY_COMPARE_WITH_TIMEOUT(poll.view().queues.sight, Sight::Seen, test::patienceMs);
    }

    void whatIsHiddenHasItsIcon()
    {
        test::FakeNode node([](const test::FakeRequest& request) {
            if (!request.target.startsWith("/status"))
                return test::answer(403, "{}");
            return test::answer(200, test::json("{'node_id':'n1','version':'" DSMSG_VERSION "','peers':[],"
                                                "'consensus':{'role':'Leader','current_term':1}}"));
        });
        Requests requests;
        ClusterMonitor cluster(requests);
        WorkWatch watch(cluster);
        cluster.connectTo({node.url()});
        QTRY_VERIFY_WITH_TIMEOUT(watch.concerns()->count() > 0, test::patienceMs);
        QCOMPARE(watch.concerns()->get(0)[QStringLiteral("iconName")].toString(), QStringLiteral("eye-off"));
    }

    void anOlderNodeIsAskedForAllItsQueues()
    {
        test::FakeNode node([](const test::FakeRequest& request) {
            QByteArrayList queues(20, test::json("{'queue':'a'}"));
            if (request.target.endsWith("limit=1000"))
                queues.append(test::json("{'queue':'z','dead':7}"));
            return test::answer(200, "{\"queues\":[" + queues.join(',') + "]}");
        });
        Requests requests;
        Poll poll(requests, [] {});
        poll.ask(node.url());
        QTRY_COMPARE_WITH_TIMEOUT(poll.view().queues.sight, Sight::Seen, test::patienceMs);
        QCOMPARE(linesOf(poll.view()).first(), "7 dead jobs in z -> queues queue=z,state=dead");
    }
};

} // namespace dsmsg::monitor::work

DSMSG_SUITE(dsmsg::monitor::work::TestWork)
#include "tst_work.moc"
