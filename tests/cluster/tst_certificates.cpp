// SPDX-License-Identifier: GPL-3.0-or-later
//
// Certificates as people have them, and as they age: what a node checks, which changed files it takes, whom
// an intermediate authority vouches for, and where the warnings appear.
#include <QJsonArray>
#include <QJsonDocument>

#include "core/net/RenewedCredentials.h"
#include "core/server/ExpiryLog.h"
#include "tests/cluster/CertificateFolder.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClientProgram.h"
#include "tests/support/process/ClusterTest.h"
#include "tests/support/process/FreePort.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestCertificates : public ClusterTest
{
    Q_OBJECT

private:
    bool startWith(int nodes, const char* line)
    {
        ClusterOptions options{.nodes = nodes};
        options.arguments += files_.words(line);
        return startCluster(options);
    }
    ClientRun overTls(int node, const char* line)
    {
        const QString url = cluster().url(node).replace(QLatin1String("http:"), QLatin1String("https:"));
        return runClient(files_.words(line) << QStringLiteral("--node") << url);
    }
    /// Credentials that reload live.pem, live.key and trusted.pem: at first copies of `name` and the root.
    std::unique_ptr<net::RenewedCredentials> follow(const char* name, const char* host = "127.0.0.1")
    {
        files_.copyPair(name, "live");
        files_.write("trusted.pem", files_.read("root.pem"));
        const auto path = [this](const char* file) { return files_.path(file).toStdString(); };
        return net::RenewedCredentials::open({path("live.pem"), path("live.key"), {}, path("trusted.pem")},
                                             host, now_)
            .value();
    }
    bool shows(net::RenewedCredentials& followed, const std::string& name, UnixTime now)
    {
        followed.refresh(now);
        return followed.state()->inUse->configuration().localCertificate() ==
               QSslCertificate(files_.read(name + ".pem"));
    }

private Q_SLOTS:
    void initTestCase();
    void filesAreChecked_data();
    void filesAreChecked();
    void onlyWhatCannotWorkIsRefusedAtTheStart();
    void aBadFileNeverReplacesAGoodOne_data();
    void aBadFileNeverReplacesAGoodOne();
    void aRenewalIsTakenWhenItIsWholeAndValid();
    void aCertificateForAnotherServiceIsNotTaken();
    void warningsComeInTheLastPartOfALife();
    void theLogRepeatsAWarningDaily();
    void anEndIsToldEverywhere();
    void onlyAdministratorsLearnWhichTokenEnds();
    void anIntermediateAuthorityIsAnAnchor();
    void anIntermediateAuthorityVouchesForNoOther_data();
    void anIntermediateAuthorityVouchesForNoOther();
    void clientsAndNodesGetDifferentCertificates();

private:
    CertificateFolder files_;
    const UnixTime now_ = SystemClock().wall();
};

void TestCertificates::initTestCase()
{
    files_.make("root", {.names = nullptr});
    files_.make("nodes", {.issuer = "root", .names = nullptr});
    files_.make("other", {.names = nullptr});
    files_.make("lookalike", {.names = nullptr, .subject = "nodes"});
    files_.make("past", {.names = nullptr, .fromDays = -9, .untilDays = -1, .subject = "root"});
    files_.make("fading", {.names = nullptr, .fromDays = -900, .untilDays = 20});
    files_.make("good", {.issuer = "root"});
    files_.make("renewed", {.issuer = "root"});
    files_.make("expired", {.issuer = "root", .fromDays = -9, .untilDays = -1});
    files_.make("early", {.issuer = "root", .fromDays = 1});
    files_.make("misnamed", {.issuer = "root", .names = "DNS:msg.example"});
    files_.make("foreign", {.issuer = "other"});
    files_.make("orphan", {.issuer = "past"});
    files_.make("ending", {.issuer = "fading", .fromDays = -300, .untilDays = 10});
    files_.make("locked", {.issuer = "root", .passphrase = "open sesame"});
    files_.make("member", {.issuer = "nodes"});
    files_.make("former", {.issuer = "nodes", .fromDays = -9, .untilDays = -1});
    files_.make("elsewhere", {.issuer = "nodes", .names = "DNS:msg.example"});
    files_.make("forged", {.issuer = "lookalike"});
    files_.write("passphrase", "open sesame\r\n");
    files_.write("bundle.pem", files_.read("past.pem") + files_.read("root.pem"));
    files_.write("cut.pem", files_.read("root.pem") + files_.read("other.pem").left(200));
    for (const char* name : {"chain", "reversed", "halved", "pasted"})
        files_.copyPair("member", name);
    const QByteArray member = files_.read("member.pem"), nodes = files_.read("nodes.pem");
    files_.write("chain.pem", member + nodes);
    files_.write("reversed.pem", nodes + member);
    files_.write("halved.pem", member + nodes.left(200));
    files_.write("pasted.pem", "\xef\xbb\xbf" + member.trimmed().append(nodes).replace('\n', " \r\n  "));
    files_.write("pasted.key", "key: |\n  " + files_.read("member.key").replace('\n', "\n  "));
}

