// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node that a cluster with tokens refuses prints advice, and becomes a member when that is followed.
#include <QRegularExpression>

#include "tests/cluster/CertificateFolder.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClientProgram.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestJoining : public ClusterTest
{
    Q_OBJECT

private:
    /// One node with tokens and these options. Then a second one without any option asks to join it.
    bool isRefusedBy(const char* options, const char* advice)
    {
        QFile::remove(files_.path("root.token"));
        if (!startCluster({.nodes = 1}) || cluster().awaitLeader() < 0)
            return false;
        const ClientRun closed =
            runClient(files_.words("token create root --allow administer --out @root.token --node")
                      << cluster().url(0));
        cluster().setToken(files_.read("root.token").trimmed());
        return closed.ok() && cluster().change(0, files_.words(options)) && cluster().join() == 1 &&
               logs(advice);
    }
    bool restartWith(const char* options)
    {
        return cluster().change(1, files_.words(options) << QStringLiteral("--join") << cluster().url(0));
    }
    bool logs(const char* text)
    {
        return await([&] { return cluster().process(1).log().contains(text); });
    }
    bool becomesVoter() { return cluster().awaitVoters(1, {ProcessCluster::id(0), ProcessCluster::id(1)}); }

private Q_SLOTS:
    void initTestCase()
    {
        files_.write("secret", "the secret of the cluster\n");
        files_.write("new", "a secret that is yet to come\n");
        files_.make("root", {.names = nullptr});
        files_.make("nodes", {.issuer = "root", .names = nullptr});
        files_.make("node", {.issuer = "nodes"});
    }

    void withTokensOnly()
    {
        QVERIFY(isRefusedBy("", "--token-file FILE"));
        const QString command = QRegularExpression(QStringLiteral("dsmsg (cluster add .* --token-file) FILE"))
                                    .match(QString::fromUtf8(cluster().process(1).log()))
                                    .captured(1);
        const ClientRun added = runClient(command.split(QLatin1Char(' ')) << files_.path("root.token"));
        QVERIFY2(added.ok(), added.text());
        QVERIFY(becomesVoter());
    }

    void withASecret_data()
    {
        QTest::addColumn<QByteArray>("options");
        QTest::newRow("the same") << QByteArray("--cluster-secret-file @secret");
        QTest::newRow("as its old one")
            << QByteArray("--cluster-secret-file @new --old-cluster-secret-file @secret");
    }
    void withASecret()
    {
        QFETCH(QByteArray, options);
        QVERIFY(isRefusedBy("--cluster-secret-file @secret", "start this node with the same secret"));
        QVERIFY(restartWith(options));
        QVERIFY(becomesVoter());
    }

    void withTheOldSecretOnly()
    {
        QVERIFY(
            isRefusedBy("--cluster-secret-file @new --old-cluster-secret-file @secret", "the same secret"));
        QVERIFY(restartWith("--cluster-secret-file @secret"));
        QVERIFY(becomesVoter());
    }

    void withTls()
    {
        QVERIFY(isRefusedBy("--tls required --tls-cert @node.pem --tls-key @node.key --tls-ca @nodes.pem",
                            "Start this node with --tls-cert, --tls-key and --tls-ca"));
        QVERIFY(restartWith("--tls-cert @node.pem --tls-key @node.key --tls-ca @nodes.pem"));
        QVERIFY(becomesVoter());
    }

private:
    CertificateFolder files_;
};

DSMSG_SUITE(TestJoining)
#include "tst_joining.moc"
