// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg watch`, `collect` and `doctor` as a script uses them, and what a terminal sees of `watch`.
#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>
#include <QTemporaryDir>
#include <QTest>
#include <QXmlStreamReader>

#include "RunCli.h"
#include "ShortLimit.h"
#include "Terminal.h"
#include "tests/support/Files.h"
#include "tests/support/Paths.h"
#include "tests/support/StuckPipe.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg::test;

namespace {

QByteArray status(const char* role, int seq)
{
    return json("{'node_id':'n1','version':'0.1.0','replication_mode':'sync_quorum','committed_seq':") +
           QByteArray::number(seq) +
           json(
               ",'commit_index':7,'applied_index':7,'peer_status':{'http://a':{'alive':true},'http://b':{'alive':false}},"
               "'consensus':{'role':'") +
           role +
           json(
               "','current_term':3,'leader_id':'n1','cluster_id':'c1'},'time_sync':{'synchronized':true,'clock_offset':"
               "0.001,'bound':0.002},'explain':'<b>why</b>'}");
}

/// A node that knows its status and nothing else; the role changes after `changeAfter` questions.
FakeNode::Script node(int changeAfter = 1'000'000)
{
    return [asked = 0, changeAfter](const FakeRequest& request) mutable {
        if (request.target != "/status" && request.target != "/heartbeat")
            return answer(404, json("{'reason':'no such path'}"));
        ++asked;
        return answer(200, status(asked > changeAfter ? "Follower" : "Leader", 100 * asked));
    };
}

} // namespace

