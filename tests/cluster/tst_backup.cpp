// SPDX-License-Identifier: GPL-3.0-or-later
//
// Backup while messages are sent, everything destroyed, restored into a new cluster: every message
// acknowledged before the backup began is there under its seq, and the new cluster goes on. What a backup
// that fails leaves, and who may read what is written.
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QJsonDocument>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <csignal>

#include <sys/stat.h>

#include "core/client/Subscription.h"
#include "tests/storage/SmallDisk.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClientProgram.h"
#include "tests/support/process/ClusterTest.h"
#include "tests/support/process/FreePort.h"
#include "tests/support/process/LoadClients.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestBackup : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void everythingIsDestroyedAndRestored();
    void aSubscriberGoesOnAfterARestore();
    void nothingIsLeftOfABackupThatFails();
    void onlyTheOwnerReadsWhatIsWritten();
};

void TestBackup::everythingIsDestroyedAndRestored()
{
    QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("backup"));
    const QString directory = folder.filePath(QStringLiteral("n1"));
    std::vector<Sent> before;
    QJsonObject mark;
    {
        QVERIFY(startCluster());
        QVERIFY(cluster().awaitLeader() >= 0);
        LoadClients first(cluster().urls(), {.clients = 8});
        QVERIFY(await([&] { return first.acknowledged() > 2000; }));
        before = first.stop();
        LoadClients meanwhile(cluster().urls(), {.clients = 8, .giveUp = Milliseconds(1000)});
        const ClientRun said = runClient({QStringLiteral("backup"), file, QStringLiteral("--json"),
                                          QStringLiteral("--node"), cluster().urls().join(QLatin1Char(','))});
        QVERIFY2(said.ok(), said.text().constData());
        mark = QJsonDocument::fromJson(said.output).object();
        dropCluster();
    }
    QVERIFY(runClient({QStringLiteral("verify"), file}).ok());
    const quint16 port = freePort();
    const QString url = QStringLiteral("http://127.0.0.1:%1").arg(port);
    QVERIFY(runClient({QStringLiteral("restore"), file, QStringLiteral("--data-dir"), directory,
                       QStringLiteral("--id"), QStringLiteral("n1"), QStringLiteral("--url"), url})
                .ok());
    NodeProcess node({.arguments = {QStringLiteral("--id"), QStringLiteral("n1"), QStringLiteral("--port"),
                                    QString::number(port), QStringLiteral("--data-dir"), directory}});
    QVERIFY(node.start());
    NodeClient client(url);
    // Equal as it was at the mark, before anything new is applied; and then it serves.
    QVERIFY(await([&] {
        const auto status = client.status();
        return status && status->leads() && status->serving;
    }));
    const auto pages = client.readAll();
    QVERIFY(pages);
    QHash<QString, quint64> found;
    quint64 last = 0;
    for (const ReadPage& page : *pages) {
        for (const ReadMessage& message : page.messages) {
            QCOMPARE(message.seq, ++last);
            found.insert(message.id, message.seq);
        }
    }
    QCOMPARE(last, static_cast<quint64>(mark.value(QLatin1String("last_seq")).toDouble()));
    for (const Sent& message : before) {
        if (message.seq > 0)
            QCOMPARE(found.value(message.id), message.seq);
    }
    // An id of the old cluster is known to the new one.
    const SendReply again = client.send(messageOf(before.front().id));
    QVERIFY(again.ok() && again.flag("duplicate"));
    QCOMPARE(again.seq, before.front().seq);
    QCOMPARE(client.send(messageOf(QStringLiteral("new"))).seq, last + 1);
}

