// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg work` and `dsmsg queue` on real nodes: commands that fail, workers that are told to end or are
// killed, and a leader that dies while they work.
#include <csignal>
#include <memory>

#include <QJsonDocument>
#include <QJsonObject>
#include <QMap>
#include <QProcess>
#include <QTemporaryDir>

#include "tests/support/PlainEnvironment.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClientProgram.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestWork : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QVERIFY(startCluster()); // nodes that redirect: the documents' examples run on those that forward
        QVERIFY(cluster().awaitLeader() >= 0);
    }

    /// What a command prints is in the next queue once, however often it ran.
    void resultsAreHandedOnExactlyOnce()
    {
        constexpr int count = 600;
        QByteArray lines;
        for (int i = 1; i <= count; ++i)
            lines += "{\"recipient\":\"jobs\",\"payload\":" + QByteArray::number(i) + "}\n";
        send(lines);
        const QStringList work{QStringLiteral("work"),          QStringLiteral("jobs"),
                               QStringLiteral("--exec"),        QStringLiteral("cat"),
                               QStringLiteral("--jobs"),        QStringLiteral("4"),
                               QStringLiteral("--lease"),       QStringLiteral("1"),
                               QStringLiteral("--send-output"), QStringLiteral("results")};
        const auto survivor = start(work);
        const auto victim = start(work);
        QVERIFY(await([&] { return results().size() > count / 10; }));
        victim->kill();
        QVERIFY(victim->waitForFinished(patienceMs));
        cluster().kill(cluster().leader());
        QVERIFY(await([&] { return results().size() == count; }));
        QCOMPARE(results().values().count(1), count);

        // The last jobs may not be settled yet, and the survivor may still be running the victim's.
        QVERIFY(await([&] {
            const QJsonObject queue = shown({QStringLiteral("queue"), QStringLiteral("jobs")});
            return queue[QLatin1String("ready")].toInt(-1) == 0 &&
                   queue[QLatin1String("leased")].toInt(-1) == 0;
        }));
        ::kill(pid_t(survivor->processId()), SIGTERM);
        QVERIFY(survivor->waitForFinished(patienceMs));
        QCOMPARE(survivor->exitCode(), 0);
        QCOMPARE(results().values().count(1), count);
    }

    void theExitCodeDecides()
    {
        run({QStringLiteral("queue"), QStringLiteral("jobs"), QStringLiteral("--attempts"),
             QStringLiteral("2"), QStringLiteral("--backoff"), QStringLiteral("0")});
        send("{\"recipient\":\"jobs\",\"payload\":0,\"key\":\"k\"}\n{\"recipient\":\"jobs\",\"payload\":75}\n"
             "{\"recipient\":\"jobs\",\"payload\":3}\n");
        const QByteArray told =
            run({QStringLiteral("work"), QStringLiteral("jobs"), QStringLiteral("--exec"),
                 QStringLiteral("read -r code; echo \"$DSMSG_KEY/$DSMSG_ATTEMPT\" >&2; exit \"$code\""),
                 QStringLiteral("--on-error"), QStringLiteral("dead"), QStringLiteral("--drain"),
                 QStringLiteral("--json")});
        QStringList states;
        for (const QByteArray& line : told.trimmed().split('\n')) {
            const QJsonObject result = QJsonDocument::fromJson(line).object();
            states.append(QStringLiteral("%1 %2")
                              .arg(result[QLatin1String("exit_code")].toInt())
                              .arg(result[QLatin1String("state")].toString()));
        }
        states.sort();
        QCOMPARE(states, QStringList({QStringLiteral("0 done"), QStringLiteral("3 dead"),
                                      QStringLiteral("75 dead"), QStringLiteral("75 waiting")}));
        const QByteArray dead =
            run({QStringLiteral("queue"), QStringLiteral("jobs"), QStringLiteral("--dead")});
        QVERIFY2(dead.contains("/2\n") && dead.contains("/1\n"),
                 dead.constData()); // reasons with the attempt
    }

    /// The first signal lets the command finish, and gives back the jobs that have not started.
    void aWorkerEndsInOrder()
    {
        const QTemporaryDir folder;
        const QString go = folder.filePath(QStringLiteral("go"));
        const QString begun = folder.filePath(QStringLiteral("begun"));
        send("{\"recipient\":\"jobs\",\"payload\":1}\n{\"recipient\":\"jobs\",\"payload\":2}\n");
        const auto worker =
            start({QStringLiteral("work"), QStringLiteral("jobs"), QStringLiteral("--exec"),
                   QStringLiteral("touch '%1'; until [ -e '%2' ]; do sleep 0.02; done").arg(begun, go)});
        QVERIFY(await([&] { return QFile::exists(begun); }));
        ::kill(pid_t(worker->processId()), SIGTERM);
        QVERIFY(await([&] {
            worker->waitForReadyRead(10);
            return worker->readAllStandardError().contains("waiting for 1 command");
        }));
        QVERIFY(QFile(go).open(QIODevice::WriteOnly));
        QVERIFY(worker->waitForFinished(patienceMs));
        QCOMPARE(worker->exitCode(), 0);
        const QJsonObject queue = shown({QStringLiteral("queue"), QStringLiteral("jobs")});
        QCOMPARE(queue[QLatin1String("ready")].toInt(), 1);
        QCOMPARE(queue[QLatin1String("leased")].toInt(), 0);
    }

    /// The second signal ends the command, and its job does not count as failed.
    void aSecondSignalEndsTheCommand()
    {
        const QTemporaryDir folder;
        const QString begun = folder.filePath(QStringLiteral("begun"));
        send("{\"recipient\":\"jobs\",\"payload\":1}\n");
        const auto worker = start({QStringLiteral("work"), QStringLiteral("jobs"), QStringLiteral("--exec"),
                                   QStringLiteral("touch '%1'; sleep 600").arg(begun)});
        QVERIFY(await([&] { return QFile::exists(begun); }));
        ::kill(pid_t(worker->processId()), SIGTERM);
        QVERIFY(await([&] {
            worker->waitForReadyRead(10);
            return worker->readAllStandardError().contains("waiting for 1 command");
        }));
        ::kill(pid_t(worker->processId()), SIGTERM);
        QVERIFY(worker->waitForFinished(patienceMs));
        QCOMPARE(worker->exitCode(), 130);
        const QByteArray next =
            run({QStringLiteral("work"), QStringLiteral("jobs"), QStringLiteral("--exec"),
                 QStringLiteral("echo \"attempt $DSMSG_ATTEMPT\""), QStringLiteral("--drain")});
        QCOMPARE(next, QByteArray("attempt 1\n"));
    }

    void aMissingCommandKillsNoMessage()
    {
        send("{\"recipient\":\"jobs\",\"payload\":1}\n");
        const ClientRun worker = runClient(withNodes(
            {QStringLiteral("work"), QStringLiteral("jobs"), QStringLiteral("--exec"),
             QStringLiteral("/nowhere/command"), QStringLiteral("--on-error"), QStringLiteral("dead")}));
        QCOMPARE(worker.exitCode, 1);
        QCOMPARE(shown({QStringLiteral("queue"), QStringLiteral("jobs")})[QLatin1String("ready")].toInt(), 1);
    }

