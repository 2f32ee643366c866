// SPDX-License-Identifier: GPL-3.0-or-later
//
// The command line against a cluster that speaks TLS and asks for tokens: every command works with a token
// that allows it, none without, and no token is left where others look.
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include "core/client/Client.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"
#include "tests/support/process/ClientProgram.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;

class TestSecured : public ClusterTest
{
    Q_OBJECT

private:
    QString file(const char* name) const { return folder_.filePath(QLatin1String(name)); }
    static QStringList words(const char* line) { return QString::fromLatin1(line).split(QLatin1Char(' ')); }

    /// Starts a cluster that requires tokens, and writes the administrator's token to admin.token.
    bool startClosed()
    {
        for (const char* name : {"admin.token", "shop.token"})
            QFile::remove(file(name));
        ClusterOptions options; // these nodes redirect a client that has no token
        options.arguments += {QStringLiteral("--tls-cert=") + file("localhost.pem"),
                              QStringLiteral("--tls-key=") + file("localhost-key.pem")};
        if (!runClient({QStringLiteral("certs"), folder_.path(), QStringLiteral("localhost,127.0.0.1")})
                 .ok() ||
            !startCluster(options) || cluster().awaitLeader() < 0)
            return false;
        const ClientRun first = as(nullptr, words("token create admin --allow administer --out") +
                                                QStringList{file("admin.token")});
        return first.ok() || (qWarning("%s", first.text().constData()), false);
    }
    QString secureNodes()
    {
        QStringList nodes;
        for (const QString& url : cluster().urls())
            nodes << QStringLiteral("https://127.0.0.1:%1").arg(QUrl(url).port());
        return nodes.join(QLatin1Char(','));
    }
    /// Runs `dsmsg` with the token in the file `token`; null: without a token.
    ClientRun as(const char* token, QStringList line)
    {
        line += {QStringLiteral("--node"), secureNodes(), QStringLiteral("--ca"), file("ca.pem")};
        if (token != nullptr)
            line += {QStringLiteral("--token-file"), file(token)};
        return runClient(line);
    }
    bool allow(const char* rights)
    {
        return as("admin.token",
                  words("token create shop --out") +
                      QStringList{file("shop.token"), QStringLiteral("--allow"), QString::fromLatin1(rights)})
            .ok();
    }

private Q_SLOTS:
    void everyCommandShowsItsToken();
    void questionsNeedFewRights();
    void aTokenAllowsWhatItSays();
    void aRevokedTokenIsRefused();
    void theLibraryOutlivesTheLeader();

private:
    QTemporaryDir folder_;
};

void TestSecured::everyCommandShowsItsToken()
{
    QVERIFY(startClosed());
    const QString backup = file("all.backup"), report = file("report.json"), page = file("report.html");
    QList<QStringList> lines{{QStringLiteral("backup"), backup},
                             words("collect --duration 1 --out") +
                                 QStringList{report, QStringLiteral("--html"), page}};
    for (const char* line :
         {"send hello --to bob", "messages --json", "tail -n 5", "inbox bob --ack", "status --all",
          "watch --count 1", "cluster members", "cluster transfer", "retention --yes --max-age 7d", "time",
          "time sync", "ordering", "soak --seconds 1 --senders 3",
          "bench --quiet --connections 2 --messages 500",
          "bench --quiet --connections 2 --messages 500 --transport batch",
          "bench --quiet --connections 2 --messages 500 --transport ws", "token list", "whoami"})
        lines += words(line);
    for (const QStringList& line : std::as_const(lines)) {
        const ClientRun refused = as(nullptr, line);
        QVERIFY2(refused.exitCode == 1, line.join(QLatin1Char(' ')).toUtf8() + ": " + refused.text());
        const ClientRun run = as("admin.token", line);
        QVERIFY2(run.ok(), line.join(QLatin1Char(' ')).toUtf8() + ": " + run.text());
    }
    QVERIFY(as("admin.token", words("ordering force")).ok());
    QCOMPARE(as(nullptr, words("messages --remove 1 --yes")).exitCode, 1);
    QVERIFY(as("admin.token", words("messages --remove 1 --yes")).ok());
    QFile secret(file("admin.token"));
    QVERIFY(secret.open(QIODevice::ReadOnly));
    const QByteArray token = secret.readAll().trimmed();
    for (const QString& path : {backup, report, page}) {
        QFile written(path);
        QVERIFY(written.open(QIODevice::ReadOnly));
        QVERIFY2(!written.readAll().contains(token), qPrintable(path));
    }
    QVERIFY(!cluster().logged(token));
}

