// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tokens in a cluster: every node knows them, through deaths of leaders, and nodes still know each other.
#include <QFile>

#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/SecuredTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestClusterAccess : public SecuredTest
{
    Q_OBJECT

private:
    QString file(const char* name, const QByteArray& text)
    {
        const QString path = folder_.filePath(QLatin1String(name));
        QFile out(path);
        return out.open(QIODevice::WriteOnly) && out.write(text) == text.size() ? path : QString();
    }
    int statusAt(int node, const QByteArray& token, const QByteArray& target = "/whoami")
    {
        HttpClient client(cluster().url(node));
        client.setToken(token);
        return client.get(target, Milliseconds(patienceMs)).status;
    }
    /// Creates a token through `node` and returns it; empty: the request was refused.
    QByteArray give(int node, const QByteArray& by, const QByteArray& token)
    {
        HttpClient client(cluster().url(node));
        client.setToken(by);
        return client.post("/tokens", token, Milliseconds(patienceMs))
            .json()[QLatin1String("token")]
            .toString()
            .toLatin1();
    }
    bool knownEverywhere(const QByteArray& token, bool known)
    {
        const auto isSo = [&](int node) { return statusAt(node, token) == (known ? 200 : 401); };
        return await([&] { return std::ranges::all_of(cluster().members(), isSo); });
    }

private Q_SLOTS:
    void everyNodeKnowsThemWhoeverLeads()
    {
        QVERIFY(startCluster());
        const int first = cluster().awaitLeader();
        const QByteArray root = give(first, {}, R"({"name":"root","allow":["administer"]})");
        QVERIFY(!root.isEmpty());
        cluster().setToken(root);
        QVERIFY(knownEverywhere(root, true));
        QVERIFY(knownEverywhere({}, false));
        const int follower = cluster().othersThan(first).front();
        const QByteArray shop = give(follower, root, R"({"name":"shop","allow":["send:orders"]})");
        QVERIFY(knownEverywhere(shop, true));

        cluster().kill(first);
        const int second = cluster().awaitLeader();
        QVERIFY(second >= 0);
        for (const int node : cluster().othersThan(first)) { // no node redirects a client with a token
            HttpClient client(cluster().url(node));
            client.setToken(shop);
            QCOMPARE(client.post("/send", R"({"recipient":"orders"})", Milliseconds(patienceMs)).status, 200);
            QCOMPARE(client.post("/send", R"({"recipient":"bank"})", Milliseconds(patienceMs)).status, 403);
        }
        HttpClient administrator(cluster().url(cluster().othersThan(first).back()));
        administrator.setToken(root);
        QCOMPARE(administrator.request("DELETE", "/tokens/shop", {}, Milliseconds(patienceMs)).status, 200);
        QVERIFY(cluster().restart(first)); // it was away when the token was revoked
        QVERIFY(knownEverywhere(shop, false));
        QVERIFY(knownEverywhere(root, true));
    }

    /// Without TLS, nodes authenticate by the cluster's secret.
    void nodesNeedNoTokens()
    {
        ClusterOptions options;
        options.arguments << QStringLiteral("--cluster-secret-file")
                          << file("secret", "a secret of nodes that is long");
        QVERIFY(startCluster(options));
        const QByteArray root =
            give(cluster().awaitLeader(), {}, R"({"name":"root","allow":["administer"]})");
        cluster().setToken(root);
        const int joined = cluster().join();
        QVERIFY(joined >= 0);
        const QStringList four{QStringLiteral("n1"), QStringLiteral("n2"), QStringLiteral("n3"),
                               QStringLiteral("n4")};
        QVERIFY(cluster().awaitVoters(joined, four));
        QVERIFY(knownEverywhere(root, true)); // it came with the snapshot or the log
        QVERIFY(await([&] {                   // the audit records the join
            const auto page = cluster().client(joined).rawPage(0);
            return page && page->contains("POST /cluster/members") && page->contains("a node");
        }));
    }

    /// With TLS between them, nodes authenticate by their certificates.
    void aNodeWithACertificateIsTakenIn()
    {
        QVERIFY(startSecured());
        const int leader = cluster().awaitLeader();
        QVERIFY(cluster()
                    .client(leader)
                    .send(messageOf(QStringLiteral("first")))
                    .ok()); // a message for the new node to catch up on
        const int joined = cluster().join();
        QVERIFY(joined >= 0);
        QVERIFY(cluster().awaitVoters(joined, {QStringLiteral("n1"), QStringLiteral("n2"),
                                               QStringLiteral("n3"), QStringLiteral("n4")}));
    }

    void aTokenOfItsOwnClosesANode()
    {
        ClusterOptions options;
        options.arguments << QStringLiteral("--admin-token-file")
                          << file("token", "\xef\xbb\xbf"
                                           "0123456789abcdef\r\n");
        options.token = "0123456789abcdef";
        QVERIFY(startCluster(options));
        QVERIFY(cluster().awaitLeader() >= 0);
        QVERIFY(knownEverywhere({}, false));
        QVERIFY(knownEverywhere(options.token, true));
        QVERIFY(!give(0, options.token, R"({"name":"root","allow":["administer"]})").isEmpty());
    }

private:
    QTemporaryDir folder_;
};

DSMSG_SUITE(TestClusterAccess)
#include "tst_access.moc"