private:
    QStringList withNodes(QStringList arguments)
    {
        return arguments << QStringLiteral("--node") << cluster().urls().join(QLatin1Char(','));
    }
    /// Runs `dsmsg` and returns its output. The test fails if the command does.
    QByteArray run(const QStringList& arguments)
    {
        const ClientRun done = runClient(withNodes(arguments));
        if (!done.ok())
            QTest::qFail(done.text().constData(), __FILE__, __LINE__);
        return done.output;
    }
    QJsonObject shown(const QStringList& arguments)
    {
        return QJsonDocument::fromJson(run(arguments + QStringList{QStringLiteral("--json")})).object();
    }
    std::unique_ptr<QProcess> start(const QStringList& arguments)
    {
        auto process = std::make_unique<QProcess>();
        process->setProcessEnvironment(plainEnvironment());
        process->start(clientProgram(), withNodes(arguments));
        return process;
    }
    void send(const QByteArray& lines)
    {
        const auto sender = start({QStringLiteral("send"), QStringLiteral("--ndjson")});
        sender->write(lines);
        sender->closeWriteChannel();
        QVERIFY(sender->waitForFinished(patienceMs));
        QCOMPARE(sender->exitCode(), 0);
    }
    /// Messages to "results" by payload.
    QMap<QByteArray, int> results()
    {
        QMap<QByteArray, int> found;
        const QByteArray lines =
            run({QStringLiteral("messages"), QStringLiteral("--recipient"), QStringLiteral("results"),
                 QStringLiteral("--all"), QStringLiteral("--json")});
        for (const QByteArray& line : lines.trimmed().split('\n')) {
            if (!line.isEmpty())
                ++found[QJsonDocument::fromJson(line).object()[QLatin1String("payload")].toString().toUtf8()];
        }
        return found;
    }
};

DSMSG_SUITE(TestWork)
#include "tst_work.moc"