void TestCertificates::filesAreChecked_data()
{
    QTest::addColumn<QString>("pair");
    QTest::addColumn<QByteArray>("more");
    QTest::addColumn<int>("code");
    QTest::addColumn<QByteArray>("says"); // a text that the output must have; empty: no word of TLS
    const auto row = [](const char* pair, const char* more, int code, const char* says) {
        QTest::addRow("%s %s", pair, more)
            << QString::fromLatin1(pair) << QByteArray(more) << code << QByteArray(says);
    };
    for (const char* pair : {"good", "chain", "reversed", "pasted"})
        row(pair, "--tls-ca @root.pem", 0, "");
    row("good", "--tls-ca @bundle.pem", 0, "");
    row("member", "--tls-ca @nodes.pem", 0, "");
    row("member", "--tls-ca @root.pem", 2, "is not accepted by");
    row("halved", "", 2, "truncated");
    row("good", "--tls-ca @cut.pem", 2, "truncated");
    row("expired", "", 2, "has expired on");
    row("early", "", 2, "is not valid before");
    row("orphan", "--tls-ca @past.pem", 2, "its CA has expired");
    row("misnamed", "--tls-ca @root.pem", 2, "is not for 127.0.0.1");
    row("misnamed", "", 0, "is not for 127.0.0.1");
    row("misnamed", "--on-follower forward", 0, "");
    row("ending", "", 0, "expires on");
    row("locked", "", 2, "it is encrypted. Write its passphrase");
    row("locked", "--tls-passphrase-file @root.pem", 2, "is not its passphrase");
    row("locked", "--tls-passphrase-file @passphrase", 0, "");
    row("good", "--tls-peer-cert @member.pem --tls-ca @nodes.pem", 2, "--tls-peer-key");
    row("good", "--tls-peer-cert @member.pem --tls-peer-key @member.key", 2, "--tls-ca");
}

void TestCertificates::filesAreChecked()
{
    QFETCH(QString, pair);
    QFETCH(QByteArray, more);
    QFETCH(int, code);
    QFETCH(QByteArray, says);
    const QByteArray own = QStringLiteral(" --tls-cert @%1.pem --tls-key @%1.key ").arg(pair).toLatin1();
    const QByteArray line = "--check-config --id n1 --port 8000 --peers 8001" + own + more;
    const Ended ended = runToEnd(files_.words(line));
    const QByteArray said = ended.output + ended.error;
    QVERIFY2(ended.code == std::optional(code), said);
    QVERIFY2(says.isEmpty() ? !said.contains("TLS") : said.contains(says), said);
}

void TestCertificates::onlyWhatCannotWorkIsRefusedAtTheStart()
{
    const Ended ended =
        runToEnd(files_.words("--id n1 --port 0 --data-dir @data --tls required "
                              "--tls-cert @expired.pem --tls-key @expired.key --tls-ca @root.pem --peers")
                 << QString::number(freePort()));
    QVERIFY2(ended.code == std::optional(2) && ended.error.contains("has expired on"), ended.error);
    QVERIFY(startWith(2, "--tls-cert @expired.pem --tls-key @expired.key --tls-ca @root.pem"));
    QVERIFY(cluster().awaitLeader() >= 0);
    QVERIFY(cluster().logged("has expired on"));
}

void TestCertificates::aBadFileNeverReplacesAGoodOne_data()
{
    QTest::addColumn<std::string>("name");
    for (const char* name : {"expired", "early", "misnamed", "foreign", "halved", "locked"})
        QTest::newRow(name) << std::string(name);
}

