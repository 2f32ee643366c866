// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg inbox` feeding consumer programs: a message that was only read does not count as processed. Also its
// commands for cursors.
#include <algorithm>
#include <csignal>
#include <utility>

#include <sys/stat.h>

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include "RunCli.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg::test;

namespace {

/// One recipient's messages, seqs from 1 on, and its cursor.
struct Inbox
{
    FakeNode node{[this](const FakeRequest& request) { return serve(request); }};
    QList<QByteArray> payloads; ///< JSON
    QByteArray sender = "\"s\"";
    int cursor = 0;
    bool isSetBack = false; ///< once, when all is acknowledged
    QByteArray id = "i";
    QList<QByteArray> answers; ///< to the messages
    int answersRefused = 0;    ///< before one is taken

    explicit Inbox(int count)
    {
        for (int seq = 1; seq <= count; ++seq)
            payloads.append("\"p" + QByteArray::number(seq) + '"');
    }
    QString url() const { return node.url().toString(); }

    FakeReply serve(const FakeRequest& request)
    {
        if (request.target == "/send?ack=quorum") {
            if (answersRefused-- > 0)
                return answer(400, json("{'status':'bad_request','reason':'too long'}"));
            answers.append(request.body);
            return acknowledge(100);
        }
        if (request.method == "POST") {
            cursor = std::max(
                cursor, QJsonDocument::fromJson(request.body).object().value(QLatin1String("seq")).toInt());
            if (cursor == payloads.size() && std::exchange(isSetBack, false))
                cursor = 0;
            return answer(200, "{\"cursor\":" + QByteArray::number(cursor) + '}');
        }
        const bool waits = request.target.contains("wait=");
        if (cursor >= payloads.size() && waits)
            return {{}, FakeReply::Then::Silence};
        QByteArray messages;
        for (int seq = cursor + 1; seq <= payloads.size(); ++seq)
            messages += (messages.isEmpty() ? "" : ",") + json("{'seq':") + QByteArray::number(seq) +
                        json(",'delivery_seq':null,'ttl':60,'recipient':'a','corrected_ts':1.5,'msg_id':\"") +
                        id + json("\",'sender':") + sender + ",\"payload\":" + payloads[seq - 1] + '}';
        return answer(200, "{\"cursor\":" + QByteArray::number(cursor) + ",\"messages\":[" + messages + "]}");
    }
};

/// `dsmsg` is "$0", the node "$1" and a file that is not there "$2".
struct Shell
{
    QTemporaryDir folder;
    QString file = folder.filePath(QStringLiteral("file"));
    QProcess process;

    Shell(const char* script, const Inbox& inbox)
    {
        process.start(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), QString::fromUtf8(script),
                                                  programPath("dsmsg"), inbox.url(), file});
    }
    bool ended() const { return process.state() == QProcess::NotRunning; }
};

QStringList consuming(const QString& command)
{
    return words("inbox a -f --exec") + QStringList{command};
}

} // namespace

