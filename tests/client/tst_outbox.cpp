// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sends that are batched automatically: each keeps its order, its result and its time.
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include "FakeNode.h"
#include "LongTimeouts.h"
#include "core/client/Client.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;
using namespace dsmsg::client;
using namespace dsmsg::test;
using namespace std::chrono_literals;

namespace {

QStringList idsIn(const FakeRequest& request)
{
    const QJsonObject body = QJsonDocument::fromJson(request.body).object();
    if (!body.contains(QLatin1String("messages")))
        return {body[QLatin1String("msg_id")].toString()};
    QStringList ids;
    for (const auto& message : body[QLatin1String("messages")].toArray())
        ids.append(message.toObject()[QLatin1String("msg_id")].toString());
    return ids;
}

/// Stores every message whose id is not in `unknown`, and refuses a request with "bad" as a whole.
FakeReply storing(const FakeRequest& request, const QStringList& unknown = {})
{
    const QStringList ids = idsIn(request);
    if (ids.contains(QLatin1String("bad")))
        return answer(413, json("{'status':'error','reason':'too large'}"));
    if (!request.body.startsWith("{\"messages\""))
        return unknown.contains(ids.first()) ? unavailable("unknown") : acknowledge(1);
    QByteArrayList results;
    for (const QString& id : ids)
        results.append(unknown.contains(id) ? json("{'status':'error','outcome':'unknown','reason':'late'}")
                                            : json("{'status':'ok','seq':1}"));
    return answer(200, "{\"results\":[" + results.join(',') + "]}");
}

/// A client, and the results that it has given, by id.
struct Poster
{
    explicit Poster(const FakeNode& node, const std::function<void(Client::Options&)>& change = {})
    {
        Client::Options options = withLongTimeouts({node.url()});
        options.limits.backoff = {5ms, 20ms};
        options.clock.enabled = false; // the requests are counted
        if (change)
            change(options);
        client.emplace(options);
    }
    void post(const char* ids, Ack ack = Ack::Configured)
    {
        for (const QString& id : QString::fromLatin1(ids).split(u' ')) {
            Draft draft;
            draft.msgId = id;
            draft.recipient = QStringLiteral("bob");
            draft.ack = ack;
            client->send(draft, [this](const SendResult& result) { results[result.msgId] = result; });
        }
    }
    SendOutcome of(const char* id) const { return results.value(QLatin1String(id)).outcome; }

    std::optional<Client> client;
    QHash<QString, SendResult> results;
};

QByteArray requestsAt(const FakeNode& node)
{
    QStringList all;
    for (const FakeRequest& request : node.requests)
        all.append(idsIn(request).join(u' '));
    return all.join(u'|').toLatin1();
}

} // namespace

