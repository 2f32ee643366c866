// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cluster's secret, the certificates and their authority change while a client writes. The client never
// repeats a request, so every refusal shows.
#include <atomic>
#include <future>

#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QSslConfiguration>

#include "tests/cluster/CertificateFolder.h"
#include "tests/support/Suite.h"
#include "tests/support/process/Await.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

namespace {

/// Sends one message after the other in a thread of its own, each on a new connection.
class SteadyWriter
{
public:
    SteadyWriter(QStringList urls, QList<QSslCertificate> authorities)
        : urls_(std::move(urls))
        , authorities_(std::move(authorities))
        , refusals_(std::async(std::launch::async, [this] { return run(); }))
    {
    }
    ~SteadyWriter() { over_ = true; }

    /// Writes to `node` from now on. True once it has answered, and no other node has a request.
    bool turnTo(int node)
    {
        node_ = node;
        return await([this, before = answered_.load()] { return answered_ > before + 2; });
    }
    /// Stops, and returns what was not acknowledged.
    QByteArray refusals()
    {
        over_ = true;
        return refusals_.get();
    }

private:
    QByteArray run()
    {
        QEventLoop loop;
        QNetworkAccessManager network;
        network.setProxy(QNetworkProxy::NoProxy);
        QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
        tls.setCaCertificates(authorities_);
        QByteArray refusals;
        for (; !over_; ++answered_) {
            QNetworkRequest request(QUrl(urls_[node_] + QLatin1String("/send")));
            request.setSslConfiguration(tls);
            request.setHeader(QNetworkRequest::ContentTypeHeader, QByteArray("application/json"));
            request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
            const std::unique_ptr<QNetworkReply> reply(
                network.post(request, QByteArray(R"({"recipient":"all","payload":1})")));
            QObject::connect(reply.get(), &QNetworkReply::finished, &loop, &QEventLoop::quit);
            loop.exec();
            if (reply->error() != QNetworkReply::NoError)
                refusals += reply->errorString().toUtf8() + reply->readAll() + '\n';
            network.clearConnectionCache();
        }
        return refusals;
    }

    const QStringList urls_;
    const QList<QSslCertificate> authorities_;
    std::atomic<int> node_ = 0;
    std::atomic<int> answered_ = 0;
    std::atomic<bool> over_ = false;
    std::future<QByteArray> refusals_; ///< the last member: its destructor waits for the thread
};

} // namespace

class TestRotation : public ClusterTest
{
    Q_OBJECT

private:
    /// Restarts a node while the client writes to another. True when it has caught up and takes writes.
    bool restartUnder(SteadyWriter& writer, int node, const char* options)
    {
        if (!writer.turnTo(cluster().othersThan(node).front()) ||
            !cluster().change(node, files_.words(options)))
            return false;
        return await([&] { return hearsAll(node); }) && writer.turnTo(node);
    }
    bool hearsAll(int node)
    {
        HttpClient& http = cluster().client(node).http();
        const Milliseconds patience(patienceMs);
        return http.get("/readyz", patience).status == 200 &&
               http.get("/status", patience).body.count(R"("problem":"")") == cluster().size() - 1;
    }
    bool restartAllUnder(SteadyWriter& writer, const char* options)
    {
        return std::ranges::all_of(cluster().members(),
                                   [&](int node) { return restartUnder(writer, node, options); });
    }

private Q_SLOTS:
    void theSecretChangesUnderLoad();
    void certificatesAndAuthorityChangeUnderLoad();

private:
    CertificateFolder files_;
};

void TestRotation::theSecretChangesUnderLoad()
{
    files_.write("old", "the secret until today\n");
    files_.write("secret", files_.read("old"));
    ClusterOptions options = forwarding();
    options.arguments += files_.words("--cluster-secret-file @secret");
    QVERIFY(startCluster(options));
    QVERIFY(cluster().awaitLeader() >= 0 && cluster().awaitEqual());
    SteadyWriter writer(cluster().urls(), {});
    files_.write("secret", "the secret from today on\n");
    QVERIFY(restartAllUnder(writer, "--old-cluster-secret-file @old"));
    QVERIFY(restartAllUnder(writer, ""));
    QCOMPARE(writer.refusals(), QByteArray());
    QVERIFY(!cluster().logged("secret differs"));

    files_.write("secret", files_.read("old"));
    QVERIFY(cluster().change(0, {}));
    QVERIFY(await([&] { return cluster().logged("secret differs"); }));
}

/// The authority changes from a root to an intermediate of another root. One renewal on the way goes wrong.
void TestRotation::certificatesAndAuthorityChangeUnderLoad()
{
    files_.make("old", {.names = nullptr});
    files_.make("company", {.names = nullptr});
    files_.make("nodes", {.issuer = "company", .names = nullptr});
    files_.make("live", {.issuer = "old"});
    files_.make("expired", {.issuer = "old", .fromDays = -9, .untilDays = -1});
    files_.make("new", {.issuer = "nodes"});
    files_.write("new.pem", files_.read("new.pem") + files_.read("nodes.pem"));
    files_.write("trusted.pem", files_.read("old.pem"));
    ClusterOptions options = forwarding();
    options.arguments += files_.words("--tls-cert @live.pem --tls-key @live.key --tls-ca @trusted.pem");
    QVERIFY(startCluster(options));
    QVERIFY(cluster().awaitLeader() >= 0 && cluster().awaitEqual());
    SteadyWriter writer(cluster().urls().replaceInStrings(QStringLiteral("http:"), QStringLiteral("https:")),
                        QSslCertificate::fromData(files_.read("old.pem") + files_.read("company.pem")));
    const auto allLog = [this](const char* text, int times) {
        const auto has = [&](int node) { return cluster().process(node).log().count(text) >= times; };
        return await([&] { return std::ranges::all_of(cluster().members(), has); });
    };
    files_.write("trusted.pem", files_.read("old.pem") + files_.read("nodes.pem"));
    QVERIFY(allLog("New connections get", 1));
    files_.copyPair("expired", "live");
    QVERIFY(allLog("has expired on", 1) && writer.turnTo(1));
    files_.copyPair("new", "live");
    QVERIFY(allLog("New connections get", 2));
    files_.write("trusted.pem", files_.read("nodes.pem"));
    QVERIFY(allLog("New connections get", 3));
    QVERIFY2(restartUnder(writer, 0, ""), "new links begin with the new files");
    QCOMPARE(writer.refusals(), QByteArray());
    QVERIFY(!cluster().logged("would be refused") && !cluster().logged("is not accepted"));
}

DSMSG_SUITE(TestRotation)
#include "tst_rotation.moc"