/// The subscriber's position is beyond the last seq of the restored cluster, which uses those seqs again.
void TestBackup::aSubscriberGoesOnAfterARestore()
{
    QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("backup"));
    const QString url = QStringLiteral("http://127.0.0.1:%1").arg(freePort());
    const auto started = [&](const QString& directory) {
        auto node = std::make_unique<NodeProcess>(
            NodeProcess::Launch{.arguments = {QStringLiteral("--id"), QStringLiteral("n1"),
                                              QStringLiteral("--port"), QString::number(QUrl(url).port()),
                                              QStringLiteral("--data-dir"), folder.filePath(directory)}});
        return node->start() ? std::move(node) : nullptr;
    };
    NodeClient client(url);
    const auto send = [&](const char* id) {
        return await([&] { return client.send(messageOf(QLatin1String(id))).ok(); });
    };
    auto node = started(QStringLiteral("old"));
    QVERIFY(node && send("kept"));
    QVERIFY(runClient({QStringLiteral("backup"), file, QStringLiteral("--node"), url}).ok());
    QVERIFY(send("lost 1") && send("lost 2"));

    QStringList seen;
    std::optional<client::SubscriptionNotice> notice;
    client::Subscription::Settings settings;
    settings.endpoints = {QUrl(url)};
    client::SubscribeQuery query;
    query.after = 0;
    client::Subscription subscription(settings, query,
                                      [&seen](const client::Message& message) { seen << message.msgId; }, {});
    subscription.setNoticeReceiver([&notice](const client::SubscriptionNotice& said) { notice = said; });
    QTRY_COMPARE_WITH_TIMEOUT(seen.size(), 3, patienceMs);

    node->signal(SIGTERM);
    QVERIFY(node->exitCode(Milliseconds(patienceMs)));
    QVERIFY(runClient({QStringLiteral("restore"), file, QStringLiteral("--data-dir"),
                       folder.filePath(QStringLiteral("new")), QStringLiteral("--id"), QStringLiteral("n1"),
                       QStringLiteral("--url"), url})
                .ok());
    node = started(QStringLiteral("new"));
    QVERIFY(node && send("new"));
    QTRY_COMPARE_WITH_TIMEOUT(seen.size(), 4, patienceMs);
    QCOMPARE(seen.last(), QStringLiteral("new"));
    QVERIFY(notice && notice->kind == client::SubscriptionNotice::Kind::Renumbered);
    QCOMPARE(notice->after, quint64(1));
}

void TestBackup::nothingIsLeftOfABackupThatFails()
{
    const storage::testing::SmallDisk disk(1 << 20);
    if (!disk.mounted())
        QSKIP("This process may not mount a small disk.");
    QVERIFY(startCluster({.nodes = 1}));
    QVERIFY(cluster().awaitLeader() == 0);
    for (int number = 0; number < 6; ++number)
        QVERIFY(cluster().client(0).send(messageOf(QString::number(number), 500'000)).ok());
    const QDir place(disk.path());
    const ClientRun said = runClient({QStringLiteral("backup"), place.filePath(QStringLiteral("monday")),
                                      QStringLiteral("--node"), cluster().url(0)});
    QCOMPARE(said.exitCode, 3);
    QVERIFY2(said.errors.contains("No space left") && said.errors.contains("needs about 3.0 MB"),
             said.text().constData());
    QCOMPARE(place.entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot), QStringList());
}

void TestBackup::onlyTheOwnerReadsWhatIsWritten()
{
    const mode_t before = ::umask(0);
    const auto putBack = qScopeGuard([before] { ::umask(before); });
    QVERIFY(startCluster({.nodes = 1}));
    QVERIFY(cluster().awaitLeader() == 0);
    QVERIFY(cluster().client(0).send(messageOf(QStringLiteral("one"))).ok());
    const QDir folder(cluster().folder());
    const auto written = [&](const char* name) { return folder.filePath(QLatin1String(name)); };
    const QStringList node{QStringLiteral("--node"), cluster().url(0)};
    QVERIFY(runClient(QStringList{QStringLiteral("backup"), written("a.backup")} + node).ok());
    QVERIFY(runClient(QStringList{QStringLiteral("collect"), QStringLiteral("--duration"),
                                  QStringLiteral("1"), QStringLiteral("--out"), written("a.json"),
                                  QStringLiteral("--html"), written("a.html")} +
                      node)
                .ok());
    QVERIFY(runClient({QStringLiteral("restore"), written("a.backup"), QStringLiteral("--data-dir"),
                       written("restored"), QStringLiteral("--id"), QStringLiteral("n1"),
                       QStringLiteral("--url"), cluster().url(0)})
                .ok());
    constexpr QFile::Permissions others =
        QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther;
    int files = 0;
    for (const QString& place : {cluster().dataDirectory(0), written("restored"), written("a.backup"),
                                 written("a.json"), written("a.html")}) {
        QVERIFY2(!(QFileInfo(place).permissions() & others), qPrintable(place));
        QDirIterator inside(place, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot,
                            QDirIterator::Subdirectories);
        for (; inside.hasNext(); ++files) {
            const QFileInfo file(inside.next());
            QVERIFY2(!(file.permissions() & others), qPrintable(file.filePath()));
        }
    }
    QVERIFY(files > 10);
}

DSMSG_SUITE(TestBackup)
#include "tst_backup.moc"