class TestCliTools : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void wrongUsage()
    {
        for (const char* line :
             {"watch extra", "watch --every x", "watch --count 0", "collect extra", "collect --duration -1",
              "doctor a b", "doctor --ports 0", "doctor --ports 8000,x"})
            QCOMPARE(run(words(line)).code, 2);
    }

    void watchAppendsTablesWithoutATerminal()
    {
        FakeNode n1(node());
        const QString nodes = n1.url().toString() + QLatin1Char(',') + deadUrl().toString();
        const Ran ran = run(words("watch --count 3 --every 0.2"), {}, nodes);
        QCOMPARE(ran.code, 3); // one of two is no majority
        QCOMPARE(ran.out.count(QLatin1String("node ")), 3);
        QVERIFY2(ran.out.contains(QLatin1String("Leader")) && ran.out.contains(QLatin1String("no answer")),
                 qPrintable(ran.out));
        QVERIFY(ran.out.contains(QLatin1String("1.000 ms")) && ran.out.contains(QLatin1String("1/2")));
        QVERIFY(!ran.out.contains(QChar(0x1b)));
        QCOMPARE(run(words("watch --count 1"), {}, n1.url().toString()).code, 0);
    }

    void watchKeepsTheLastFiguresOfASilentNode()
    {
        int asked = 0;
        FakeNode n1([&asked](const FakeRequest&) {
            FakeReply reply = answer(200, status("Leader", 4711));
            if (++asked > 1)
                reply.then = FakeReply::Then::Vanish;
            return reply;
        });
        const Ran ran = run(words("watch --count 8 --every 0.4"), {}, n1.url().toString());
        QCOMPARE(ran.code, 3);
        const QString last = ran.out.section(QStringLiteral("node "), -1);
        QVERIFY2(last.contains(QLatin1String("4 711")) && last.contains(QLatin1String(" s ago")),
                 qPrintable(last));
    }

    void watchSpeaksJson()
    {
        FakeNode n1(node());
        const QString nodes = n1.url().toString() + QLatin1Char(',') + deadUrl().toString();
        const QList<QJsonObject> lines =
            objects(run(words("watch --count 2 --every 0.2 --json"), {}, nodes).out);
        QVERIFY(lines.size() >= 4);
        for (const QJsonObject& line : lines) {
            const bool answered = line.value(QLatin1String("answered")).toBool();
            QVERIFY(line.value(QLatin1String("ts")).isDouble());
            QCOMPARE(line.contains(QLatin1String("status")), answered);
            QCOMPARE(line.contains(QLatin1String("reason")), !answered);
        }
    }

    void aReaderThatStandsStillKeepsNobodyFromStopping_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<int>("questions"); // until it has an answer to write
        QTest::addColumn<bool>("writesOnlyAtItsEnd");
        QTest::newRow("watch") << QStringLiteral("watch --every 0.1 --json") << 1 << false;
        QTest::newRow("collect") << QStringLiteral("collect --duration 30 --json") << 2 << true;
    }

    void aReaderThatStandsStillKeepsNobodyFromStopping()
    {
        QFETCH(const QString, line);
        QFETCH(const int, questions);
        QFETCH(const bool, writesOnlyAtItsEnd);
        int asked = 0;
        FakeNode n1([&asked](const FakeRequest&) {
            ++asked;
            return answer(200, status("Leader", 1));
        });
        QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("pipe"));
        const StuckPipe reader(path);
        QVERIFY(reader.full());
        QProcess program;
        program.setStandardOutputFile(path);
        program.start(programPath("dsmsg"), line.split(QLatin1Char(' ')) +
                                                QStringList{QStringLiteral("--node"), n1.url().toString()});
        QTRY_VERIFY(asked >= questions);
        // A signal before its first write ends watch in good order. Only the wait for the reader polls a
        // single descriptor, which the second argument of its system call shows.
        const auto awaitsReader = [&program] {
            QFile call(QStringLiteral("/proc/%1/syscall").arg(program.processId()));
            return call.open(QIODevice::ReadOnly) && call.readAll().split(' ').value(2) == "0x1";
        };
        QTRY_VERIFY(writesOnlyAtItsEnd || awaitsReader());
        program.terminate();
        QTRY_COMPARE(program.state(), QProcess::NotRunning);
        QCOMPARE(program.exitStatus(), QProcess::NormalExit);
        QCOMPARE(program.exitCode(), 130);
    }

    void watchGivesTheTerminalBack_data()
    {
        QTest::addColumn<bool>("byKey");
        QTest::newRow("q") << true;
        QTest::newRow("signal") << false;
    }

    void watchGivesTheTerminalBack()
    {
        QFETCH(bool, byKey);
        FakeNode n1(node());
        Terminal terminal(words("watch --every 0.2 --node") << n1.url().toString());
        QVERIFY2(terminal.awaitText("q quits"), terminal.seen);
        QVERIFY(terminal.seen.contains("\x1b[?1049h") && terminal.seen.contains("\x1b[?25l"));
        QVERIFY(!terminal.isAsBefore());
        byKey ? terminal.type("q") : terminal.interrupt();
        QCOMPARE(terminal.awaitEnd(), 0);
        QVERIFY(terminal.isAsBefore());
        const qsizetype back = terminal.seen.lastIndexOf("\x1b[?1049l");
        QVERIFY(back > 0 && terminal.seen.contains("\x1b[?25h"));
        // The last figures stay where the shell goes on.
        QVERIFY(terminal.seen.mid(back).contains("Leader"));
        // Cut to the terminal's 60 columns: the last column of the table is beyond them.
        QVERIFY(!terminal.seen.left(back).contains("seen"));
    }

    void collectWritesWhatItSaw()
    {
        for (ShortLimit limit(3000); limit.nextRun();) {
            FakeNode n1(node(2));
            QTemporaryDir folder;
            const QString out = folder.filePath(QStringLiteral("report.json")),
                          html = folder.filePath(QStringLiteral("report.html"));
            const QString dead = deadUrl().toString();
            const Ran ran = run({QStringLiteral("collect"), QStringLiteral("--duration"),
                                 QStringLiteral("%1ms").arg(limit.value().count()), QStringLiteral("--out"),
                                 out, QStringLiteral("--html"), html},
                                {}, n1.url().toString() + QLatin1Char(',') + dead);
            if (limit.growsIf(ran.err.contains(QLatin1String("no node answered"))))
                continue;
            QCOMPARE(ran.code, 0);
            QCOMPARE(ran.out, out + QLatin1Char('\n') + html + QLatin1Char('\n'));
            const QJsonObject report = QJsonDocument::fromJson(readFile(out)).object();
            const QJsonArray nodes = report.value(QLatin1String("nodes")).toArray();
            QCOMPARE(nodes.size(), 2);
            const QJsonArray samples = nodes[0].toObject().value(QLatin1String("samples")).toArray();
            if (limit.growsIf(samples.size() < 3))
                continue;
            QVERIFY2(samples.size() >= 3, qPrintable(QString::number(samples.size())));
            QCOMPARE(samples[0].toObject().value(QLatin1String("bound_ms")).toDouble(), 2.0);
            QVERIFY(!nodes[1].toObject().value(QLatin1String("problem")).toString().isEmpty());
            // What the node does not have is said, not left out.
            const QJsonObject metrics = nodes[0]
                                            .toObject()
                                            .value(QLatin1String("routes"))
                                            .toObject()
                                            .value(QLatin1String("/metrics"))
                                            .toObject();
            QCOMPARE(metrics.value(QLatin1String("answered")).toBool(true), false);
            const QString events =
                QString::fromUtf8(QJsonDocument(report.value(QLatin1String("events")).toArray()).toJson());
            QVERIFY2(events.contains(QLatin1String("Follower, was Leader")) &&
                         events.contains(QLatin1String("does not answer")),
                     qPrintable(events));

            const QByteArray text = readFile(html);
            QVERIFY(text.contains("prefers-color-scheme") && !text.contains("<b>why</b>") &&
                    !text.contains("<script"));
            QVERIFY(!text.contains("src=") && !text.contains("@import") && !text.contains("url("));
            QCOMPARE(text.count("<svg"), 3);
            // The charts are well-formed.
            for (qsizetype at = text.indexOf("<svg"); at >= 0; at = text.indexOf("<svg", at + 1)) {
                QXmlStreamReader xml(text.mid(at, text.indexOf("</svg>", at) + 6 - at));
                while (!xml.atEnd())
                    xml.readNext();
                QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
            }
            QVERIFY(!text.contains("nan") && !text.contains("inf\""));
        }
    }

    void collectNeedsSomebodyToAnswer()
    {
        const Ran ran = run(words("collect --duration 0.5 --json"), {}, deadUrl().toString());
        QCOMPARE(ran.code, 3);
        QVERIFY(ran.out.isEmpty() && ran.err.contains(QLatin1String("no node answered")));
    }

    void doctorSaysWhatItFound()
    {
        FakeNode n1(node());
        QTemporaryDir folder;
        const Ran ran = run({QStringLiteral("doctor"), folder.path(), QStringLiteral("--json"),
                             QStringLiteral("--ports"), QString::number(n1.url().port())},
                            {}, n1.url().toString() + QLatin1Char(',') + deadUrl().toString());
        QSet<QString> areas;
        for (const QJsonObject& finding : objects(ran.out)) {
            areas.insert(finding.value(QLatin1String("area")).toString());
            const QString level = finding.value(QLatin1String("level")).toString();
            QVERIFY2(level == QLatin1String("ok") ||
                         !finding.value(QLatin1String("advice")).toString().isEmpty(),
                     qPrintable(finding.value(QLatin1String("name")).toString()));
            if (finding.value(QLatin1String("name")).toString() == QLatin1String("fdatasync"))
                QVERIFY(
                    finding.value(QLatin1String("figures")).toObject().value(QLatin1String("count")).toInt() >
                    0);
        }
        QCOMPARE(areas,
                 (QSet<QString>{QStringLiteral("disk"), QStringLiteral("clock"), QStringLiteral("limits"),
                                QStringLiteral("machine"), QStringLiteral("ports"), QStringLiteral("cluster"),
                                QStringLiteral("timeouts")}));
        // A node is down, and one of two leads nobody: that is bad.
        QCOMPARE(ran.code, 1);
        QVERIFY(ran.out.contains(QLatin1String("a dsmsg node has it")));
        QVERIFY(QDir(folder.path()).isEmpty(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot));
    }

    void doctorSeesMemoryForWhatItIs()
    {
        const QString memory = QStringLiteral("/dev/shm");
        if (!QFileInfo(memory).isWritable())
            QSKIP("/dev/shm is not writable");
        const Ran ran = run({QStringLiteral("doctor"), memory, QStringLiteral("--json")});
        QCOMPARE(ran.code, 1);
        QVERIFY2(ran.out.contains(QLatin1String("a restart of the machine deletes all messages")),
                 qPrintable(ran.out));
        const Ran none = run(words("doctor /nowhere/at/all --json"));
        QCOMPARE(none.code, 1);
        QVERIFY(none.out.contains(QLatin1String("is not a directory")));
    }

    /// The user sees which message will be removed.
    void aMessageIsShownBeforeItIsRemoved()
    {
        FakeNode leader([](const FakeRequest& request) {
            if (request.target.startsWith("/find"))
                return answer(200, json("{'messages':[{'seq':7,'jobs':[{'queue':'bob','state':'dead'}]}]}"));
            return request.method == "GET"
                       ? answer(200,
                                json("{'messages':[{'seq':7,'delivery_seq':7,'msg_id':'i','sender':'eve',"
                                     "'recipient':'bob','corrected_ts':1.5,'payload':'hello'}]}"))
                       : answer(200, json("{'status':'ok','seq':7,'already_removed':false}"));
        });
        const QStringList remove = words("messages --remove 7 --node") + QStringList{leader.url().toString()};
        {
            Terminal terminal(remove);
            QVERIFY2(terminal.awaitText("[y/N]"), terminal.seen.constData());
            QVERIFY(terminal.seen.contains("eve -> bob"));
            terminal.type("n\n");
            QCOMPARE(terminal.awaitEnd(), 1);
        }
        QCOMPARE(run(remove).code, 2);
        QCOMPARE(leader.requests.size(), 3);
        Terminal terminal(remove + QStringList{QStringLiteral("--yes")});
        QCOMPARE(terminal.awaitEnd(), 0);
        QCOMPARE(leader.requests.size(), 4);
        QCOMPARE(leader.requests.last().method + ' ' + leader.requests.last().target,
                 QByteArray("DELETE /messages/7"));
    }

    /// Removal by a rule is final, so a user at a terminal gets a preview first. A script needs --yes.
    void aRuleOfRetentionIsAskedAboutOnATerminal()
    {
        FakeNode leader([](const FakeRequest& request) {
            return request.target.endsWith("/preview")
                       ? answer(200,
                                json("{'status':'ok','preview':true,'removes':{'messages':1234,'bytes':98765,"
                                     "'oldest':1700000000,'newest':1700000009,'recipients':{'bob':1230,"
                                     "'eve':4},'of_others':0,'complete':true},'waits':null}"))
                       : answer(200, json("{'status':'ok'}"));
        });
        const QStringList rule =
            words("retention --max-age 30d --node") + QStringList{leader.url().toString()};
        const auto isSet = [&] {
            return std::ranges::any_of(leader.requests, [](const FakeRequest& request) {
                return request.method == "POST" && request.target == "/cluster/retention";
            });
        };
        {
            Terminal terminal(rule);
            QVERIFY2(terminal.awaitText("[y/N]"), terminal.seen.constData());
            QVERIFY(terminal.seen.contains("1 234 messages") && terminal.seen.contains("to bob: 1 230"));
            terminal.type("n\n");
            QCOMPARE(terminal.awaitEnd(), 1);
            QVERIFY(!isSet());
        }
        const Ran dry = run(rule + QStringList{QStringLiteral("--dry-run"), QStringLiteral("--json")});
        QCOMPARE(dry.code, 0);
        QCOMPARE(objects(dry.out).value(0)[QLatin1String("removes")][QLatin1String("messages")].toInt(),
                 1234);
        const Ran refused = run(rule);
        QVERIFY2(refused.code == 2 && refused.err.contains(u"1 234 messages"), qPrintable(refused.err));
        QVERIFY(!isSet());
        {
            Terminal terminal(rule);
            QVERIFY(terminal.awaitText("[y/N]"));
            terminal.type("y\n");
            QCOMPARE(terminal.awaitEnd(), 0);
            QVERIFY(isSet());
        }
        const QStringList more{QStringLiteral("--yes")};
        for (const bool isScript : {true, false}) {
            leader.requests.clear();
            if (isScript) {
                QCOMPARE(run(rule + more).code, 0);
            } else {
                Terminal terminal(rule + more);
                QCOMPARE(terminal.awaitEnd(), 0);
            }
            QCOMPARE(leader.requests.size(), 3); // the rules before and after the new one, but no preview
            QVERIFY(isSet());
        }
    }
};

DSMSG_SUITE(TestCliTools)
#include "tst_cli_tools.moc"
