// SPDX-License-Identifier: GPL-3.0-or-later
//
// TLS on the port of a node: clients choose it by how they begin, nodes prove who they are, and a changed
// certificate counts at once.
#include <QFile>
#include <QSaveFile>
#include <QSslConfiguration>
#include <QSslKey>
#include <QSslServer>
#include <QSslSocket>
#include <atomic>
#include <future>

#include "core/net/TlsIdentity.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClientProgram.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestTls : public ClusterTest
{
    Q_OBJECT

private:
    QString file(const char* name) const { return folder_.filePath(QLatin1String(name)); }
    ClientRun makeCertificates()
    {
        return runClient({QStringLiteral("certs"), folder_.path(), QStringLiteral("localhost,127.0.0.1"),
                          QStringLiteral("n2.example")});
    }
    QStringList files() const
    {
        return {QStringLiteral("--tls-cert=") + file("localhost.pem"),
                QStringLiteral("--tls-key=") + file("localhost-key.pem")};
    }
    bool startWithTls(int nodes)
    {
        ClusterOptions options{.nodes = nodes};
        options.arguments += files() << QStringLiteral("--header-timeout") << QStringLiteral("1000");
        return makeCertificates().ok() && startCluster(options);
    }
    QString secureUrl(int node)
    {
        return QStringLiteral("https://127.0.0.1:%1").arg(QUrl(cluster().url(node)).port());
    }
    /// Connects as a client that trusts the authority; false: no connection.
    bool connectTo(QSslSocket& socket, int node)
    {
        QSslConfiguration configuration = QSslConfiguration::defaultConfiguration();
        configuration.setCaCertificates(QSslCertificate::fromPath(file("ca.pem")));
        socket.setSslConfiguration(configuration);
        socket.connectToHostEncrypted(QStringLiteral("127.0.0.1"),
                                      static_cast<quint16>(QUrl(cluster().url(node)).port()));
        return socket.waitForEncrypted(patienceMs);
    }
    QByteArray serialOf(int node)
    {
        QSslSocket socket;
        return connectTo(socket, node) ? socket.peerCertificate().serialNumber() : QByteArray();
    }

private Q_SLOTS:
    void certificatesAreMadeAndRenewed();
    void clientsChooseByHowTheyBegin();
    void aSlowReaderIsBounded();
    void aChangedCertificateIsUsed();
    void aHandshakeMustEnd();
    void fewCanSayThatTheyAreNodes();
    void aClusterChangesOver();
    void anAuthorityIsReplacedUnderLoad();
    void nodesAreToldFromStrangers();
    void filesThatDoNotFit_data();
    void filesThatDoNotFit();
    void offLooksAtNoFile();

private:
    QTemporaryDir folder_;
};

