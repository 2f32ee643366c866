// SPDX-License-Identifier: GPL-3.0-or-later
//
// Good data is never discarded on a guess: disks that cannot be read for a moment cost nothing, a node whose
// data is damaged keeps it until the others are known to have all of it, one wrong byte in any file is mended
// automatically, and files that are deleted under a running node are noticed.
#include <QDir>
#include <QFile>
#include <csignal>

#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClusterTest.h"
#include "tests/support/process/LoadClients.h"
#include "tests/support/process/Verifier.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

/// Flips one bit in the middle of the file. False: the file is missing or empty, or cannot be written.
bool flipAByte(const QString& path)
{
    QFile file(path);
    char byte = 0;
    if (!file.open(QIODevice::ReadWrite | QIODevice::ExistingOnly) || file.size() == 0)
        return false;
    const qint64 middle = file.size() / 2;
    return file.seek(middle) && file.getChar(&byte) && file.seek(middle) &&
           file.putChar(static_cast<char>(byte ^ 4));
}

} // namespace

class TestKeptData : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void disksThatCannotBeReadCostNothing();
    void oneWrongByteInAnyFile();
    void damagedDataIsKeptUntilTheOthersHaveIt();
    void aDeletedDirectoryIsNoticed();

private:
    QString file(int node, const QString& name)
    {
        return cluster().dataDirectory(node) + QLatin1Char('/') + name;
    }
};

void TestKeptData::disksThatCannotBeReadCostNothing()
{
    ClusterOptions options = breakable();
    options.arguments << QStringLiteral("--scrub-interval") << QStringLiteral("20");
    QVERIFY(startCluster(options));
    QVERIFY(cluster().awaitLeader() >= 0);
    // More than the databases cache, so that the scrub has to read.
    LoadClients load(cluster().urls(), {.clients = 10, .messages = 300, .padding = 4096});
    QVERIFY(load.awaitMore(3000, Milliseconds(5 * patienceMs)));
    const std::vector<Sent> sent = load.stop();
    for (const int node : cluster().members())
        QCOMPARE(cluster()
                     .client(node)
                     .http()
                     .post("/faults", R"({"kind":"read_fail","for_s":60})", Milliseconds(patienceMs))
                     .status,
                 200);
    QVERIFY2(await([&] {
                 return std::ranges::all_of(cluster().members(), [&](int node) {
                     return cluster().process(node).log().contains("This node stops writing");
                 });
             }),
             "each node meets it");
    for (const int node : cluster().members())
        cluster().kill(node);
    for (const int node : cluster().members())
        QVERIFY(cluster().restart(node));
    QVERIFY(cluster().awaitLeader(Milliseconds(patienceMs)) >= 0);
    QCOMPARE(verify(cluster(), sent), QStringList());
    for (const int node : cluster().members())
        QCOMPARE(cluster().setAside(node), QStringList());
}

void TestKeptData::oneWrongByteInAnyFile()
{
    QVERIFY(startCluster());
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const int victim = cluster().othersThan(leader).front();
    std::vector<Sent> sent;
    for (const char* name : {"raft.db", "raft.db-wal", "state.db", "state.db-wal", "mark", "identity",
                             "staging.db", "damaged"}) {
        LoadClients load(cluster().urls(), {.clients = 8});
        QVERIFY(load.awaitMore(300, Milliseconds(patienceMs)));
        const std::vector<Sent> more = load.stop();
        sent.insert(sent.end(), more.begin(), more.end());
        cluster().kill(victim);
        const QString path = file(victim, QLatin1String(name));
        if (!QFile::exists(path)) // some files exist only at times, such as an incoming snapshot
            QVERIFY(QFile::copy(file(victim, QStringLiteral("mark")), path));
        QVERIFY2(flipAByte(path), name);
        QVERIFY2(cluster().restart(victim, Milliseconds(patienceMs)), name);
        QVERIFY2(awaitThreeVoters(victim), name);
        QVERIFY2(cluster().awaitEqual(Milliseconds(patienceMs)), name);
    }
    QCOMPARE(verify(cluster(), sent), QStringList());
}

void TestKeptData::damagedDataIsKeptUntilTheOthersHaveIt()
{
    QVERIFY(startCluster());
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const int victim = cluster().othersThan(leader).front();
    const int away = cluster().othersThan(leader).back();
    cluster().kill(away); // what follows is on the leader and the victim only
    LoadClients load(cluster().urls(), {.clients = 8});
    QVERIFY(load.awaitMore(300, Milliseconds(patienceMs)));
    const std::vector<Sent> sent = load.stop();
    cluster().kill(victim);
    QVERIFY(flipAByte(file(victim, QStringLiteral("identity"))));

    auto startAndWait = [&, starts = 0]() mutable {
        ++starts;
        return cluster().process(victim).start() && await([&] {
                   return cluster().process(victim).log().count("this node waits until the others") >= starts;
               });
    };
    QVERIFY(startAndWait());
    cluster().process(victim).signal(SIGTERM);
    QCOMPARE(cluster().process(victim).exitCode(Milliseconds(5000)), std::optional(0));
    QCOMPARE(cluster().setAside(victim), QStringList());
    QVERIFY(startAndWait());

    QVERIFY(cluster().restart(away));
    QVERIFY(awaitThreeVoters(victim));
    QCOMPARE(cluster().setAside(victim).size(), 1);
    QCOMPARE(verify(cluster(), sent), QStringList());
}

void TestKeptData::aDeletedDirectoryIsNoticed()
{
    QVERIFY(startCluster());
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const int victim = cluster().othersThan(leader).front();
    LoadClients load(cluster().urls(), {.clients = 4, .pause = Milliseconds(5)});
    QVERIFY(load.awaitMore(50, Milliseconds(patienceMs)));
    QVERIFY(QDir(cluster().dataDirectory(victim)).removeRecursively());
    QVERIFY2(await([&] {
                 const auto status = cluster().status(victim);
                 return status &&
                        status->json[QLatin1String("disk")][QLatin1String("failure")].toString().contains(
                            QLatin1String("was deleted or replaced"));
             }),
             "it says so, and counts no more");
    QVERIFY2(load.awaitMore(50, Milliseconds(patienceMs)), "the others go on");
    cluster().kill(victim);
    QVERIFY(cluster().restart(victim));
    QVERIFY(awaitThreeVoters(victim));
    QCOMPARE(verify(cluster(), load.stop()), QStringList());
}

DSMSG_SUITE(TestKeptData)
#include "tst_kept_data.moc"
