// SPDX-License-Identifier: GPL-3.0-or-later
//
// The client library as another project gets it: installed, found by find_package alone, built, and run
// against three nodes.
#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

#include "tests/cluster/RunProgram.h"
#include "tests/support/Paths.h"
#include "tests/support/Suite.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestClientPackage : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        runProgram(cmake_, {QStringLiteral("--install"), buildPath(""), QStringLiteral("--component"),
                            QStringLiteral("client"), QStringLiteral("--prefix"), prefix_});
        QVERIFY(!QTest::currentTestFailed());
        QVERIFY2(!QDir(prefix_ + QStringLiteral("/include/core")).exists(), "a header outside include/dsmsg");
    }

    void subscribeAndSend()
    {
        const QString program = built("subscribe-and-send");
        QVERIFY(startCluster());
        QVERIFY(cluster().awaitLeader() >= 0);
        const QByteArray output = runProgram(program, {cluster().urls().join(QLatin1Char(','))});
        for (int i = 1; i <= 10; ++i)
            QCOMPARE(output.count(": hello " + QByteArray::number(i) + '\n'), 1);
    }

    void twoStagesShipEachOrderOnceThoughOneProgramIsKilled()
    {
        constexpr int orders = 40;
        const QString program = built("two-stages");
        QVERIFY(startCluster());
        const int leader = cluster().awaitLeader();
        QVERIFY(leader >= 0);
        const auto order = [&](const QString& text) {
            return cluster()
                .client(leader)
                .send(
                    {{QLatin1String("recipient"), QLatin1String("orders")}, {QLatin1String("payload"), text}})
                .ok();
        };
        QVERIFY(order(QString()));
        for (int i = 1; i <= orders; ++i)
            QVERIFY(order(QStringLiteral("order %1").arg(i)));
        const QStringList nodes{cluster().urls().join(QLatin1Char(','))};
        QProcess killed;
        killed.start(program, nodes);
        QVERIFY(killed.waitForReadyRead(patienceMs));
        killed.kill();
        QVERIFY(killed.waitForFinished(patienceMs));

        const QByteArray output = runProgram(program, nodes);
        QVERIFY2(output.contains("parcels: ") && output.contains("done\n"), output.constData());
        const QByteArray shipped = read(leader, "/inbox/shipped?limit=1000");
        for (int i = 1; i <= orders; ++i) {
            const QByteArray once = "\"order " + QByteArray::number(i) + " in a box, on its way\"";
            QVERIFY2(shipped.count(once) == 1, (once + " in " + shipped).constData());
        }
        const QByteArray dead = read(leader, "/queue/orders/dead");
        QVERIFY2(dead.contains("it is empty"), dead.constData());
    }

private:
    QByteArray read(int node, const char* path)
    {
        return cluster().client(node).http().get(path, Milliseconds(patienceMs)).body;
    }

    /// The program of an example, as its reader would build it.
    QString built(const char* example)
    {
        const QString name = QLatin1String(example);
        const QString build = folder_.filePath(name);
        runProgram(cmake_, {QStringLiteral("-S"), sourcePath("examples/") + name, QStringLiteral("-B"), build,
                            QStringLiteral("-G"), QStringLiteral("Ninja"),
                            QStringLiteral("-DCMAKE_PREFIX_PATH=") + prefix_,
                            QStringLiteral("-DCMAKE_CXX_FLAGS=-Wall -Wextra -Werror")});
        runProgram(cmake_, {QStringLiteral("--build"), build});
        return build + QLatin1Char('/') + name;
    }

    const QTemporaryDir folder_;
    const QString prefix_ = folder_.filePath(QStringLiteral("prefix"));
    const QString cmake_ = QStringLiteral(DSMSG_CMAKE);
};

DSMSG_SUITE(TestClientPackage)
#include "tst_client_package.moc"