void TestTls::certificatesAreMadeAndRenewed()
{
    const ClientRun first = makeCertificates();
    QVERIFY2(first.ok(), first.text());
    const auto authority = QSslCertificate::fromPath(file("ca.pem"));
    const auto node = QSslCertificate::fromPath(file("localhost.pem"));
    QCOMPARE(node.size(), 1);
    QCOMPARE(node.front().subjectAlternativeNames().values(QSsl::DnsEntry),
             (QStringList{QStringLiteral("node.dsmsg.invalid"), QStringLiteral("localhost")}));
    QCOMPARE(node.front().subjectAlternativeNames().values(QSsl::IpAddressEntry),
             {QStringLiteral("127.0.0.1")});
    for (const char* key : {"ca-key.pem", "localhost-key.pem", "n2.example-key.pem"})
        QCOMPARE(QFile::permissions(file(key)) & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
    QVERIFY(makeCertificates().ok());
    QCOMPARE(QSslCertificate::fromPath(file("ca.pem")), authority);
    QVERIFY(QSslCertificate::fromPath(file("localhost.pem")) != node);

    const ClientRun wrong =
        runClient({QStringLiteral("certs"), file("wrong"), QStringLiteral("a"), QStringLiteral("b/c")});
    QCOMPARE(wrong.exitCode, 2);
    QVERIFY2(!QFile::exists(file("wrong")), "after wrong usage nothing was done");

    // The authority is not replaced when only its key has gone.
    QVERIFY(QFile::remove(file("ca-key.pem")));
    const ClientRun without = makeCertificates();
    QVERIFY(!without.ok());
    QVERIFY2(without.errors.contains("ca-key.pem"), without.errors);
    QCOMPARE(QSslCertificate::fromPath(file("ca.pem")), authority);
    QVERIFY(QFile::remove(file("ca.pem")));
}

void TestTls::clientsChooseByHowTheyBegin()
{
    QVERIFY(startWithTls(3));
    QVERIFY(cluster().awaitLeader() >= 0);
    for (const int node : cluster().members()) { // a follower names the leader's https address
        const QStringList send{QStringLiteral("send"), QStringLiteral("--to=all"), QStringLiteral("hello"),
                               QStringLiteral("--node"), secureUrl(node)};
        const ClientRun sent = runClient(send + QStringList{QStringLiteral("--ca"), file("ca.pem")});
        QVERIFY2(sent.ok(), sent.text());
        const ClientRun stranger =
            runClient(send + QStringList{QStringLiteral("--timeout"), QStringLiteral("1")});
        QVERIFY(!stranger.ok());
        QVERIFY2(stranger.errors.contains("certificate"), stranger.errors);
        const HttpReply plain = cluster().client(node).http().get("/status", Milliseconds(patienceMs));
        QCOMPARE(plain.status, 200);
    }
    QVERIFY(cluster().awaitEqual());
    QCOMPARE(cluster().client(0).readAll()->front().messages.size(), std::size_t(3));
}

void TestTls::aSlowReaderIsBounded()
{
    QVERIFY(startWithTls(1));
    QVERIFY(cluster().awaitLeader() >= 0);
    HttpClient& plain = cluster().client(0).http();
    const QByteArray body(900'000, 'x');
    QCOMPARE(plain.post("/in/big", body, Milliseconds(patienceMs)).status, 200);
    QSslSocket reader;
    QVERIFY(connectTo(reader, 0));
    reader.setReadBufferSize(1000);
    // Far more than a connection may hold: the node stops reading requests until answers are taken.
    constexpr int asked = 400;
    for (int i = 0; i < asked; ++i)
        reader.write("GET /messages/1/body HTTP/1.1\r\nHost: any\r\n\r\n");
    reader.flush();
    qint64 most = 0;
    for (int i = 0; i < 50; ++i) {
        QCOMPARE(plain.get("/livez", Milliseconds(patienceMs)).status, 200);
        most = std::max(most, cluster().process(0).residentKilobytes());
    }
    constexpr qint64 allAnswersKib = asked * 900;
    QVERIFY2(most > 0 && (NodeProcess::holdsFreedMemory || most < allAnswersKib / 2),
             QByteArray::number(most));
    // And everything comes once it is read.
    reader.setReadBufferSize(0);
    qint64 taken = 0;
    const QDeadlineTimer deadline(patienceMs);
    while (taken < qint64(asked) * body.size() && !deadline.hasExpired()) {
        if (reader.bytesAvailable() == 0)
            reader.waitForReadyRead(100);
        taken += reader.readAll().size();
    }
    QVERIFY2(taken >= qint64(asked) * body.size(), QByteArray::number(taken));
}

void TestTls::aChangedCertificateIsUsed()
{
    QVERIFY(startWithTls(1));
    const QByteArray first = serialOf(0);
    QVERIFY(!first.isEmpty());
    QVERIFY(makeCertificates().ok());
    QVERIFY(await([&] { return serialOf(0) != first; }));
    const QByteArray second = serialOf(0);
    QFile broken(file("localhost.pem"));
    QVERIFY(broken.open(QIODevice::WriteOnly) && broken.write("half a certif") > 0);
    broken.close();
    QVERIFY(await([&] { return cluster().logged("not used yet"); }));
    QCOMPARE(serialOf(0), second);
}

void TestTls::aHandshakeMustEnd()
{
    QVERIFY(startWithTls(1));
    QTcpSocket silent;
    silent.connectToHost(QStringLiteral("127.0.0.1"), static_cast<quint16>(QUrl(cluster().url(0)).port()));
    QVERIFY(silent.waitForConnected(patienceMs));
    silent.write("\x16\x03\x01"); // and nothing more
    QVERIFY(silent.state() == QAbstractSocket::UnconnectedState || silent.waitForDisconnected(patienceMs));
}

/// A peer connection costs more than a client's, and at that point no certificate has been checked yet.
void TestTls::fewCanSayThatTheyAreNodes()
{
    ClusterOptions options{.nodes = 1};
    QVERIFY(makeCertificates().ok());
    // No connection may time out before the last one is open.
    options.arguments += files() << QStringLiteral("--tls-ca=") + file("ca.pem")
                                 << QStringLiteral("--header-timeout") << QString::number(patienceMs);
    QVERIFY(startCluster(options));
    QVERIFY(cluster().awaitLeader() >= 0);
    constexpr std::size_t most = 256;
    constexpr std::size_t extra = 10;
    QSslConfiguration claiming = QSslConfiguration::defaultConfiguration();
    claiming.setAllowedNextProtocols({"dsmsg-node"});
    claiming.setPeerVerifyMode(QSslSocket::VerifyNone);
    std::vector<std::unique_ptr<QSslSocket>> crowd;
    std::size_t turnedOut = 0;
    for (std::size_t i = 0; i < most + extra; ++i) {
        crowd.push_back(std::make_unique<QSslSocket>());
        crowd.back()->setSslConfiguration(claiming);
        crowd.back()->connectToHostEncrypted(QStringLiteral("127.0.0.1"),
                                             static_cast<quint16>(QUrl(cluster().url(0)).port()));
        if (!crowd.back()->waitForEncrypted(patienceMs))
            ++turnedOut;
    }
    QCOMPARE(turnedOut, extra);
    QVERIFY2(!serialOf(0).isEmpty(), "clients are served all the same");
}

void TestTls::aClusterChangesOver()
{
    QVERIFY(makeCertificates().ok());
    QVERIFY(startCluster(forwarding()));
    QVERIFY(cluster().awaitLeader() >= 0);
    const QStringList optional = files() << QStringLiteral("--tls-ca=") + file("ca.pem");
    int sent = 0;
    const auto roll = [&](const QStringList& arguments, const QStringList& reach) {
        for (const int node : cluster().members()) {
            if (!cluster().change(node, arguments) || !await([&] { return !serialOf(node).isEmpty(); }))
                return false;
            for (int i = 0; i < 3; ++i, ++sent) {
                const ClientRun run = runClient(
                    QStringList{QStringLiteral("send"), QStringLiteral("--to=all"), QStringLiteral("x")} +
                    reach);
                if (!run.ok())
                    return qWarning("%s", run.text().constData()), false;
            }
        }
        return true;
    };
    QVERIFY(roll(optional, {QStringLiteral("--node"), cluster().urls().join(QLatin1Char(','))}));
    QStringList secure;
    for (const int node : cluster().members())
        secure += secureUrl(node);
    const QStringList reach{QStringLiteral("--node"), secure.join(QLatin1Char(',')), QStringLiteral("--ca"),
                            file("ca.pem")};
    QVERIFY(roll(optional + QStringList{QStringLiteral("--tls=required")}, reach));
    const ClientRun kept =
        runClient(QStringList{QStringLiteral("messages"), QStringLiteral("--json")} + reach);
    QVERIFY2(kept.ok() && kept.output.count('\n') == sent, kept.text());
}

/// First both authorities are trusted, then the nodes present certificates of the new one, then only it is
/// trusted. After each step a node restarts, so that some links are opened in that state.
void TestTls::anAuthorityIsReplacedUnderLoad()
{
    QVERIFY(makeCertificates().ok());
    QVERIFY(runClient({QStringLiteral("certs"), file("new"), QStringLiteral("localhost,127.0.0.1")}).ok());
    const auto put = [this](const char* name, std::initializer_list<const char*> parts) {
        QByteArray bytes;
        for (const char* part : parts) {
            QFile from(file(part));
            bytes += from.open(QIODevice::ReadOnly) ? from.readAll() : QByteArray();
        }
        QSaveFile to(file(name));
        return to.open(QIODevice::WriteOnly) && to.write(bytes) == bytes.size() && to.commit();
    };
    QVERIFY(put("believed.pem", {"ca.pem"}) && put("both.pem", {"ca.pem", "new/ca.pem"}));
    ClusterOptions options = withSlowElections();
    options.arguments += files() << QStringLiteral("--tls-ca=") + file("believed.pem");
    QVERIFY(startCluster(options));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);

    std::atomic<bool> over = false;
    auto load = std::async(
        std::launch::async,
        [&over,
         line = QStringList{QStringLiteral("bench"), QStringLiteral("--messages"), QStringLiteral("200"),
                            QStringLiteral("--connections"), QStringLiteral("4"), QStringLiteral("--json"),
                            QStringLiteral("--quiet"), QStringLiteral("--ca"), file("both.pem"),
                            QStringLiteral("--node"), secureUrl(leader)}] {
            QByteArray problems;
            for (int runs = 0; !over || runs == 0; ++runs) {
                const ClientRun run = runClient(line);
                if (!run.ok() || !run.output.contains(R"("retries":0)"))
                    problems += run.text();
            }
            return problems;
        });
    int changes = 0;
    const int follower = cluster().othersThan(leader).front();
    const auto taken = [&] {
        ++changes;
        const auto knows = [&](int node) {
            return cluster().process(node).log().count("New connections get") >= changes;
        };
        if (!await([&] { return std::ranges::all_of(cluster().members(), knows); }) ||
            !cluster().stop(follower) || !cluster().restart(follower))
            return false;
        const quint64 stored = cluster().status(leader)->committedSeq;
        return await([&] {
            const auto status = cluster().status(follower);
            return status && status->committedSeq >= stored;
        });
    };
    const bool bothBelieved = put("believed.pem", {"both.pem"}) && taken();
    const bool newShown = put("localhost-key.pem", {"new/localhost-key.pem"}) &&
                          put("localhost.pem", {"new/localhost.pem"}) && taken();
    const bool newBelieved = put("believed.pem", {"new/ca.pem"}) && taken();
    over = true;
    const QByteArray problems = load.get();
    QVERIFY(bothBelieved && newShown && newBelieved);
    QVERIFY2(problems.isEmpty(), problems);
    QCOMPARE(cluster().leader(), leader);
    QVERIFY2(!cluster().logged("would be refused"), "a link was not proved by the certificates");
}

void TestTls::nodesAreToldFromStrangers()
{
    QVERIFY(makeCertificates().ok());
    QVERIFY(runClient({QStringLiteral("certs"), file("other"), QStringLiteral("localhost")}).ok());
    const auto path = [this](const char* name) { return file(name).toStdString(); };
    const auto node =
        net::TlsIdentity::open({path("localhost.pem"), path("localhost-key.pem"), path("ca.pem")});
    const auto second =
        net::TlsIdentity::open({path("n2.example.pem"), path("n2.example-key.pem"), path("ca.pem")});
    const auto other = net::TlsIdentity::open(
        {path("other/localhost.pem"), path("other/localhost-key.pem"), path("ca.pem")});
    QVERIFY(node && second && other);
    QSslConfiguration bare = (*node)->forClient();
    bare.setLocalCertificateChain({});
    bare.setPrivateKey({});

    QSslServer server;
    server.setSslConfiguration((*node)->towardsNode());
    QVERIFY(server.listen(QHostAddress::LocalHost));
    const auto objection = [&](const QSslConfiguration& client, const char* url) {
        QSslSocket socket;
        socket.setSslConfiguration(client);
        socket.connectToHostEncrypted(QStringLiteral("127.0.0.1"), server.serverPort());
        if (!QTest::qWaitFor([&] { return server.hasPendingConnections(); }, patienceMs))
            return std::string("no connection");
        const std::unique_ptr<QTcpSocket> accepted(server.nextPendingConnection());
        return (*node)->objection(qobject_cast<QSslSocket*>(accepted.get()), url);
    };
    QCOMPARE(objection((*node)->forClient(), "http://localhost:8000"), std::string(""));
    QCOMPARE(objection((*node)->forClient(), "http://127.0.0.1:8000"), std::string(""));
    QCOMPARE(objection((*second)->forClient(), "http://n2.example:8000"), std::string(""));
    QCOMPARE(objection((*second)->forClient(), "http://localhost:8000"),
             std::string("its certificate is not for localhost"));
    QCOMPARE(objection(bare, "http://localhost:8000"), std::string("it presents no certificate"));
    QVERIFY(objection((*other)->forClient(), "http://localhost:8000")
                .starts_with("its certificate is not accepted"));
    QVERIFY((*node)->isNode("..dsmsg-node..") && !(*node)->isNode("..h2.."));
    QCOMPARE((*node)->objection(nullptr, "http://localhost:8000"), std::string("it does not speak TLS"));
}

void TestTls::filesThatDoNotFit_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QByteArray>("mentions");
    const QString certificate = QStringLiteral("--tls-cert=");
    const QString key = QStringLiteral("--tls-key=");
    QVERIFY(makeCertificates().ok());
    QTest::newRow("no key") << QStringList{certificate + file("localhost.pem")} << QByteArray("--tls-key");
    QTest::newRow("no certificate") << QStringList{key + file("localhost-key.pem")}
                                    << QByteArray("--tls-cert");
    QTest::newRow("required without an authority")
        << files() + QStringList{QStringLiteral("--tls=required")} << QByteArray("--tls-ca");
    QTest::newRow("another's key") << QStringList{certificate + file("localhost.pem"),
                                                  key + file("n2.example-key.pem")}
                                   << QByteArray("does not belong to the certificate");
    QTest::newRow("not there") << QStringList{certificate + file("gone.pem"), key + file("localhost-key.pem")}
                               << QByteArray("gone.pem cannot be used: ");
    QTest::newRow("exchanged") << QStringList{certificate + file("localhost-key.pem"),
                                              key + file("localhost.pem")}
                               << QByteArray("localhost-key.pem cannot be used: ");
}

void TestTls::filesThatDoNotFit()
{
    QFETCH(QStringList, arguments);
    QFETCH(QByteArray, mentions);
    const Ended ended = runToEnd(QStringList{QStringLiteral("--id=n1"), QStringLiteral("--port=8000"),
                                             QStringLiteral("--check-config")} +
                                 arguments);
    QCOMPARE(ended.code, std::optional(2));
    QVERIFY2(ended.error.contains(mentions), ended.error);
}

void TestTls::offLooksAtNoFile()
{
    const Ended ended = runToEnd({QStringLiteral("--id=n1"), QStringLiteral("--port=8000"),
                                  QStringLiteral("--check-config"), QStringLiteral("--tls=off"),
                                  QStringLiteral("--tls-cert=/gone"), QStringLiteral("--tls-key=/gone")});
    QVERIFY2(ended.code == std::optional(0), ended.error);
}

DSMSG_SUITE(TestTls)
#include "tst_tls.moc"