class TestOutbox : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aRefusalOfTheWholeHitsOnlyItsCause()
    {
        FakeNode node([](const FakeRequest& request) { return storing(request); });
        Poster poster(node);
        poster.post("a b bad c");
        QTRY_COMPARE(poster.results.size(), 4);
        QCOMPARE(requestsAt(node), "a|b bad c|b|bad|c");
        QCOMPARE(poster.of("bad"), SendOutcome::Refused);
        QCOMPARE(poster.of("c"), SendOutcome::Acknowledged);
    }

    void aResultDoesNotWaitForItsNeighbour()
    {
        QStringList unknown{QStringLiteral("c")};
        FakeNode node([&](const FakeRequest& request) { return storing(request, unknown); });
        Poster poster(node);
        poster.post("a b c");
        QTRY_COMPARE(poster.results.size(), 2);
        QCOMPARE(poster.of("b"), SendOutcome::Acknowledged);
        unknown.clear();
        QTRY_COMPARE(poster.of("c"), SendOutcome::Acknowledged);
        QVERIFY(poster.results[QStringLiteral("c")].attempts >= 2);
    }

    void anotherAckIsNotHeldUp()
    {
        FakeNode node([](const FakeRequest& request) { return storing(request, {QStringLiteral("slow")}); });
        Poster poster(node);
        poster.post("slow", Ack::All);
        poster.post("a b c");
        QTRY_COMPARE(poster.results.size(), 3);
        QCOMPARE(poster.client->sendsUnderWay(), 1);
    }

    void aWindowOfOneKeepsTheOrderOfAllCalls()
    {
        FakeNode node([](const FakeRequest& request) { return storing(request); });
        Poster poster(node, [](Client::Options& options) { options.window.inFlightMax = 1; });
        poster.post("a b c");
        poster.post("d", Ack::All);
        poster.post("e f");
        QTRY_COMPARE(poster.results.size(), 6);
        QCOMPARE(requestsAt(node), "a|b c|d|e f");
    }

    void bytesInABatchStillWaitForAMajority()
    {
        FakeNode node([](const FakeRequest& request) { return storing(request); });
        Poster poster(node);
        poster.post("a b");
        Draft bytes;
        bytes.recipient = QStringLiteral("bob");
        bytes.payload = "\xff";
        bytes.contentType = "image/png";
        poster.client->send(bytes, [](const SendResult&) {});
        QTRY_COMPARE(poster.results.size(), 2);
        QCOMPARE(node.requests.size(), 2);
        QCOMPARE(node.requests.last().target, "/send/batch?ack=quorum");
    }

    // A node stores JSON from POST /in in another form than from a batch.
    void aBodyThatIsJsonHasOneFormInEveryAttempt()
    {
        FakeNode node([](const FakeRequest& request) { return storing(request); });
        Poster poster(node);
        poster.post("a b");
        Draft body;
        body.recipient = QStringLiteral("bob");
        body.payload = "{}";
        body.contentType = "application/json";
        body.keepFirst = true;
        poster.client->send(body, [](const SendResult&) {});
        QTRY_COMPARE(node.requests.size(), 3);
        const QByteArray target = node.requests.last().target;
        QVERIFY2(target.startsWith("/in/bob?") && target.contains("&keep_first=true"), target.constData());
    }

    void aReceiverMayDestroyTheClient()
    {
        FakeNode node([](const FakeRequest& request) { return storing(request); });
        Poster poster(node);
        poster.post("a");
        Draft last;
        last.recipient = QStringLiteral("bob");
        poster.client->send(last, [&](const SendResult&) { poster.client.reset(); });
        poster.post("c");
        QTRY_VERIFY(!poster.client);
        QCOMPARE(poster.results.size(), 1);
    }

    /// A graph is stored as a whole, so a wrong one must not take other sends with it.
    void aSuccessorGoesAloneAndAfterAllEarlierSends()
    {
        FakeNode node([](const FakeRequest& request) { return storing(request); });
        Poster poster(node);
        poster.post("a b c");
        poster.post("d e", Ack::Quorum);
        Draft join;
        join.recipient = QStringLiteral("bob");
        join.msgId = QStringLiteral("join");
        join.job.after = {QStringLiteral("c"), QStringLiteral("e")};
        qsizetype resultsBefore = -1;
        poster.client->send(join, [&](const SendResult&) { resultsBefore = poster.results.size(); });
        poster.post("f g");
        QTRY_COMPARE(poster.results.size(), 7);
        QCOMPARE(resultsBefore, 5);
        QCOMPARE(node.requests.size(), 6);
        QCOMPARE(node.requests[4].target, "/send/graph");
        QVERIFY(requestsAt(node).endsWith("|join|f g"));
    }

    /// Such a node would ignore `after` on any other route, and run the job at once.
    void aNodeWithoutGraphsGetsNoSuccessor()
    {
        FakeNode node([](const FakeRequest&) {
            return answer(404, json("{'status':'error','reason':'there is nothing at /send/graph'}"));
        });
        Poster poster(node);
        QList<SendResult> results;
        Draft job;
        job.recipient = QStringLiteral("bob");
        poster.client->sendBatch(parallelThen({job, job}, job), [&](const auto& all) { results = all; });
        QTRY_COMPARE(results.size(), 3);
        QCOMPARE(node.requests.size(), 1);
        for (const SendResult& result : std::as_const(results)) {
            QCOMPARE(result.outcome, SendOutcome::Refused);
            QCOMPARE(result.code, Code::NeedsUpgrade);
            QVERIFY(result.reason.contains(QLatin1String("need release 1.2")));
        }
    }

    void noPartOfAMalformedGraphIsSent()
    {
        FakeNode node([](const FakeRequest& request) { return storing(request); });
        Poster poster(node);
        Draft fine;
        fine.recipient = QStringLiteral("bob");
        Draft malformed = fine;
        malformed.payload = "{";
        QList<SendResult> results;
        poster.client->sendGraph({fine, malformed}, [&](const auto& all) { results = all; });
        QTRY_COMPARE(results.size(), 2);
        QCOMPARE(results[0].outcome, SendOutcome::Refused);
        QVERIFY(results[0].reason.startsWith(QLatin1String("message 2 of the graph")));
        QVERIFY(node.requests.isEmpty());
    }

    void closingDrainsAndBeginsNothingNew()
    {
        FakeNode node([](const FakeRequest& request) { return storing(request); });
        Poster poster(node);
        poster.post("a b c");
        qsizetype resultsBefore = 0;
        poster.client->close([&] { resultsBefore = poster.results.size(); });
        poster.post("late");
        QTRY_COMPARE(resultsBefore, 4);
        QCOMPARE(poster.of("c"), SendOutcome::Acknowledged);
        QCOMPARE(poster.of("late"), SendOutcome::Rejected);
        QCOMPARE(requestsAt(node), "a|b c");
    }

    void closingInAnOutageClaimsNoMoreThanIsKnown()
    {
        FakeNode node([](const FakeRequest&) { return FakeReply{{}, FakeReply::Then::Silence}; });
        Poster poster(node);
        poster.post("a b");
        qsizetype resultsBefore = 0;
        poster.client->close([&] { resultsBefore = poster.results.size(); });
        QTRY_COMPARE(resultsBefore, 2);
        QCOMPARE(poster.of("a"), SendOutcome::Unknown);
        QCOMPARE(poster.of("b"), SendOutcome::Rejected);
    }
};

DSMSG_SUITE(TestOutbox)
#include "tst_outbox.moc"