/// The rights that the manual names are enough to ask and to answer.
void TestSecured::questionsNeedFewRights()
{
    QVERIFY(startClosed());
    QVERIFY(allow("send:prices,as:reply.*,read:reply.*"));
    const QStringList ask = words("request --to prices --id q apples");
    QCOMPARE(as("shop.token", ask + words("--timeout 0.5")).exitCode, 3);
    QVERIFY(as("admin.token", words("token create prices --allow consume:prices,send:reply.* --out") +
                                  QStringList{file("prices.token")})
                .ok());
    const ClientRun answered = as("prices.token", words("inbox prices --reply --exec cat"));
    QVERIFY2(answered.ok(), answered.text());
    QCOMPARE(as("shop.token", ask).output, QByteArray("apples\n"));
}

void TestSecured::aTokenAllowsWhatItSays()
{
    QVERIFY(startClosed());
    QVERIFY(allow("send:orders,consume:orders"));
    const ClientRun who = as("shop.token", words("whoami --json"));
    QCOMPARE(QJsonDocument::fromJson(who.output).object().value(QLatin1String("name")).toString(),
             QStringLiteral("shop"));
    QVERIFY(as("shop.token", words("send apples --to orders")).ok());
    const ClientRun other = as("shop.token", words("send apples --to payments"));
    QCOMPARE(other.exitCode, 1);
    QVERIFY2(other.errors.contains("send:payments"), other.errors);
    const ClientRun consumed = as("shop.token", words("inbox orders --ack"));
    QVERIFY2(consumed.ok() && consumed.output.contains("apples"), consumed.text());
    QCOMPARE(as("shop.token", words("token list")).exitCode, 1);

    // Permitted messages are sent, even if others in the same file are refused.
    QFile lines(file("lines"));
    QVERIFY(lines.open(QIODevice::WriteOnly));
    for (const char* recipient : {"orders", "payments", "orders"})
        lines.write(QByteArray("{\"payload\":1,\"recipient\":\"") + recipient + "\"}\n");
    lines.close();
    const ClientRun mixed = as("shop.token", words("send --ndjson --file") + QStringList{lines.fileName()});
    QCOMPARE(mixed.exitCode, 1);
    QVERIFY2(mixed.output.contains("2 acknowledged, 1 refused") && mixed.errors.contains("line 2"),
             mixed.text());
}

void TestSecured::aRevokedTokenIsRefused()
{
    QVERIFY(startClosed());
    QVERIFY(allow("observe"));
    QVERIFY(as("shop.token", words("status")).ok());
    const ClientRun revoked = as("admin.token", words("token revoke shop"));
    QVERIFY2(revoked.ok(), revoked.text());
    QTRY_COMPARE(as("shop.token", words("whoami")).exitCode, 1); // a follower hears of it a moment later
    // Revoking the last administrator's token needs --open: no lockout, and no opening by mistake.
    QCOMPARE(as("admin.token", words("token revoke admin")).exitCode, 1);
    QVERIFY(as("admin.token", words("token revoke admin --open")).ok());
    QTRY_VERIFY(as(nullptr, words("send --to all hello")).ok());
}

void TestSecured::theLibraryOutlivesTheLeader()
{
    QVERIFY(startClosed());
    client::Client::Options options;
    options.endpoints = *client::parseEndpoints(secureNodes());
    options.access = {*client::readTokenFile(file("admin.token")), *client::readAuthorities(file("ca.pem"))};
    client::Client client(options);
    QStringList received;
    client::SubscribeQuery query;
    query.after = 0;
    query.recipient = QStringLiteral("bob");
    const auto subscription =
        client.subscribe(query, [&](const client::Message& message) { received << message.payloadText(); });
    const auto send = [&](const char* text) {
        client::Draft draft;
        draft.recipient = query.recipient;
        draft.payload = client::jsonString(QString::fromLatin1(text));
        client.send(draft, [](const client::SendResult&) {});
    };
    send("one");
    QTRY_COMPARE_WITH_TIMEOUT(received, QStringList{QStringLiteral("one")}, patienceMs);
    cluster().setToken(options.access.token);
    const int leader = cluster().awaitLeader();
    QVERIFY(leader >= 0);
    cluster().kill(leader);
    send("two");
    QTRY_COMPARE_WITH_TIMEOUT(received, (QStringList{QStringLiteral("one"), QStringLiteral("two")}),
                              patienceMs);
}

DSMSG_SUITE(TestSecured)
#include "tst_secured.moc"