void TestCertificates::aBadFileNeverReplacesAGoodOne()
{
    QFETCH(std::string, name);
    const auto followed = follow("good");
    files_.copyPair(name, "live");
    QVERIFY(shows(*followed, "good", now_));
    QVERIFY(!followed->state()->refusal.empty());
    files_.copyPair("renewed", "live");
    QVERIFY(shows(*followed, "renewed", now_));
    QCOMPARE(followed->state()->refusal, std::string());
}

void TestCertificates::aRenewalIsTakenWhenItIsWholeAndValid()
{
    const auto followed = follow("good");
    files_.write("live.pem", files_.read("early.pem"));
    QVERIFY(shows(*followed, "good", now_));
    files_.write("live.key", files_.read("early.key"));
    QVERIFY(shows(*followed, "good", now_));
    const UnixTime later = now_ + std::chrono::days(2);
    QVERIFY(shows(*followed, "early", later));

    // The certificate of a new authority waits for that authority.
    files_.copyPair("foreign", "live");
    QVERIFY(shows(*followed, "early", later));
    files_.write("trusted.pem", files_.read("root.pem") + files_.read("other.pem"));
    QVERIFY(shows(*followed, "foreign", later));
}

/// Neither certificate is for the host that the node advertises.
void TestCertificates::aCertificateForAnotherServiceIsNotTaken()
{
    const auto followed = follow("good", "n1.internal");
    files_.copyPair("misnamed", "live");
    QVERIFY(shows(*followed, "good", now_));
    files_.copyPair("renewed", "live");
    QVERIFY(shows(*followed, "renewed", now_));
}

void TestCertificates::warningsComeInTheLastPartOfALife()
{
    const auto warns = [this](int lifeHours, int leftHours) {
        const UnixTime ends = now_ + std::chrono::hours(leftHours);
        return net::endsSoon(ends - std::chrono::hours(lifeHours), ends, now_);
    };
    QVERIFY(!warns(397 * 24, 31 * 24) && warns(397 * 24, 29 * 24));
    QVERIFY(!warns(90 * 24, 29 * 24) && warns(90 * 24, 21 * 24));
    QVERIFY(!warns(24, 7) && warns(24, 5) && warns(24, -1));
}

void TestCertificates::theLogRepeatsAWarningDaily()
{
    server::ExpiryLog log;
    QTest::failOnWarning(QRegularExpression(QStringLiteral("it ends")));
    for (const int hour : {0, 23, 24, 25}) {
        if (hour % 24 == 0)
            QTest::ignoreMessage(QtWarningMsg, "Needs attention: it ends.");
        log.note({{"certificate", now_, "it ends"}}, Instant(std::chrono::hours(hour)));
    }
}

void TestCertificates::anEndIsToldEverywhere()
{
    files_.copyPair("ending", "live");
    QVERIFY(startWith(1, "--tls-cert @live.pem --tls-key @live.key --tls-ca @fading.pem"));
    QVERIFY(cluster().awaitLeader() >= 0);
    const auto get = [this](const char* path) {
        return cluster().client(0).http().get(path, Milliseconds(patienceMs)).body;
    };
    QVERIFY(await([this] { return cluster().logged("the CA of"); }));
    const QByteArray doctor = "doctor @. --json --ca @fading.pem --ports " + QByteArray::number(freePort());
    for (const QByteArray& text : {cluster().process(0).log(), get("/status"),
                                   overTls(0, "status --ca @fading.pem").output, overTls(0, doctor).output})
        QVERIFY2(text.count("live.pem expires on") == 2 && text.contains("the CA of"), text);
    const QByteArray metrics = get("/metrics");
    QVERIFY(metrics.contains("dsmsg_expiry_warning{kind=\"certificate\"} 1\n"));
    QVERIFY(metrics.contains("dsmsg_expiry_warning{kind=\"authority\"} 1\n"));

    files_.copyPair("expired", "live");
    QVERIFY(await([&] { return get("/status").contains("not used: the certificate"); }));
    QVERIFY(overTls(0, "send --to all hello --ca @fading.pem").ok());
}

