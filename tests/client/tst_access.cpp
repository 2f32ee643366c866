// SPDX-License-Identifier: GPL-3.0-or-later
//
// A client sends its token with every request, finds it in the usual kinds of files, and reports a refusal at
// once.
#include <optional>

#include <QTemporaryDir>
#include <QTest>

#include "LongTimeouts.h"
#include "RunCli.h"
#include "core/client/Client.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;
using namespace dsmsg::client;
using namespace dsmsg::test;

namespace {

const QByteArray secret = "dsmsg_Ab3-Ab3_b3xAb3xAb3xAb3xAb3xAb3xAb3xAb3xAb3x";
const QByteArray other = "dsmsg_Zb3-Ab3_b3xAb3xAb3xAb3xAb3xAb3xAb3xAb3xAb3x";

Client::Options withToken(QList<QUrl> endpoints)
{
    Client::Options options = withLongTimeouts(std::move(endpoints));
    options.access.token = secret;
    options.clock.enabled = false;
    return options;
}

QByteArray utf16(const QByteArray& text)
{
    QByteArray wide("\xff\xfe");
    for (const char letter : text)
        wide.append(letter).append('\0');
    return wide;
}

Draft note(const char* id)
{
    Draft draft;
    draft.msgId = QString::fromLatin1(id);
    draft.recipient = QStringLiteral("bob");
    draft.payload = "1";
    return draft;
}

} // namespace

