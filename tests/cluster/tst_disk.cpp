// SPDX-License-Identifier: GPL-3.0-or-later
//
// The disk fills up: writes get 507, reads go on, and the cluster recovers alone when there is space again.
// On a small file system of its own, in a mount namespace that vanishes with this process.
#include <QFile>
#include <QJsonDocument>
#include <QTemporaryDir>
#include <cerrno>
#include <cstring>
#include <sched.h>
#include <sys/mount.h>
#include <sys/statvfs.h>

#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClusterTest.h"
#include "tests/support/process/Verifier.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

quint64 freeBytes(const QString& path)
{
    struct statvfs space = {};
    return ::statvfs(QFile::encodeName(path).constData(), &space) == 0
               ? quint64{space.f_bavail} * space.f_frsize
               : 0;
}

/// Takes space away until `left` bytes are free, or what the file system gives.
void fill(const QString& file, quint64 left)
{
    const QByteArray block(64 * 1024, 'x');
    QFile ballast(file);
    if (!ballast.open(QIODevice::Append | QIODevice::Unbuffered))
        return;
    while (freeBytes(file) > left && ballast.write(block) == block.size()) {
    }
}

} // namespace

class TestDisk : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void belowTheReserve();
    void keepingFewerMessagesMakesSpace();
    void aResultWithMessagesIsRefusedAndHoldsUpNobody_data();
    void aResultWithMessagesIsRefusedAndHoldsUpNobody();
    void notAByteLeft();
    void restartedOnAFullDisk();
    void cleanup();

private:
    QString ballast() const { return disk_->filePath(QStringLiteral("ballast")); }
    ClusterOptions onSmallDisk() const;

    std::unique_ptr<QTemporaryDir> disk_;
};

void TestDisk::initTestCase()
{
    if (::unshare(CLONE_NEWNS) != 0 || ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0)
        QSKIP(qPrintable(QStringLiteral("A small file system cannot be mounted here: ") +
                         QString::fromLocal8Bit(std::strerror(errno))));
}

void TestDisk::init()
{
    disk_ = std::make_unique<QTemporaryDir>();
    QVERIFY(disk_->isValid());
    QVERIFY(::mount("dsmsg-test", QFile::encodeName(disk_->path()).constData(), "tmpfs", 0, "size=128m") ==
            0);
}

void TestDisk::cleanup()
{
    ClusterTest::cleanup();
    if (disk_)
        ::umount2(QFile::encodeName(disk_->path()).constData(), MNT_DETACH);
    disk_.reset();
}

ClusterOptions TestDisk::onSmallDisk() const
{
    return {.arguments = {QStringLiteral("--replication-mode"), QStringLiteral("sync_quorum"),
                          QStringLiteral("--disk-reserve-bytes"), QString::number(16 << 20)},
            .dataParent = disk_->path()};
}

void TestDisk::belowTheReserve()
{
    QVERIFY(startCluster(onSmallDisk()));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const SendReply before = cluster().client(leader).send(messageOf(QStringLiteral("before")));
    QVERIFY2(before.ok(), qPrintable(before.text()));

    fill(ballast(), 8 << 20);
    SendReply refused;
    int number = 0;
    // Who notices first hands over to one that has not yet.
    const bool full = await([&] {
        const int now = cluster().leader();
        if (now < 0)
            return false;
        refused = cluster().client(now).send(messageOf(QStringLiteral("try-%1").arg(++number)));
        return refused.http.status == 507;
    });
    QVERIFY2(full, qPrintable(refused.text()));
    QCOMPARE(refused.outcome, QStringLiteral("rejected"));
    QVERIFY(!refused.json[QLatin1String("reason")].toString().isEmpty());
    for (int node = 0; node < cluster().size(); ++node) {
        const auto pages = cluster().client(node).readAll();
        QVERIFY(pages && !pages->empty());
        QCOMPARE(pages->front().messages.front().id, QStringLiteral("before"));
        QVERIFY2(await([&] { return cluster().saysDiskIsFull(node); }),
                 "each node says in its status that its disk is full");
    }

    QVERIFY(QFile::remove(ballast()));
    SendReply after;
    const bool recovered = await([&] {
        const int now = cluster().leader();
        if (now < 0)
            return false;
        after = cluster().client(now).send(messageOf(QStringLiteral("after")));
        return after.ok();
    });
    QVERIFY2(recovered, qPrintable(after.text()));
    QCOMPARE(verify(cluster(), {{.id = QStringLiteral("before"), .seq = before.seq},
                                {.id = QStringLiteral("after"), .seq = after.seq}}),
             QStringList());
}

