// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg queue`, `dsmsg job` and `dsmsg schedule`: what they ask through QueueAdmin, and what they show. Also
// the priority and the group in `dsmsg send`, and the reason and max_time in `dsmsg work`.
#include <QTest>

#include "RunCli.h"
#include "Taker.h"
#include "tests/support/Suite.h"

using namespace dsmsg::test;
using namespace Qt::StringLiterals;

namespace {

/// A job with these further members.
QByteArray jobWith(const char* members, int seq = 7)
{
    return json("{'msg_id':'m','corrected_ts':1.5,'payload':1.0,'seq':") + QByteArray::number(seq) + ',' +
           json(members) + '}';
}

/// Hands out one job, and keeps its result. Extensions are cut to nothing, and then lost.
struct OneJobQueue
{
    FakeNode node{[this](const FakeRequest& request) { return serve(request); }};
    QByteArray job;
    int extensions = 0;
    QJsonObject settled{};

    FakeReply serve(const FakeRequest& request)
    {
        const QJsonObject body = QJsonDocument::fromJson(request.body).object();
        if (request.target.endsWith("/take"))
            return answer(200, json("{'queue':'q','messages':[") + std::exchange(job, {}) + "]}");
        const char* result = "{'lease':'l','status':'ok','state':'done'}";
        if (!request.body.contains("extend"))
            settled = body;
        else
            result = ++extensions == 1 ? "{'lease':'l','status':'ok','expires_in':0}"
                                       : "{'lease':'l','status':'lost'}";
        return answer(200, json("{'queue':'q','results':[") + json(result) + "]}");
    }
    int work(const QString& command)
    {
        return run(words("work q --drain --send-output next --exec") << command, {}, node.url().toString())
            .code;
    }
    QString result(const char* member) const
    {
        return settled["results"_L1][0][QLatin1String(member)].toString();
    }
};

} // namespace

class TestCliQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachCommandMakesItsRequest_data()
    {
        QTest::addColumn<QByteArray>("request");
        const auto row = [](const char* command, const char* request) {
            QTest::newRow(command) << json(request);
        };
        row("queue --search a+b&c --sort WORST --offset 5 --limit 2",
            "GET /queues?limit=2&offset=5&search=a%2Bb%26c&sort=worst ");
        row("inbox --list --search a+b --sort name --offset 5",
            "GET /inboxes?limit=50&search=a%2Bb&sort=name&offset=5 ");
        row("queue a/b --pause", "PUT /queue/a%2Fb {'paused':true}");
        row("queue q --resume --concurrency 0", "PUT /queue/q {'concurrency':0,'paused':false}");
        row("queue q --rate 10", "PUT /queue/q {'rate':10,'rate_period':1}");
        row("queue q --rate 100/m --max-time 1h",
            "PUT /queue/q {'max_time':3600,'rate':100,'rate_period':60}");
        row("queue q --attempts 3 --backoff 0.5,5m --lease 2m --on-dead hold",
            "PUT /queue/q {'attempts':3,'backoff':[0.5,300],'lease':120,'on_dead':'hold'}");
        row("queue q --revive 4 5", "POST /queue/q/revive {'seqs':[4,5]}");
        row("queue q --revive --reason 503", "POST /queue/q/revive {'reason':'503'}");
        row("queue q --purge-dead --reason a&b --yes", "DELETE /queue/q?only=dead&reason=a%26b ");
        row("queue q --dead --reason x", "GET /queue/q/jobs?limit=50&state=dead&reason=x ");
        row("job q --state blocked --after c", "GET /queue/q/jobs?limit=50&state=blocked&after=c ");
        row("job q 12", "GET /queue/q/job?id=12 ");
        row("job q --seq 12", "GET /queue/q/job?seq=12 ");
        row("job q m --cancel", "POST /queue/q/job {'id':'m','do':'cancel'}");
        row("job q --seq 7 --run", "POST /queue/q/job {'seq':7,'do':'run'}");
        row("job q m --delay 2m", "POST /queue/q/job {'id':'m','do':'reschedule','delay':120.000000}");
        row("job q m --at 4000000000",
            "POST /queue/q/job {'id':'m','do':'reschedule','at':4000000000.000000}");
        row("schedule set q n --cron @daily",
            "PUT /queue/q/schedules {'name':'n','cron':'@daily','message':{}}");
        row("schedule set q n --cron @daily --timezone Asia/Tokyo --missed skip --priority -2 --group g --value 1.0",
            "PUT /queue/q/schedules {'name':'n','cron':'@daily','timezone':'Asia/Tokyo','missed':'skip',"
            "'message':{'priority':-2,'group':'g','payload':1.0}}");
        row("schedule list q", "GET /queue/q/schedules ");
        row("schedule remove q a&b", "DELETE /queue/q/schedules?name=a%26b ");
    }
    void eachCommandMakesItsRequest()
    {
        QFETCH(const QByteArray, request);
        const FakeNode node(always(answer(409, json("{'reason':'not now'}"))));
        const Ran ran = run(words(QTest::currentDataTag()), {}, node.url().toString());
        QVERIFY2(ran.code == 1 && ran.err.contains("not now"_L1), qPrintable(ran.err));
        QByteArrayList asked;
        for (const FakeRequest& one : node.requests)
            asked.append(one.method + ' ' + one.target + ' ' + one.body);
        asked.removeIf(
            [](const QByteArray& one) { return one == "GET /queue/q " || one == "GET /queue/a%2Fb "; });
        QCOMPARE(asked, QByteArrayList{request});
    }

    void aWrongCommandLineAsksNothing()
    {
        const FakeNode node(always(answer(200, "{}")));
        for (const char* command : {"queue q --purge --reason x",
                                    "queue q --purge-dead --reason=",
                                    "queue q --pause --resume",
                                    "queue --pause",
                                    "queue q --search x",
                                    "queue q --rate 5/0",
                                    "queue q --rate 1.5",
                                    "inbox a --sort name",
                                    "job q",
                                    "job q m --seq 1",
                                    "job q --state dead --cancel",
                                    "job q m --run --delay 1",
                                    "job q m --at 2h",
                                    "job q m --reason x",
                                    "schedule set q n",
                                    "schedule list q --cron @daily",
                                    "schedule remove q",
                                    "send --to q --priority 10 hi",
                                    "send --to all --group g hi",
                                    "send --ndjson --priority 1"})
            QVERIFY2(run(words(command), {}, node.url().toString()).code == 2, command);
        QVERIFY(node.requests.isEmpty());
    }

    void anAnswerOfAnotherProgramIsNoSuccess()
    {
        const FakeNode node(always(answer(200, json("{'status':'ok'}"))));
        for (const char* command :
             {"queue", "queue q", "queue q --pause", "queue q --purge --yes", "job q m --cancel",
              "job q --state dead", "schedule list q", "schedule set q n --cron @daily"})
            QVERIFY2(run(words(command), {}, node.url().toString()).code == 3, command);
    }

    void numbersAndLimitsAreShown()
    {
        const QByteArray queue =
            json("{'queue':'q','ready':1,'leased':2,'delayed':3,'blocked':4,'dead':5,'paused':true,"
                 "'totals':{'sent':6000,'done':7,'retried':8,'dead':9,'dropped':10},'settings':{'backoff':[],"
                 "'paused':true,'concurrency':20,'rate':100,'rate_period':60,'max_time':0}}");
        const FakeNode node([&queue](const FakeRequest& request) {
            return answer(200, request.target == "/queue/q" ? queue
                                                            : json("{'more':true,'queues':[") + queue + "]}");
        });
        const QString one = run(words("queue q"), {}, node.url().toString()).out;
        for (const char* text :
             {"3 delayed, 5 dead, 4 blocked\n", "6 000 sent, 7 done, 8 retried, 9 dead, 10 dropped\n",
              "at most 20 leased, 100 in 60 s\npaused"})
            QVERIFY2(one.contains(QLatin1String(text)), qPrintable(one));
        const Ran all = run(words("queue --offset 3"), {}, node.url().toString());
        QVERIFY2(all.out.simplified().endsWith("q 1 2 3 5 - 4 7 paused"_L1), qPrintable(all.out));
        QVERIFY2(all.err.contains("--offset 4"_L1), qPrintable(all.err));
    }

    void aReasonHasItsLinesAndCannotDriveTheTerminal()
    {
        const FakeNode node(always(answer(
            200, json("{'job':") +
                     jobWith("'state':'dead','attempts':2,'reason':'a\\r\\n\\tb\\u001b[2J\\nstate'") + '}')));
        const QString shown = run(words("job q m"), {}, node.url().toString()).out;
        QVERIFY2(shown.contains("state     dead\nattempts  2\n"_L1) &&
                     shown.endsWith("reason    a\n              b\\u001b[2J\n          state\n"_L1),
                 qPrintable(shown));
    }

    void aListGoesOnThroughEmptyPagesAndCanBeSentAgain()
    {
        const char* dead = "'state':'dead','attempts':1,'reason':'x','due':null,'priority':3,'group':'g'";
        QByteArrayList pages{jobWith(dead, 1), {}, jobWith(dead, 2)};
        const FakeNode node([&pages](const FakeRequest& request) {
            if (request.target == "/queue/q")
                return answer(200, json("{'exists':true}"));
            return answer(200, json("{'more':true,'next_after':'c','jobs':[") + pages.takeFirst() + "]}");
        });
        const Ran ran = run(words("job q --state dead --limit 2 --json"), {}, node.url().toString());
        QCOMPARE(node.requests.last().target, "/queue/q/jobs?limit=1&state=dead&after=c");
        QVERIFY2(ran.err.contains("--after c"_L1), qPrintable(ran.err));
        Taker taker;
        QCOMPARE(run(words("send --to all --ndjson"), ran.out.toUtf8(), taker.node.url().toString()).code, 0);
        QCOMPARE(taker.taken.size(), 2);
        QCOMPARE(taker.taken.last()["priority"_L1].toInt(), 3);
        QCOMPARE(taker.taken.last()["group"_L1].toString(), u"g"_s);
    }

    void priorityAndGroupAreSent()
    {
        Taker taker;
        const QString node = taker.node.url().toString();
        run(words("send --to q --priority -3 --group g{{n}} --repeat 1 hi"), {}, node);
        run(words("send --to q --priority 5 --group g --import -"),
            json("{'payload':1}\n{'payload':2,'priority':0,'group':'own'}\n{'payload':3,'priority':9}\n"),
            node);
        for (const char* wrong : {"1.5}\n", "'9'}\n", "10}\n"})
            QCOMPARE(
                run(words("send --to q --ndjson"), json("{'payload':1,'priority':") + json(wrong), node).code,
                1);
        QStringList sent;
        for (const QJsonObject& message : std::as_const(taker.taken))
            sent.append(message["group"_L1].toString() + u':' +
                        QString::number(message["priority"_L1].toInt()));
        QCOMPARE(sent, words("g1:-3 g:5 own:0 g:9"));
    }

    void aCommandAndItsOutputGetPriorityAndGroup()
    {
        OneJobQueue queue{.job =
                              jobWith("'lease':'l','attempt':1,'expires_in':600,'priority':-4,'group':'g'")};
        QCOMPARE(queue.work(u"echo $DSMSG_PRIORITY $DSMSG_GROUP"_s), 0);
        const QJsonValue sent = std::as_const(queue.settled)["send"_L1][0];
        QCOMPARE(sent["payload"_L1].toString(), u"-4 g"_s);
        QCOMPARE(sent["priority"_L1].toInt(), -4);
        QCOMPARE(sent["group"_L1].toString(), u"g"_s);
    }

    void theReasonIsTheBeginningAndTheEndOfStderr()
    {
        OneJobQueue queue{.job = jobWith("'lease':'l','attempt':1,'expires_in':600")};
        QCOMPARE(queue.work(u"seq 20000 >&2; exit 1"_s), 0);
        const QString reason = queue.result("reason");
        QVERIFY2(reason.startsWith("1\n2\n"_L1) && reason.endsWith("\n19999\n20000"_L1), qPrintable(reason));
        QCOMPARE(reason.size(), 4096);
    }

    void aCommandIsEndedAtTheLongestTime()
    {
        OneJobQueue queue{.job = jobWith("'lease':'l','attempt':1,'expires_in':0.1,'time_left':0.1")};
        QCOMPARE(queue.work(u"sleep 600"_s), 0);
        QCOMPARE(queue.result("do"), u"retry"_s);
        QCOMPARE(queue.result("reason"), u"the command ran longer than the queue allows"_s);
    }
};

DSMSG_SUITE(TestCliQueue)
#include "tst_cli_queue.moc"