class TestAccess : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aTokenIsFoundAsPeopleSaveIt_data()
    {
        QTest::addColumn<QByteArray>("file");
        const auto row = [](const char* name, const QByteArray& file) { QTest::newRow(name) << file; };
        row("as printed", secret + '\n');
        row("alone", secret);
        row("Windows", "\xef\xbb\xbf" + secret + "\r\n\r\n");
        row("PowerShell", utf16(secret + "\r\n"));
        row("quotes and blanks", "\n  \"" + secret + "\"  \n");
        row("a variable", "# of the shop\nexport dsmsg_token='" + secret + "'\n");
        row("the answer",
            json("{'status':'ok','name':'shop','token':'") + secret + json("','expires':null}"));
        row("twice the same", secret + '\n' + secret);
    }

    void aTokenIsFoundAsPeopleSaveIt()
    {
        QFETCH(QByteArray, file);
        const auto token = readToken(file);
        QVERIFY2(token, token ? "" : token.error().text.c_str());
        QCOMPARE(*token, secret);
    }

    // For a node's --admin-token-file people make a secret of their own.
    void aNodesOwnSecretIsAToken()
    {
        const auto token = readToken("lh0pS2k+/W5mX8Jq3rT1vY6zB4nC7dF9gH2jK5lM8oQ=\r\nof n1\r\n");
        QVERIFY(token);
        QCOMPARE(*token, QByteArray("lh0pS2k+/W5mX8Jq3rT1vY6zB4nC7dF9gH2jK5lM8oQ="));
    }

    void whatIsNoTokenIsExplained_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QByteArray>("mentions");
        QTest::newRow("something else") << QByteArray("hunter2") << QByteArray("begins with dsmsg_");
        QTest::newRow("cut") << secret.left(40) << QByteArray("40 characters instead of 49");
        QTest::newRow("wrapped") << secret.left(30) + "\n" + secret.mid(30) << QByteArray("copied whole");
        QTest::newRow("longer") << secret + "abc" << QByteArray("52 characters");
        QTest::newRow("two") << secret + '\n' + other << QByteArray("2 tokens");
    }

    void whatIsNoTokenIsExplained()
    {
        QFETCH(QByteArray, file);
        QFETCH(QByteArray, mentions);
        const auto token = readToken(file);
        QVERIFY(!token);
        const auto said = QByteArray::fromStdString(token.error().text);
        QVERIFY2(said.contains(mentions) && !said.contains(file.left(20)), said);
    }

    void filesThatCannotBeUsedAreNamed()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("file"));
        QVERIFY(QByteArray::fromStdString(readTokenFile(path).error().text).contains("cannot read"));
        QVERIFY(QFile(path).open(QIODevice::WriteOnly));
        for (const auto& text : {readTokenFile(path).error().text, readAuthorities(path).error().text})
            QCOMPARE(text, path.toStdString() + " is empty");
    }

    void addressesHaveNoPassword()
    {
        const auto parsed = parseEndpoints(QStringLiteral("https://:%1@n1").arg(QLatin1String(secret)));
        QVERIFY(!parsed);
        QVERIFY2(parsed.error().text.find("dsmsg_") == std::string::npos, parsed.error().text.c_str());
    }

    // A redirect of an older node, a subscription and the clock included.
    void everythingShowsTheToken()
    {
        FakeNode leader([](const FakeRequest& request) {
            if (request.target.startsWith("/events"))
                return stream(": hello\n\n");
            return request.method == "POST" ? acknowledge(1) : answer(200, json("{'messages':[]}"));
        });
        FakeNode follower([&](const FakeRequest&) { return redirect(leader.url()); });
        Client client(withToken({follower.url()}));
        int answered = 0;
        client.send(note("a"), [&](const SendResult& result) {
            answered += result.outcome == SendOutcome::Acknowledged ? 1 : 0;
        });
        client.messages({}, [&](const Result<Page>& page) { answered += page ? 1 : 0; });
        client.measureClock([&](const auto&) { ++answered; });
        QTRY_COMPARE(answered, 3);
        Client direct(withToken({leader.url()}));
        const auto subscription = direct.subscribe({}, [](const Message&) {});
        QTRY_VERIFY(!leader.requests.isEmpty() && leader.requests.last().target.startsWith("/events"));
        for (const FakeRequest& request : follower.requests + leader.requests)
            QCOMPARE(request.authorization, "Bearer " + secret);
    }

    void addressesGetTheirScheme_data()
    {
        QTest::addColumn<QString>("given");
        QTest::addColumn<bool>("hasToken");
        QTest::addColumn<QString>("first");   // where a request to the first given address goes
        QTest::addColumn<QString>("learned"); // and one to http://n9:9
        const auto row = [](const char* given, bool hasToken, const char* first, const char* learned) {
            QTest::addRow("%s, token: %d", given, int(hasToken))
                << QString::fromLatin1(given) << hasToken << QString::fromLatin1(first)
                << QString::fromLatin1(learned);
        };
        row("n1:1", false, "http://n1:1", "http://n9:9");
        row("n1:1", true, "https://n1:1", "https://n9:9");
        row("127.0.0.1.example:1", true, "https://127.0.0.1.example:1", "https://n9:9");
        row("1,n1:1", true, "https://127.0.0.1:1", "https://n9:9");
        row("1", true, "http://127.0.0.1:1", "https://n9:9");
        row("[::1]:1,localhost:1", true, "http://[::1]:1", "https://n9:9");
        row("http://localhost:1", true, "http://localhost:1", "https://n9:9");
        row("http://n1:1,n2:1", true, "http://n1:1", "http://n9:9");
        row("https://n1:1", true, "https://n1:1", "https://n9:9");
    }

    void addressesGetTheirScheme()
    {
        QFETCH(QString, given);
        QFETCH(bool, hasToken);
        Access access{.token = hasToken ? secret : QByteArray()};
        const QList<QUrl> urls = access.resolve(*parseEndpoints(given));
        QTEST(access.secured(urls.first()).toString(), "first");
        // A client that is made for a learned address does not take it for one that the user wrote.
        const QList<QUrl> learned = access.resolve({QUrl(QStringLiteral("http://n9:9"))});
        QTEST(access.secured(learned.first()).toString(), "learned");
    }

    void onlyTheFirstAnswerOfConcurrentRequestsChoosesTheCluster()
    {
        const Access access{.clusterId = std::make_shared<QByteArray>()};
        const QByteArray atFirst = access.expectedCluster();
        QVERIFY(access.noteCluster(atFirst, "a"));
        QVERIFY(!access.noteCluster(atFirst, "b"));
        QVERIFY(access.noteCluster(atFirst, "a"));
        QVERIFY(access.noteCluster("a", "restored"));
        QCOMPARE(access.expectedCluster(), QByteArray("restored"));
    }

    void theTokenIsNotSentInTheClear()
    {
        Access access;
        access.alwaysEncrypted = true;
        const QUrl plain(QStringLiteral("http://n2/send"));
        QCOMPARE(access.secured(plain), plain);
        access.token = secret;
        QCOMPARE(access.secured(plain), QUrl(QStringLiteral("https://n2:80/send")));

        // One endpoint with https is enough: nothing but a handshake arrives at this node.
        FakeNode node(always(acknowledge(1)));
        Client::Options options = withToken({QUrl(QStringLiteral("https://127.0.0.1:1")), node.url()});
        options.limits.total = Milliseconds(700);
        Client client(options);
        std::optional<SendResult> sent;
        client.send(note("a"), [&](const SendResult& result) { sent = result; });
        QTRY_VERIFY(sent);
        QVERIFY(sent->outcome != SendOutcome::Acknowledged);
        QVERIFY(node.requests.isEmpty());
    }

    void aRefusalEndsAtOnce_data()
    {
        QTest::addColumn<int>("status");
        QTest::newRow("no such token") << 401;
        QTest::newRow("not allowed") << 403;
    }

    void aRefusalEndsAtOnce()
    {
        QFETCH(int, status);
        FakeNode node(always(answer(status, json("{'status':'error','reason':'shop may not do it'}"))));
        Client client(withToken({node.url(), deadUrl()}));
        std::optional<SendResult> sent;
        client.send(note("a"), [&](const SendResult& result) { sent = result; });
        QTRY_VERIFY(sent);
        QCOMPARE(sent->outcome, SendOutcome::Refused);
        QCOMPARE(sent->attempts, 1);
        QVERIFY2(sent->reason.contains(QLatin1String("shop may not do it")), qPrintable(sent->reason));

        std::optional<Error> read;
        client.messages({}, [&](const Result<Page>& page) { read = page.error(); });
        QTRY_VERIFY(read);
        QCOMPARE(read->kind, Error::Kind::Invalid);

        std::optional<SubscriptionState> state;
        const auto subscription = client.subscribe(
            {}, [](const Message&) {}, [&](const SubscriptionState& now) { state = now; });
        QTRY_VERIFY(state);
        QCOMPARE(state->kind, SubscriptionState::Kind::Refused);
        QVERIFY2(state->reason.contains(QLatin1String("shop may not do it")), qPrintable(state->reason));
    }

    // Sending the messages one by one would only get the token refused for each of them.
    void anUnknownTokenEndsABatchAtOnce()
    {
        FakeNode node(always(answer(401, json("{'status':'error','reason':'no such token'}"))));
        Client client(withToken({node.url()}));
        QList<SendResult> results;
        client.sendBatch({note("a"), note("b"), note("c")}, [&](const auto& all) { results = all; });
        QTRY_COMPARE(results.size(), 3);
        QCOMPARE(results.last().outcome, SendOutcome::Refused);
        QCOMPARE(node.requests.size(), 1);
    }
};

DSMSG_SUITE(TestAccess)
#include "tst_access.moc"