class TestCliInbox : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whatAReaderNeverTookStays()
    {
        Inbox inbox(40);
        Shell shell("\"$0\" inbox a -f --ack --json --node \"$1\" | { read -r _; read -r _; }", inbox);
        QTRY_VERIFY(shell.ended());
        QVERIFY2(inbox.cursor < 2, "the second was taken, and nobody knows what became of it");
    }

    /// A consumer that reads in blocks, as most programs do.
    void aReaderThatTakesAllGetsAll()
    {
        Inbox inbox(120);
        const QTemporaryDir folder;
        const QString taken = folder.filePath(QStringLiteral("taken"));
        QProcess consumer;
        QProcess reader;
        consumer.setStandardOutputProcess(&reader);
        reader.setStandardOutputFile(taken);
        consumer.start(programPath("dsmsg"),
                       words("inbox a -f --ack --json --node") + QStringList{inbox.url()});
        reader.start(QStringLiteral("cat"), QStringList());
        QTRY_COMPARE(inbox.cursor, 120);
        consumer.terminate();
        QTRY_COMPARE(reader.state(), QProcess::NotRunning);
        QFile file(taken);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll().count('\n'), 120);
    }

    /// Some consumers read the output of `dsmsg` only after it has exited.
    void aReaderMayWaitForTheEnd()
    {
        Inbox inbox(3);
        Shell shell("{ \"$0\" inbox a --ack --json --node \"$1\"; : >\"$2\"; } |"
                    " { while [ ! -e \"$2\" ]; do sleep 0.05; done; cat; }",
                    inbox);
        QTRY_VERIFY(shell.ended());
        QCOMPARE(shell.process.readAllStandardOutput().count('\n'), 3);
        QCOMPARE(inbox.cursor, 3);
    }

    /// A long poll is silent for longer than --timeout, so the first request checks that a node answers.
    void anEmptyInboxIsWaitedFor()
    {
        Inbox inbox(0);
        const Running consumer(consuming(QStringLiteral("cat")), inbox.url());
        QTRY_COMPARE_WITH_TIMEOUT(inbox.node.requests.size(), 2, patienceMs);
        QVERIFY(!inbox.node.requests.first().target.contains("wait="));
        QVERIFY(inbox.node.requests.last().target.contains("wait=30"));
    }

    /// Whatever is in a message, the shell does not see it.
    void aCommandGetsAMessageAsText()
    {
        Inbox inbox(0);
        inbox.sender = "\"$(echo no); 'x' \\\" *\"";
        inbox.payloads = {"\"`echo no`\\n$HOME\"", json("{'euro':1.50}")};
        const QString command =
            QStringLiteral("printf '%s <%s> ' \"$DSMSG_SEQ\" \"$DSMSG_SENDER\"; cat; echo");
        Running consumer(consuming(command), inbox.url());
        QTRY_COMPARE(inbox.cursor, 2);
        const QString sender = QStringLiteral("<$(echo no); 'x' \" *> ");
        QTRY_COMPARE(consumer.out(), QStringLiteral("1 ") + sender + QStringLiteral("`echo no`\n$HOME\n2 ") +
                                         sender + QStringLiteral("{\"euro\":1.50}\n"));
        consumer.signal(SIGTERM);
        QCOMPARE(consumer.wait(), 0);
    }

    void aCommandThatFailsIsRunAgain()
    {
        Inbox inbox(3);
        const QTemporaryDir folder;
        const QString command =
            QStringLiteral("cd '%1'; [ $DSMSG_SEQ != 2 ] || [ -e tried ] || { : >tried; exit 7; }; cat")
                .arg(folder.path());
        Running consumer(consuming(command), inbox.url());
        QTRY_COMPARE(inbox.cursor, 3);
        QCOMPARE(consumer.out(), QStringLiteral("p1p2p3"));
        QVERIFY2(consumer.err().contains(QLatin1String("seq 2: the command ended with exit code 7")),
                 qPrintable(consumer.err()));
    }

    /// After the cursor is set back, each message is processed exactly once more.
    void aCursorMayBeSetBackMeanwhile()
    {
        Inbox inbox(3);
        inbox.isSetBack = true;
        Running consumer(consuming(QStringLiteral("cat")), inbox.url());
        QTRY_COMPARE(inbox.cursor, 3);
        QCOMPARE(consumer.out(), QStringLiteral("p1p2p3p1p2p3"));
    }

    void retriesHaveABound()
    {
        Inbox inbox(3);
        const Ran ran = run(words("inbox a --retries 1 --json --exec") +
                                QStringList{QStringLiteral("cat; [ $DSMSG_SEQ != 2 ]")},
                            {}, inbox.url());
        QCOMPARE(ran.code, 1);
        QCOMPARE(ran.out.count(QLatin1String("\"seq\":2")), 2);
        QCOMPARE(ran.out.count(QLatin1Char('\n')), 3); // whole messages, a line each
        QCOMPARE(inbox.cursor, 1);
        QVERIFY2(ran.err.contains(QLatin1String("--ack-through 2")), qPrintable(ran.err));
    }

    /// The work is done once, however often its answer must be sent.
    void whatACommandPrintsIsTheAnswer()
    {
        Inbox inbox(1);
        inbox.answersRefused = 1;
        const Ran ran = run(words("inbox a --reply --exec") +
                                QStringList{QStringLiteral("echo worked >&2; cat; echo ' is 3'")},
                            {}, inbox.url());
        QCOMPARE(ran.code, 0);
        QCOMPARE(ran.out, QString());
        QCOMPARE(ran.err.count(QLatin1String("worked")), 1);
        QVERIFY2(ran.err.contains(QLatin1String("too long")) && ran.err.contains(QLatin1String("sent again")),
                 qPrintable(ran.err));
        QCOMPARE(inbox.cursor, 1);
        QCOMPARE(inbox.answers.size(), 1);
        const QJsonObject sent = QJsonDocument::fromJson(inbox.answers.first()).object();
        QCOMPARE(sent[QLatin1String("msg_id")].toString(), QStringLiteral("re:i"));
        QCOMPARE(sent[QLatin1String("sender")].toString(), QStringLiteral("a"));
        QCOMPARE(sent[QLatin1String("recipient")].toString(), QStringLiteral("s"));
        QCOMPARE(sent[QLatin1String("payload")].toString(), QStringLiteral("p1 is 3"));
        QCOMPARE(sent[QLatin1String("ttl")].toDouble(), 60.0);
    }

    void anObjectStaysOneInTheAnswer()
    {
        Inbox inbox(0);
        inbox.payloads = {json("{'euro':1.50}"), json("'0012'"), "12"};
        QCOMPARE(run(words("inbox a --reply --exec cat"), {}, inbox.url()).code, 0);
        QCOMPARE(inbox.answers.size(), 3);
        QVERIFY2(inbox.answers[0].contains(json("'payload':{'euro':1.50}")), inbox.answers[0].constData());
        QVERIFY2(inbox.answers[1].contains(json("'payload':'0012'")), inbox.answers[1].constData());
        QVERIFY2(inbox.answers[2].contains(json("'payload':'12'")), inbox.answers[2].constData());
    }

    /// The request may be answered later, and its id is needed to fetch that answer.
    void whoWaitsForAnAnswerMayLeave()
    {
        FakeNode node([](const FakeRequest& request) {
            return request.method == "POST" ? acknowledge(7) : FakeReply{{}, FakeReply::Then::Silence};
        });
        Running asker(words("request --to a --id q x"), node.url().toString());
        QTRY_VERIFY(!node.requests.isEmpty() && node.requests.last().method == "GET");
        QVERIFY(node.requests.last().target.contains("recipient=reply.q"));
        asker.signal(SIGTERM);
        QCOMPARE(asker.wait(), 130);
        QVERIFY2(asker.err().contains(QLatin1String("--id q")), qPrintable(asker.err()));
    }

    /// Two programs that answer answers would never stop.
    void notEverythingIsAnswered_data()
    {
        QTest::addColumn<QByteArray>("id");
        QTest::addColumn<QByteArray>("sender");
        QTest::newRow("an answer") << QByteArray("re:i") << QByteArray("\"s\"");
        QTest::newRow("from nobody") << QByteArray("i") << QByteArray("\"unknown\"");
        QTest::newRow("no room for the id") << QByteArray(251, 'i') << QByteArray("\"s\"");
    }
    void notEverythingIsAnswered()
    {
        QFETCH(const QByteArray, id);
        QFETCH(const QByteArray, sender);
        Inbox inbox(1);
        inbox.id = id;
        inbox.sender = sender;
        const Ran ran =
            run(words("inbox a --reply --exec") + QStringList{QStringLiteral("cat; echo")}, {}, inbox.url());
        QCOMPARE(ran.code, 0);
        QCOMPARE(ran.out, QStringLiteral("p1\n"));
        QCOMPARE(inbox.cursor, 1);
        QVERIFY(inbox.answers.isEmpty());
    }

    /// `dsmsg` itself uses a umask that leaves files to their owner only.
    void aCommandHasTheUmaskOfItsUser()
    {
        Inbox inbox(1);
        const mode_t before = ::umask(027);
        const Ran ran = run(words("inbox a --exec umask"), {}, inbox.url());
        ::umask(before);
        QCOMPARE(ran.out, QStringLiteral("0027\n"));
    }

    void aCommandMayFinishBeforeTheEnd()
    {
        Inbox inbox(3);
        const QTemporaryDir folder;
        const QString command =
            QStringLiteral("cd '%1'; echo begun; while [ ! -e go ]; do sleep 0.05; done").arg(folder.path());
        Running consumer(consuming(command), inbox.url());
        QTRY_COMPARE(consumer.out(), QStringLiteral("begun\n"));
        consumer.signal(SIGTERM);
        QFile go(folder.filePath(QStringLiteral("go")));
        QVERIFY(go.open(QIODevice::WriteOnly));
        QCOMPARE(consumer.wait(), 0);
        QCOMPARE(consumer.out(), QStringLiteral("begun\n"));
        QCOMPARE(inbox.cursor, 1);
    }

    void aSecondSignalEndsTheCommandToo()
    {
        Inbox inbox(3);
        const QTemporaryDir folder;
        // The shell would report its killed `sleep` to a closed pipe, and die of SIGPIPE.
        const QString command =
            QStringLiteral("exec 2>/dev/null; cd '%1'; trap ': >ended; exit 1' TERM; echo begun;"
                           " while :; do sleep 0.05; done")
                .arg(folder.path());
        Running consumer(consuming(command), inbox.url());
        QTRY_COMPARE(consumer.out(), QStringLiteral("begun\n"));
        consumer.signal(SIGTERM);
        QTRY_VERIFY(consumer.err().contains(QLatin1String("a second signal")));
        consumer.signal(SIGTERM);
        QCOMPARE(consumer.wait(), -1);
        QVERIFY(!consumer.running());
        QTRY_VERIFY(QFile::exists(folder.filePath(QStringLiteral("ended"))));
        QCOMPARE(inbox.cursor, 0);
    }

    void cursorsAreSetAndDeleted_data()
    {
        QTest::addColumn<QByteArray>("options");
        QTest::addColumn<QByteArray>("request");
        QTest::newRow("to a message")
            << QByteArray("--rewind 17") << QByteArray("POST /inbox/a%2Fb/cursor {\"seq\":16}");
        QTest::newRow("to the beginning")
            << QByteArray("--rewind start") << QByteArray("POST /inbox/a%2Fb/cursor {\"seq\":0}");
        QTest::newRow("to the end") << QByteArray("--rewind now")
                                    << QByteArray("POST /inbox/a%2Fb/cursor {\"seq\":\"last\"}");
        QTest::newRow("deleted") << QByteArray("--delete") << QByteArray("DELETE /inbox/a%2Fb ");
    }
    void cursorsAreSetAndDeleted()
    {
        QFETCH(const QByteArray, options);
        QFETCH(const QByteArray, request);
        const FakeNode node(always(answer(200, json("{'status':'ok','recipient':'a/b','cursor':16}"))));
        const Ran ran = run(words("inbox a/b --yes") + words(options.constData()), {}, node.url().toString());
        QCOMPARE(ran.code, 0);
        const FakeRequest& asked = node.requests.last();
        QCOMPARE(asked.method + ' ' + asked.target + ' ' + asked.body, request);
    }

    void cursorsAreListed()
    {
        const FakeNode node(
            always(answer(200, json("{'count':2,'count_max':50000,'last_seq':4711,"
                                    "'inboxes':[{'recipient':'eve','cursor':12,'lag':7,'oldest_age':5400.9},"
                                    "{'recipient':'of an older node','cursor':13}]}"))));
        const Ran ran = run(words("inbox --list --limit 1"), {}, node.url().toString());
        QCOMPARE(ran.code, 0);
        QCOMPARE(node.requests.first().target, QByteArray("/inboxes?limit=1"));
        QVERIFY2(ran.out.contains(QRegularExpression(QStringLiteral("eve +12 +4 711 +7 +90m"))) &&
                     ran.out.contains(QLatin1String("2 of at most 50 000")),
                 qPrintable(ran.out));
    }
};

DSMSG_SUITE(TestCliInbox)
#include "tst_cli_inbox.moc"