void TestCertificates::onlyAdministratorsLearnWhichTokenEnds()
{
    QVERIFY(startWith(1, "--fault-injection"));
    QVERIFY(cluster().awaitLeader() >= 0);
    const auto run = [this](const char* line) {
        return runClient(files_.words(line) << QStringLiteral("--node") << cluster().url(0));
    };
    QVERIFY(run("token create root --allow administer --out @root.token").ok());
    QVERIFY(run("token create watcher --allow observe --out @watcher.token --token-file @root.token").ok());
    QVERIFY(run("token create payroll --allow send --expires 90d --token-file @root.token").ok());
    QVERIFY(run("token create brief --allow send --expires 1h --token-file @root.token").ok());
    const auto expiries = [this](const char* token) {
        cluster().setToken(files_.read(token).trimmed());
        const QJsonObject status = cluster().client(0).http().get("/status", Milliseconds(patienceMs)).json();
        return status[QLatin1String("expiries")].toArray();
    };
    const QJsonValue first = expiries("root.token").at(0);
    QVERIFY(first[QLatin1String("warning")].isNull());
    QVERIFY(first[QLatin1String("expires")].toDouble() > toSeconds(now_ + std::chrono::days(89)));

    const HttpReply jumped =
        cluster().client(0).http().post("/faults", R"({"kind":"clock_offset","value":6912000,"for_s":600})",
                                        Milliseconds(patienceMs)); // 80 days
    QVERIFY2(jumped.status == 200, jumped.body);
    const auto warning = [&](const char* token) {
        return expiries(token).at(0)[QLatin1String("warning")].toString();
    };
    QVERIFY(await(
        [&] { return warning("root.token").startsWith(QLatin1String("the token payroll expires on")); }));
    QVERIFY(warning("watcher.token").startsWith(QLatin1String("a token expires on")));
}

void TestCertificates::anIntermediateAuthorityIsAnAnchor()
{
    QVERIFY(startWith(2, "--tls-cert @member.pem --tls-key @member.key --tls-ca @nodes.pem"));
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    QVERIFY(!cluster().logged("not encrypted") && !cluster().logged("would be refused"));
    for (const char* line :
         {"send --to all hello --ca @nodes.pem", "bench --quiet --messages 10 --ca @nodes.pem"}) {
        const ClientRun run = overTls(leader, line);
        QVERIFY2(run.ok(), run.text());
    }
}

void TestCertificates::anIntermediateAuthorityVouchesForNoOther_data()
{
    QTest::addColumn<std::string>("name");
    for (const char* name : {"good", "former", "elsewhere", "forged"})
        QTest::newRow(name) << std::string(name);
}

/// Neither a client nor a node accepts a certificate of the root, or an expired, misnamed or forged one.
void TestCertificates::anIntermediateAuthorityVouchesForNoOther()
{
    QFETCH(std::string, name);
    files_.copyPair(name, "live");
    QVERIFY(startWith(1, ""));
    QVERIFY(cluster().change(
        0, files_.words("--tls-cert @member.pem --tls-key @member.key --tls-ca @nodes.pem")));
    const int stranger =
        cluster().join(files_.words("--tls-cert @live.pem --tls-key @live.key --tls-ca @nodes.pem"));
    QVERIFY(stranger >= 0);
    const ClientRun run = overTls(stranger, "status --ca @nodes.pem");
    QVERIFY2(!run.ok() && run.output.contains("its certificate is"), run.text());
    const auto logs = [this](const char* text) { return cluster().process(0).log().contains(text); };
    QVERIFY(await([&] { return logs("is not encrypted") && logs("would be refused"); }));
}

void TestCertificates::clientsAndNodesGetDifferentCertificates()
{
    QVERIFY(startWith(2, "--tls-cert @foreign.pem --tls-key @foreign.key --tls-peer-cert @locked.pem "
                         "--tls-peer-key @locked.key --tls-passphrase-file @passphrase --tls-ca @root.pem"));
    QVERIFY(cluster().awaitLeader() >= 0);
    QVERIFY(overTls(0, "send --to all hello --ca @other.pem").ok());
    QVERIFY(!overTls(0, "status --ca @root.pem").ok());
    QVERIFY(cluster().join() >= 0);
    QVERIFY(cluster().awaitVoters(2, {ProcessCluster::id(0), ProcessCluster::id(1), ProcessCluster::id(2)}));
    QVERIFY(!cluster().logged("not encrypted") && !cluster().logged("would be refused"));
}

DSMSG_SUITE(TestCertificates)
#include "tst_certificates.moc"
