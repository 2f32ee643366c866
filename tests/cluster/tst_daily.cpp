// SPDX-License-Identifier: GPL-3.0-or-later
//
// What people do every day with a message system has one short command each: they are run here as typed, on
// real nodes.
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>

#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClientProgram.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestDaily : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void aMessageIsRemovedEverywhere();
    void anInboxIsPurged();
    void aQuestionIsAnswered();

private:
    /// Runs `dsmsg` with `words`, split at blanks, and the arguments `more`, which may hold blanks.
    ClientRun dsmsg(const char* words, const QStringList& more = {})
    {
        return runClient(QString::fromUtf8(words).split(QLatin1Char(' ')) + more +
                         QStringList{QStringLiteral("--node"), cluster().urls().join(QLatin1Char(','))});
    }
    QByteArray get(int node, const char* target)
    {
        return cluster().client(node).http().get(target, Milliseconds(patienceMs)).body;
    }
};

void TestDaily::aMessageIsRemovedEverywhere()
{
    ClusterOptions options = forwarding();
    options.arguments[options.arguments.indexOf(QStringLiteral("--ordering-window")) + 1] =
        QStringLiteral("60000");
    QVERIFY(startCluster(options));
    QVERIFY(cluster().awaitLeader() >= 0);
    for (const char* id : {"first", "secret", "last"})
        QVERIFY(
            dsmsg("send --to bob --id", {QLatin1String(id), QStringLiteral("text of ") + QLatin1String(id)})
                .ok());

    const ClientRun early = dsmsg("messages --remove 2 --yes");
    QCOMPARE(early.exitCode, 1);
    QVERIFY2(early.errors.contains("dsmsg ordering force"), early.text().constData());
    QVERIFY(dsmsg("ordering force").ok());
    QVERIFY(dsmsg("messages --remove 2 --yes").ok());
    QVERIFY(dsmsg("messages --remove 2").output.contains("was removed before"));
    QCOMPARE(dsmsg("messages --remove 9").exitCode, 1);

    QVERIFY(cluster().awaitEqual());
    for (int node = 0; node < 3; ++node) {
        QVERIFY(!get(node, "/messages").contains("text of secret"));
        QVERIFY(get(node, "/messages").contains("text of first"));
        QCOMPARE(cluster().client(node).http().get("/messages/2/body", Milliseconds(patienceMs)).status, 404);
    }
    const SendReply again =
        cluster()
            .client(cluster().leader())
            .sendRaw("/send", R"({"recipient":"bob","msg_id":"secret","keep_first":true})");
    QVERIFY2(again.seq == 2 && again.flag("expired"), qPrintable(again.text()));
}

void TestDaily::anInboxIsPurged()
{
    QVERIFY(startCluster(forwarding()));
    QVERIFY(cluster().awaitLeader() >= 0);
    for (const char* recipient : {"bob", "eve", "bob", "all"})
        QVERIFY(dsmsg("send hello --to", {QLatin1String(recipient)}).ok());
    QVERIFY(dsmsg("inbox bob --ack-through 1").ok());
    const auto bobs = [&] {
        return QJsonDocument::fromJson(dsmsg("inbox --list --json").output)
            .object()[QLatin1String("inboxes")][0]
            .toObject();
    };
    const QJsonObject before = bobs();
    QCOMPARE(before[QLatin1String("lag")].toInt(), 2);
    const double age = before[QLatin1String("oldest_age")].toDouble(-1);
    QVERIFY2(age >= 0 && age < patienceMs / 1000.0, qPrintable(QString::number(age)));

    QVERIFY(dsmsg("inbox bob --rewind now --yes").ok());
    QVERIFY(dsmsg("inbox bob").output.isEmpty());
    QVERIFY(await([&] { return bobs()[QLatin1String("lag")] == QJsonValue(0); }));
    QVERIFY(bobs()[QLatin1String("oldest_age")].isNull());
    QVERIFY(!dsmsg("inbox eve").output.isEmpty());
}

/// The request is sent before a responder runs, and survives the death of a leader.
void TestDaily::aQuestionIsAnswered()
{
    QVERIFY(startCluster(forwarding()));
    QVERIFY(cluster().awaitLeader() >= 0);
    const ClientRun early = dsmsg("request --to prices --id q --timeout 0.5 apples");
    QCOMPARE(early.exitCode, 3);
    QVERIFY2(early.output.isEmpty() && early.errors.contains("--id q"), early.text().constData());

    QProcess service;
    service.start(clientProgram(),
                  {QStringLiteral("inbox"), QStringLiteral("prices"), QStringLiteral("-f"),
                   QStringLiteral("--exec"), QStringLiteral("cat; echo \" are answer $DSMSG_SEQ\""),
                   QStringLiteral("--reply"), QStringLiteral("--node"),
                   cluster().urls().join(QLatin1Char(','))});
    QVERIFY(service.waitForStarted());
    // The second time it finds the answer that is there.
    for (int i = 0; i < 2; ++i)
        QCOMPARE(dsmsg("request --to prices --id q apples").output, QByteArray("apples are answer 1\n"));
    const ClientRun other = dsmsg("request --to prices --id q pears");
    QVERIFY2(other.exitCode == 1 && other.errors.contains("another question"), other.text().constData());

    cluster().kill(cluster().leader());
    const ClientRun later = dsmsg("request --to prices --json pears --timeout 60");
    QVERIFY2(later.ok(), later.text().constData());
    const QJsonObject answer = QJsonDocument::fromJson(later.output).object();
    QVERIFY(answer[QLatin1String("payload")].toString().startsWith(QLatin1String("pears are answer")));
    QVERIFY(answer[QLatin1String("msg_id")].toString().startsWith(QLatin1String("re:")));
    service.terminate();
    QVERIFY(service.waitForFinished());
    QCOMPARE(service.exitCode(), 0);
}

DSMSG_SUITE(TestDaily)
#include "tst_daily.moc"
