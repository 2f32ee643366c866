// SPDX-License-Identifier: GPL-3.0-or-later
//
// Nodes that lost their data, or whose data is damaged: they come back by themselves as learners and end as
// voters with the same state (PROOF.md, pitfalls 11 and 12). And a follower
// whose next entry is compacted.
#include <QDir>
#include <QFile>
#include <QTemporaryDir>

#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClusterTest.h"
#include "tests/support/process/LoadClients.h"
#include "tests/support/process/Verifier.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

/// A log so short that whoever was away for a moment needs a snapshot.
ClusterOptions shortLog()
{
    ClusterOptions options;
    options.arguments << QStringLiteral("--log-keep-messages") << QStringLiteral("200");
    return options;
}

void damage(const QString& path)
{
    QFile file(path);
    QVERIFY2(file.open(QIODevice::ReadWrite), qPrintable(path));
    for (qint64 at = 4096; at < file.size(); at += 1500) {
        file.seek(at);
        char byte = 0;
        file.peek(&byte, 1);
        byte = static_cast<char>(byte ^ 0x55);
        file.write(&byte, 1);
    }
}

/// Makes `to` hold the files of `from` and no others.
void copyFiles(const QString& from, const QString& to)
{
    for (const QString& name : QDir(to).entryList(QDir::Files))
        QVERIFY(QDir(to).remove(name));
    for (const QString& name : QDir(from).entryList(QDir::Files))
        QVERIFY(QFile::copy(from + QLatin1Char('/') + name, to + QLatin1Char('/') + name));
}

} // namespace

class TestLostData : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void aFollowerReturnsToACompactedLog();
    void aWipedNodeComesBack();
    void aNodeThatWasSetBackBeginsAnew();
    void aNodeWithADamagedDatabaseComesBack_data();
    void aNodeWithADamagedDatabaseComesBack();
    void aLoneNodeKeepsItsDamagedData();

private:
    quint64 firstLogIndex(int node);
};

quint64 TestLostData::firstLogIndex(int node)
{
    const auto status = cluster().status(node);
    return status ? static_cast<quint64>(status->json.value(QLatin1String("first_log_index")).toDouble()) : 0;
}

void TestLostData::aFollowerReturnsToACompactedLog()
{
    QVERIFY(startCluster(shortLog()));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const int away = cluster().othersThan(leader).front();
    LoadClients load(cluster().urls(), {.clients = 16});
    QVERIFY(load.awaitMore(300));
    const quint64 lastSeen = cluster().status(away)->lastLogIndex;
    cluster().kill(away);
    QVERIFY(await([&] { return firstLogIndex(cluster().leader()) > lastSeen + 1; }));
    QVERIFY(cluster().restart(away));
    const quint64 target = cluster().status(leader)->committedSeq;
    QVERIFY(await([&] {
        const auto status = cluster().status(away);
        return status && status->committedSeq >= target;
    }));
    QVERIFY(cluster().process(away).log().contains("Installing a snapshot"));
    const std::vector<Sent> sent = load.stop();
    QCOMPARE(verify(cluster(), sent), QStringList());
}

void TestLostData::aWipedNodeComesBack()
{
    QVERIFY(startCluster(shortLog()));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    LoadClients load(cluster().urls(), {.clients = 16});
    QVERIFY(load.awaitMore(1000));
    for (const int victim : {cluster().othersThan(leader).front(), leader}) {
        cluster().wipe(victim);
        QVERIFY(load.awaitMore(300));
        QVERIFY(cluster().restart(victim));
        QVERIFY(awaitThreeVoters(victim));
    }
    const std::vector<Sent> sent = load.stop();
    QCOMPARE(verify(cluster(), sent), QStringList());
}

/// A node gets its older data back, as from a snapshot of its machine, and so forgets what it acknowledged.
void TestLostData::aNodeThatWasSetBackBeginsAnew()
{
    QVERIFY(startCluster());
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const int victim = cluster().othersThan(leader).front();
    LoadClients load(cluster().urls(), {.clients = 4});
    QVERIFY(load.awaitMore(200));
    QVERIFY(cluster().stop(victim));
    const QTemporaryDir old;
    copyFiles(cluster().dataDirectory(victim), old.path());
    QVERIFY(cluster().restart(victim));
    QVERIFY(load.awaitMore(200));
    const auto before = cluster().status(leader);
    QVERIFY(before);
    QVERIFY(await([&] {
        const auto status = cluster().status(victim);
        return status && status->committedSeq >= before->committedSeq;
    }));
    QVERIFY(cluster().stop(victim));
    copyFiles(old.path(), cluster().dataDirectory(victim));
    QVERIFY(cluster().restart(victim));
    // A leader of a later term knows of no acknowledgement: it fills the node without asking.
    bool found = false;
    QVERIFY(await([&] {
        const auto now = cluster().status(leader);
        found = cluster().process(victim).log().contains("Starting over");
        return found || (now && now->term > before->term);
    }));
    // The node sets its data aside only after asking the others whether they have everything.
    const auto isSetAside = [&] {
        return !QDir(cluster().dataDirectory(victim)).entryList({QStringLiteral("damaged-*")}).isEmpty();
    };
    QVERIFY(!found || await(isSetAside));
    QVERIFY(awaitThreeVoters(victim));
    QVERIFY(load.awaitMore(200));
    const std::vector<Sent> sent = load.stop();
    QCOMPARE(verify(cluster(), sent), QStringList());
}

void TestLostData::aNodeWithADamagedDatabaseComesBack_data()
{
    QTest::addColumn<QString>("database");
    QTest::newRow("log") << QStringLiteral("raft.db");
    QTest::newRow("state") << QStringLiteral("state.db");
}

void TestLostData::aNodeWithADamagedDatabaseComesBack()
{
    QFETCH(QString, database);
    QVERIFY(startCluster());
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const int victim = cluster().othersThan(leader).front();
    LoadClients load(cluster().urls(), {.clients = 16});
    QVERIFY(load.awaitMore(1000));
    QVERIFY(cluster().stop(victim)); // so that the WAL is in the database, where the damage is done
    damage(cluster().dataDirectory(victim) + QLatin1Char('/') + database);
    QVERIFY(cluster().restart(victim));
    QVERIFY(awaitThreeVoters(victim));
    QVERIFY(cluster().process(victim).log().contains("It is set aside"));
    QVERIFY(!QDir(cluster().dataDirectory(victim)).entryList({QStringLiteral("damaged-*")}).isEmpty());
    const std::vector<Sent> sent = load.stop();
    QCOMPARE(verify(cluster(), sent), QStringList());
}

/// Nobody else has its messages: it must not throw them away.
void TestLostData::aLoneNodeKeepsItsDamagedData()
{
    ClusterOptions options;
    options.nodes = 1;
    QVERIFY(startCluster(options));
    QVERIFY(cluster().awaitLeader() == 0);
    QVERIFY(cluster().client(0).send(messageOf(QStringLiteral("only"))).ok());
    QVERIFY(cluster().stop(0));
    damage(cluster().dataDirectory(0) + QStringLiteral("/raft.db"));
    QVERIFY(cluster().process(0).start());
    QCOMPARE(cluster().process(0).exitCode(Milliseconds(patienceMs)), std::optional(1));
    QVERIFY(QDir(cluster().dataDirectory(0)).entryList({QStringLiteral("damaged-*")}).isEmpty());
}

DSMSG_SUITE(TestLostData)
#include "tst_lost_data.moc"