/// The disk is full of messages, so only removing some of them can free space.
void TestDisk::keepingFewerMessagesMakesSpace()
{
    ClusterOptions alone = onSmallDisk();
    alone.nodes = 1;
    QVERIFY(startCluster(alone));
    QVERIFY(cluster().awaitLeader() == 0);
    fill(ballast(), 64 << 20);
    NodeClient& node = cluster().client(0);
    int number = 0;
    const auto send = [&](int padding) {
        return node.send(messageOf(QStringLiteral("m-%1").arg(++number), padding));
    };
    QVERIFY(await(Milliseconds(120'000), [&] { return send(100'000).http.status == 507; }));
    HttpReply done = node.http().post("/ordering/force_delivery", "{}", Milliseconds(patienceMs));
    QVERIFY2(done.status == 200, done.body.constData());
    done = node.http().post("/cluster/retention", R"({"max_messages":5})", Milliseconds(patienceMs));
    QVERIFY2(done.status == 200, done.body.constData());
    SendReply sent;
    QVERIFY2(await(Milliseconds(60'000), [&] { return (sent = send(0)).ok(); }), qPrintable(sent.text()));
}

void TestDisk::aResultWithMessagesIsRefusedAndHoldsUpNobody_data()
{
    QTest::addColumn<int>("nodes");
    QTest::newRow("the leader is full") << 1;
    QTest::newRow("its followers are full") << 3;
}

void TestDisk::aResultWithMessagesIsRefusedAndHoldsUpNobody()
{
    QFETCH(const int, nodes);
    QVERIFY(startCluster(withSlowElections({.nodes = nodes})));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const auto post = [&](const char* path, const QByteArray& body) {
        return cluster().client(leader).http().post(path, body, Milliseconds(patienceMs));
    };
    QCOMPARE(post("/send", R"({"recipient":"q","payload":1})").status, 200);
    // A third of the reserve is free, which is too little for the messages of workers.
    const QString reserve = QString::number(3 * freeBytes(cluster().folder()));
    for (const int full : nodes == 1 ? std::vector{leader} : cluster().othersThan(leader))
        QVERIFY(cluster().change(full, {QStringLiteral("--disk-reserve-bytes"), reserve}));
    QVERIFY(await([&] { return post("/send", R"({"recipient":"other","payload":1})").status == 507; }));
    const auto take = [&] {
        const QJsonDocument taken = QJsonDocument::fromJson(post("/queue/q/take", R"({"lease":1})").body);
        return taken[u"messages"][0][u"lease"].toString().toUtf8();
    };
    const auto settle = [&](const QByteArray& lease, const QByteArray& more) {
        return post("/queue/q/settle",
                    R"({"results":[{"lease":")" + lease + R"(","do":"done"}])" + more + "}");
    };
    HttpClient& http = cluster().client(leader).http();
    QCOMPARE(http.request("PUT", "/queue/q", R"({"backoff":[0]})", Milliseconds(patienceMs)).status, 200);
    const QByteArray first = take();
    QVERIFY(!first.isEmpty());
    // The worker tries again and again, and its lease ends all the same.
    QByteArray second;
    QSet<int> refusals;
    QVERIFY(await([&] {
        refusals.insert(settle(first, R"(,"send":[{"recipient":"next","payload":2}])").status);
        return !(second = take()).isEmpty();
    }));
    QCOMPARE(refusals, QSet<int>{507});
    const HttpReply done = settle(second, {});
    QVERIFY2(done.body.contains(R"("state":"done")"), done.body.constData());
}

void TestDisk::notAByteLeft()
{
    QVERIFY(startCluster(onSmallDisk()));
    QVERIFY(cluster().awaitLeader() >= 0);
    LoadClients load(cluster().urls(),
                     {.clients = 4, .pause = Milliseconds(2), .giveUp = Milliseconds(40'000)});
    QVERIFY(await([&] { return load.acknowledged() > 100; }));
    // Faster than the reserve is looked after: writes under way meet the end of the disk.
    fill(ballast(), 0);
    QThread::msleep(3000);
    for (int node = 0; node < cluster().size(); ++node) {
        QVERIFY(cluster().process(node).running());
        QVERIFY(cluster().client(node).readAll());
    }
    QVERIFY(QFile::remove(ballast()));
    const int before = load.acknowledged();
    QVERIFY2(await([&] { return load.acknowledged() > before + 100; }),
             "writes go on when there is space again");
    for (int node = 0; node < cluster().size(); ++node)
        QVERIFY(cluster().process(node).running());
    QCOMPARE(verify(cluster(), load.stop()), QStringList());
}

void TestDisk::restartedOnAFullDisk()
{
    QVERIFY(startCluster(onSmallDisk()));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    const SendReply sent = cluster().client(leader).send(messageOf(QStringLiteral("kept")));
    QVERIFY2(sent.ok(), qPrintable(sent.text()));
    QVERIFY(cluster().awaitEqual());
    fill(ballast(), 0);
    for (int node = 0; node < cluster().size(); ++node)
        cluster().kill(node);
    for (int node = 0; node < cluster().size(); ++node) {
        QVERIFY(cluster().restart(node));
        const bool readable = await([&] {
            const auto pages = cluster().client(node).readAll();
            return pages && !pages->empty();
        });
        QVERIFY2(readable, "reads go on");
    }
    QVERIFY(QFile::remove(ballast()));
    QVERIFY(cluster().awaitLeader() >= 0);
    QCOMPARE(verify(cluster(), {{.id = QStringLiteral("kept"), .seq = sent.seq}}), QStringList());
}

DSMSG_SUITE(TestDisk)
#include "tst_disk.moc"
