// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sending through everything a cluster does: redirects, elections, silence, garbage, death in mid-request.
// The id must never change between attempts, and the outcome must never claim more than is known.
#include <algorithm>
#include <array>
#include <optional>

#include <QDeadlineTimer>
#include <cmath>
#include <functional>
#include <limits>

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

#include "FakeNode.h"
#include "LongTimeouts.h"
#include "ShortLimit.h"
#include "core/client/Client.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;
using namespace dsmsg::client;
using namespace dsmsg::test;
using Then = FakeReply::Then;

namespace {

Client::Options options(QList<QUrl> endpoints)
{
    Client::Options options = withLongTimeouts(std::move(endpoints));
    options.limits.backoff = {Milliseconds(5), Milliseconds(20)};
    options.clock.enabled = false; // the requests are counted
    return options;
}

constexpr int soonMs = 700;

/// The attempts of a client that have run into a time limit.
struct Timeouts
{
    int count = 0;
    int unsent = 0; ///< of them, before the request had left
};

/// For sends that must fail: gives up after `total`, and counts its `timeouts`.
Client::Options impatient(QList<QUrl> endpoints, Milliseconds total, Timeouts& timeouts)
{
    Client::Options impatient = options(std::move(endpoints));
    impatient.limits.total = total;
    impatient.limits.leastForAttempt = total * 5 / 7;
    impatient.observer = [&timeouts](const Attempt& attempt) {
        if (!attempt.reply.problem.startsWith(QLatin1String("no answer within")))
            return;
        ++timeouts.count;
        timeouts.unsent += attempt.reply.mayHaveArrived ? 0 : 1;
    };
    return impatient;
}

Draft hello()
{
    Draft draft;
    draft.recipient = QStringLiteral("bob");
    draft.payload = jsonString(QStringLiteral("hello"));
    return draft;
}

std::optional<SendResult> sendNow(Client& client, const Draft& draft = hello())
{
    std::optional<SendResult> result;
    client.send(draft, [&result](SendResult r) { result = std::move(r); });
    [&] { QTRY_VERIFY(result.has_value()); }();
    return result;
}

QString idOf(const FakeRequest& request)
{
    return QJsonDocument::fromJson(request.body).object().value(QLatin1String("msg_id")).toString();
}

/// Answers with each reply in turn, the last one for ever.
FakeNode::Script sequence(QList<FakeReply> replies)
{
    return [replies, next = qsizetype(0)](const FakeRequest&) mutable {
        const qsizetype now = std::min(next++, replies.size() - 1);
        return replies[now];
    };
}

} // namespace

class TestSend : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void acknowledged()
    {
        FakeNode node(sequence({acknowledge(5)}));
        Client client(options({node.url()}));
        Draft draft = hello();
        draft.msgId = QStringLiteral("my id");
        draft.sender = QStringLiteral("me");
        draft.payload = "12345678901234567890";
        const auto result = sendNow(client, draft);
        QCOMPARE(result->outcome, SendOutcome::Acknowledged);
        QCOMPARE(result->seq, 5U);
        QCOMPARE(result->receipt->durableOn.size(), 2);
        QCOMPARE(result->attempts, 1);
        QCOMPARE(node.requests.first().body,
                 QByteArray(
                     R"({"msg_id":"my id","sender":"me","recipient":"bob","payload":12345678901234567890})"));
    }

    void aPayloadThatIsNoJsonIsRefusedAloneAndUnsent()
    {
        FakeNode node(sequence({acknowledge(5)}));
        Client client(options({node.url()}));
        QList<Draft> drafts(3, hello());
        drafts[0].payload = "NaN";
        drafts[1].payload = R"(1,"recipient":"other")";
        QList<SendResult> results;
        client.sendBatch(drafts, [&results](const QList<SendResult>& all) { results = all; });
        QTRY_COMPARE(results.size(), 3);
        for (const SendResult& result : results.first(2))
            QVERIFY(result.outcome == SendOutcome::Refused && result.messageAtFault);
        QCOMPARE(results[2].outcome, SendOutcome::Acknowledged);
        QCOMPARE(node.requests.size(), 1);
    }

    // These are all values that the types allow and a node could not take as they are.
    void aWrongMemberIsRefusedByItsName()
    {
        FakeNode node(sequence({acknowledge(5)}));
        Client client(options({node.url()}));
        Random random(20);
        for (int round = 0; round < 10; ++round) {
            constexpr double infinity = std::numeric_limits<double>::infinity();
            const double odd = std::array{infinity, -infinity, std::nan("")}.at(random.below(3));
            const int beyond = priorityMax + 1 + int(random.below(3));
            const std::pair<const char*, std::function<void(Draft&)>> slips[] = {
                {"recipient", [](Draft& draft) { draft.recipient.clear(); }},
                {"ts", [=](Draft& draft) { draft.ts = odd; }},
                {"ttl", [=](Draft& draft) { draft.ttl = odd; }},
                {"delay", [=](Draft& draft) { draft.delay = odd; }},
                {"at", [=](Draft& draft) { draft.at = odd; }},
                {"priority", [=](Draft& draft) { draft.priority = round % 2 == 0 ? beyond : -beyond; }},
                {"job.maxTime", [=](Draft& draft) { draft.job.maxTime = odd; }},
                {"job.backoff",
                 [=](Draft& draft) {
                     draft.job.backoff = QList{1.0, odd};
                 }},
                {"job.afterFailure", [](Draft& draft) { draft.job.afterFailure = AfterFailure::Run; }}};
            for (const auto& [name, slip] : slips) {
                Draft draft = hello();
                draft.contentType = random.below(2) == 0 ? "text/plain" : "";
                slip(draft);
                std::optional<SendResult> result;
                const auto keep = [&result](const QList<SendResult>& all) { result = all.first(); };
                round % 2 == 0 ? client.sendBatch({draft}, keep) : client.sendGraph({draft}, keep);
                QTRY_VERIFY(result);
                QCOMPARE(result->outcome, SendOutcome::Refused);
                QVERIFY2(result->reason.split(QRegularExpression(QStringLiteral("[ ;]")))
                             .contains(QLatin1String(name)),
                         name);
            }
        }
        QVERIFY(node.requests.isEmpty());
    }

    void keepFirstIsSentOnlyIfItIsSet()
    {
        FakeNode node(sequence({acknowledge(5)}));
        Client client(options({node.url()}));
        Draft draft = hello();
        sendNow(client, draft);
        QVERIFY(!node.requests.last().body.contains("keep_first"));
        draft.keepFirst = true;
        sendNow(client, draft);
        QVERIFY(node.requests.last().body.contains(R"("keep_first":true)"));
    }

    void whoseDisksCountIsSaidToEveryNode()
    {
        FakeNode leader(sequence({acknowledge(1)}));
        FakeNode follower([&leader](const FakeRequest&) { return redirect(leader.url()); });
        Client client(options({follower.url()}));
        Draft draft = hello();
        draft.ack = Ack::All;
        sendNow(client, draft);
        QCOMPARE(follower.requests.first().target, QByteArray("/send?ack=all"));
        QCOMPARE(leader.requests.first().target, QByteArray("/send?ack=all"));
        sendNow(client);
        QCOMPARE(leader.requests.last().target, QByteArray("/send"));
    }

    void followsTheLeaderAndRemembersIt()
    {
        FakeNode leader(sequence({acknowledge(1), acknowledge(2)}));
        FakeNode follower([&leader](const FakeRequest&) { return redirect(leader.url()); });
        Client client(options({follower.url()}));
        const auto first = sendNow(client);
        QCOMPARE(first->outcome, SendOutcome::Acknowledged);
        QCOMPARE(first->node, leader.url());
        QCOMPARE(idOf(follower.requests.first()), idOf(leader.requests.first()));
        QCOMPARE(sendNow(client)->seq, 2U);
        QCOMPARE(follower.requests.size(), 1);
    }

    void retriesUnderTheSameId()
    {
        FakeNode node(sequence({unavailable("rejected"), unavailable("unknown"), acknowledge(9)}));
        Client client(options({node.url()}));
        const auto result = sendNow(client);
        QCOMPARE(result->outcome, SendOutcome::Acknowledged);
        QCOMPARE(result->attempts, 3);
        QCOMPARE(node.requests.size(), 3);
        QVERIFY(!idOf(node.requests[0]).isEmpty());
        QCOMPARE(idOf(node.requests[1]), idOf(node.requests[0]));
        QCOMPARE(node.requests[2].body, node.requests[0].body);
    }

    void goesOnToTheNextNode()
    {
        FakeNode node(sequence({acknowledge(1)}));
        Client client(options({deadUrl(), deadUrl(), node.url()}));
        const auto result = sendNow(client);
        QCOMPARE(result->outcome, SendOutcome::Acknowledged);
        QCOMPARE(result->attempts, 3);
    }

    // The follower still names the leader that died; the client must come back and ask again, not stay with
    // the dead.
    void survivesTheDeathOfTheLeader()
    {
        const QUrl dead = deadUrl();
        FakeNode newLeader(sequence({acknowledge(4)}));
        int asked = 0;
        FakeNode follower([&](const FakeRequest&) { return redirect(++asked < 3 ? dead : newLeader.url()); });
        Client client(options({follower.url()}));
        QCOMPARE(sendNow(client)->seq, 4U);
    }

    void redirectsInACircleEnd()
    {
        QUrl second;
        FakeNode a([&second](const FakeRequest&) { return redirect(second); });
        FakeNode b([&a](const FakeRequest&) { return redirect(a.url()); });
        second = b.url();
        for (ShortLimit limit(soonMs); limit.nextRun();) {
            a.requests.clear();
            Timeouts timeouts;
            Client client(impatient({a.url()}, limit.value(), timeouts));
            const auto result = sendNow(client);
            if (limit.growsIf(timeouts.count > 0))
                continue;
            QCOMPARE(result->outcome, SendOutcome::Rejected);
            QVERIFY2(a.requests.size() < 1000 * limit.value().count() / soonMs,
                     "the circle is run without waiting");
        }
    }

    void outcomes_data()
    {
        QTest::addColumn<QList<int>>("replies"); // index into the list below
        QTest::addColumn<SendOutcome>("outcome");
        enum
        {
            Rejected,
            Unknown,
            Committed,
            BadRequest,
            Silent,
            Closed,
            Garbage,
            WrongJson,
            Proxy502,
            DiskFull,
            NotOurs
        };
        const auto row = [](const char* name, const QList<int>& replies, SendOutcome outcome) {
            QTest::newRow(name) << replies << outcome;
        };
        row("always rejected", {Rejected}, SendOutcome::Rejected);
        row("always unknown", {Unknown}, SendOutcome::Unknown);
        row("unknown, then rejected", {Unknown, Rejected}, SendOutcome::Unknown);
        row("committed below the quorum asked for", {Committed}, SendOutcome::Committed);
        row("refused", {BadRequest}, SendOutcome::Refused);
        row("unknown, then refused", {Unknown, BadRequest}, SendOutcome::Unknown);
        row("no answer", {Silent}, SendOutcome::Unknown);
        row("no answer, then rejected", {Silent, Rejected}, SendOutcome::Unknown);
        row("closed without an answer", {Closed}, SendOutcome::Unknown);
        row("not HTTP", {Garbage}, SendOutcome::Unknown);
        row("200 that is not ours", {WrongJson}, SendOutcome::Unknown);
        row("a proxy's 502", {Proxy502}, SendOutcome::Unknown);
        row("disk full", {DiskFull}, SendOutcome::Rejected);
        row("another program's 404", {NotOurs}, SendOutcome::Refused);
    }

    void outcomes()
    {
        const QList<FakeReply> all{
            unavailable("rejected"),
            unavailable("unknown"),
            unavailable("committed", R"(,"seq":3)"),
            answer(400, R"({"status":"bad_request","reason":"msg_id too long"})"),
            {{}, Then::Silence},
            {{}, Then::Close},
            {"\x01\x02 no http at all\r\n\r\n", Then::Close},
            answer(200, R"({"hello":"world"})"),
            answer(502, "<html>Bad gateway</html>"),
            answer(507, R"({"status":"error","reason":"disk full","outcome":"rejected"})"),
            answer(404, "<html>")};
        QFETCH(QList<int>, replies);
        QFETCH(SendOutcome, outcome);
        QList<FakeReply> script;
        for (const int i : replies)
            script.append(all[i]);
        const bool silent = std::any_of(script.cbegin(), script.cend(),
                                        [](const FakeReply& reply) { return reply.then == Then::Silence; });
        for (ShortLimit limit(soonMs); limit.nextRun();) {
            FakeNode node(sequence(script));
            Timeouts timeouts;
            auto settings = impatient({node.url()}, limit.value(), timeouts);
            if (silent)
                settings.limits.attempt = limit.value() / 4;
            Client client(settings);
            const auto result = sendNow(client);
            if (limit.growsIf((silent ? timeouts.unsent : timeouts.count) > 0 ||
                              node.requests.size() < script.size()))
                continue;
            QCOMPARE(result->outcome, outcome);
            QVERIFY2(!result->reason.isEmpty(), "a failure without a word");
        }
    }

    // Nothing was ever sent, so this is the one silence of which we know the outcome.
    void refusedConnectionsAreARejection()
    {
        for (ShortLimit limit(soonMs); limit.nextRun();) {
            Timeouts timeouts;
            Client client(impatient({deadUrl(), deadUrl()}, limit.value(), timeouts));
            const auto result = sendNow(client);
            if (limit.growsIf(timeouts.count > 0 || result->attempts <= 2))
                continue;
            QCOMPARE(result->outcome, SendOutcome::Rejected);
            QVERIFY(result->reason.contains(QLatin1String("nothing listens")));
            QVERIFY(result->attempts > 2);
        }
    }

    void whatANodeSaysIsToldRatherThanThatAnotherIsDown()
    {
        FakeNode node(
            sequence({answer(503, R"({"status":"error","reason":"no quorum","outcome":"rejected"})")}));
        for (ShortLimit limit(soonMs); limit.nextRun();) {
            Timeouts timeouts;
            Client client(impatient({node.url(), deadUrl()}, limit.value(), timeouts));
            const std::array results{sendNow(client), sendNow(client)}; // whichever of them is asked last
            if (limit.growsIf(timeouts.count > 0 || results[0]->attempts < 2 || results[1]->attempts < 2))
                continue;
            for (const auto& result : results) {
                QCOMPARE(result->outcome, SendOutcome::Rejected);
                QVERIFY2(result->reason.contains(QLatin1String("no quorum")), qPrintable(result->reason));
            }
        }
    }

    // PROOF.md pitfall 14. The node takes the request, dies, and its port refuses the connection that Qt
    // makes to send the request again: the last thing seen is a refused connection, yet the message may be
    // stored.
    void aNodeThatDiesWithTheRequestLeavesItUnknown_data()
    {
        QTest::addColumn<bool>("keptConnection");
        QTest::newRow("first request") << false;
        QTest::newRow("on a kept connection") << true;
    }

    void aNodeThatDiesWithTheRequestLeavesItUnknown()
    {
        QFETCH(bool, keptConnection);
        QList<FakeReply> script{{{}, Then::Vanish}};
        if (keptConnection)
            script.prepend(acknowledge(1));
        for (ShortLimit limit(soonMs); limit.nextRun();) {
            FakeNode node(sequence(script));
            Timeouts timeouts;
            Client client(impatient({node.url()}, limit.value(), timeouts));
            const auto before = keptConnection ? sendNow(client) : std::nullopt;
            const auto result = sendNow(client);
            if (limit.growsIf(timeouts.count > 0))
                continue;
            if (keptConnection)
                QCOMPARE(before->outcome, SendOutcome::Acknowledged);
            // The port refuses every further attempt, so the outcome rests on the first alone.
            QCOMPARE(result->outcome, SendOutcome::Unknown);
        }
    }

    void theDeadlineHolds()
    {
        FakeNode node(sequence({{{}, Then::Silence}}));
        auto settings = options({node.url()});
        settings.limits.total = Milliseconds(200);
        Client client(settings);
        const auto result = sendNow(client);
        QVERIFY(result->elapsed >= Milliseconds(190));
        QVERIFY(result->elapsed < settings.limits.attempt);
    }

    void retryAfterIsHonoured()
    {
        FakeNode node(sequence({forAnHour(unavailable("rejected"))}));
        Client client(options({node.url()}));
        const auto result = sendNow(client);
        QCOMPARE(result->attempts, 1); // an hour is beyond the deadline, so waiting for it is pointless
    }

    void manyAtOnce()
    {
        int seq = 0;
        FakeNode leader([&seq](const FakeRequest&) { return acknowledge(++seq); });
        FakeNode follower([&leader](const FakeRequest&) { return redirect(leader.url()); });
        Client client(options({follower.url()}));
        int acknowledged = 0;
        for (int i = 0; i < 100; ++i) {
            client.sendBatch({hello()}, [&acknowledged](const QList<SendResult>& results) {
                acknowledged += results.first().outcome == SendOutcome::Acknowledged ? 1 : 0;
            });
        }
        QTRY_COMPARE(acknowledged, 100);
        QCOMPARE(leader.requests.size(), 100);
    }

    void theWindowHolds()
    {
        for (ShortLimit limit(soonMs); limit.nextRun();) {
            FakeNode node(sequence({{{}, Then::Silence}}));
            Timeouts timeouts;
            auto settings = impatient({node.url()}, limit.value(), timeouts);
            settings.window = {2, 3, 1000};
            Client client(settings);
            QList<SendResult> results;
            const auto collect = [&results](const QList<SendResult>& one) { results.append(one); };
            for (int i = 0; i < 7; ++i)
                client.sendBatch({hello()}, collect);
            QCOMPARE(client.sendsUnderWay(), 5);
            QVERIFY2(results.isEmpty(), "a receiver was called from within send()");
            QTRY_COMPARE(results.size(), 7);
            if (limit.growsIf(timeouts.unsent > 0 || node.requests.size() < 2))
                continue;
            for (const SendResult& result : results.first(2)) {
                QCOMPARE(result.outcome, SendOutcome::Rejected);
                QCOMPARE(result.attempts, 0);
                QVERIFY(result.reason.contains(QLatin1String("3 messages wait")));
            }
            // Those that waited for them find their time up; they were never asked for.
            QCOMPARE(node.requests.size(), 2);
            // The second of the two may end after those that waited for the first.
            const auto late = results.sliced(2);
            const auto lateWith = [&late](SendOutcome outcome) {
                return std::count_if(late.begin(), late.end(), [outcome](const SendResult& result) {
                    return result.outcome == outcome;
                });
            };
            QCOMPARE(lateWith(SendOutcome::Unknown), 2);
            QCOMPARE(lateWith(SendOutcome::Rejected), 3);
            for (const SendResult& result : late)
                QVERIFY(result.elapsed >= settings.limits.total * 9 / 10); // a coarse timer may be early
            QCOMPARE(client.sendsUnderWay(), 0);
        }
    }

    void theWindowBoundsBytes()
    {
        FakeNode node(sequence({acknowledge(1)}));
        auto settings = options({node.url()});
        settings.window = {1, 1000, 5000};
        Client client(settings);
        Draft draft = hello();
        draft.payload = jsonString(QString(2000, QLatin1Char('x')));
        int acknowledged = 0;
        int rejected = 0;
        for (int i = 0; i < 4; ++i) {
            client.sendBatch({draft}, [&](const QList<SendResult>& results) {
                ++(results.first().outcome == SendOutcome::Acknowledged ? acknowledged : rejected);
            });
        }
        QTRY_COMPARE(acknowledged + rejected, 4);
        QCOMPARE(acknowledged, 3);
    }

    // One at a time is the promise that they are stored in the order of the calls.
    void aWindowOfOneKeepsTheOrder()
    {
        FakeNode node(
            sequence({unavailable("rejected"), acknowledge(1), unavailable("unknown"), acknowledge(2)}));
        auto settings = options({node.url()});
        settings.window.inFlightMax = 1;
        Client client(settings);
        QStringList done;
        for (int i = 0; i < 20; ++i) {
            Draft draft = hello();
            draft.msgId = QString::number(i);
            client.sendBatch({draft},
                             [&done](const QList<SendResult>& one) { done.append(one.first().msgId); });
        }
        QTRY_COMPARE(done.size(), 20);
        QStringList asked;
        for (const FakeRequest& request : std::as_const(node.requests)) {
            if (!asked.contains(idOf(request)))
                asked.append(idOf(request));
        }
        QCOMPARE(done, asked);
        QCOMPARE(asked.first(), QStringLiteral("0"));
        QVERIFY(std::is_sorted(asked.cbegin(), asked.cend(),
                               [](const QString& a, const QString& b) { return a.toInt() < b.toInt(); }));
    }

    // Each message of a batch has its own outcome, and a retry changes none that is certain.
    void aBatchHasAnOutcomeForEach()
    {
        const auto results = [](const char* text) {
            return answer(200, json("{'results':[") + json(text) + "]}");
        };
        FakeNode node(sequence(
            {results("{'status':'ok','seq':1},{'status':'bad_request','reason':'no'},"
                     "{'status':'error','outcome':'rejected','reason':'busy'}"),
             results("{'status':'ok','seq':1,'duplicate':true},{'status':'bad_request','reason':'no'},"
                     "{'status':'ok','seq':2}")}));
        Client client(options({node.url()}));
        QList<SendResult> results3;
        client.sendBatch({hello(), hello(), hello()}, [&](const QList<SendResult>& all) { results3 = all; });
        QTRY_COMPARE(results3.size(), 3);
        QCOMPARE(results3[0].outcome, SendOutcome::Acknowledged);
        QVERIFY(!results3[0].duplicate);
        QCOMPARE(results3[1].outcome, SendOutcome::Refused);
        QVERIFY2(results3[1].reason.contains(QLatin1String("no")), qPrintable(results3[1].reason));
        QCOMPARE(results3[2].outcome, SendOutcome::Acknowledged);
        QCOMPARE(results3[2].seq, 2U);
        QCOMPARE(node.requests.size(), 2);
        QCOMPARE(node.requests[1].body, node.requests[0].body);
    }

    void aBatchThatIsTooLargeGoesInParts()
    {
        QStringList taken;
        FakeNode node([&taken](const FakeRequest& request) {
            if (request.target == "/send/batch")
                return answer(413, R"({"status":"bad_request","reason":"too many"})");
            taken.append(idOf(request));
            return acknowledge(int(taken.size()));
        });
        Client client(options({node.url()}));
        QList<Draft> drafts;
        for (const char* id : {"a", "b", "c", "d", "e"}) {
            drafts.append(hello());
            drafts.last().msgId = QLatin1String(id);
        }
        QList<SendResult> results;
        client.sendBatch(drafts, [&results](const QList<SendResult>& all) { results = all; });
        QTRY_COMPARE(results.size(), 5);
        QCOMPARE(taken.join(QString()), QStringLiteral("abcde"));
        for (int i = 0; i < 5; ++i)
            QCOMPARE(results[i].seq, quint64(i) + 1);
    }

    void onlyANodeFindsAMessageAtFault_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<bool>("atFault");
        QTest::newRow("malformed") << 400 << json("{'status':'bad_request','reason':'r'}") << true;
        QTest::newRow("too large") << 413 << json("{'status':'error','reason':'r'}") << true;
        QTest::newRow("id") << 409 << json("{'status':'error','reason':'r'}") << true;
        QTest::newRow("right") << 403 << json("{'status':'error','reason':'r'}") << false;
        QTest::newRow("TLS only") << 400 << json("{'status':'error','reason':'r'}") << false;
        QTest::newRow("proxy") << 413 << json("{'message':'too long'}") << false;
    }
    void onlyANodeFindsAMessageAtFault()
    {
        QFETCH(const int, status);
        QFETCH(const QByteArray, body);
        QFETCH(const bool, atFault);
        FakeNode node(sequence({answer(status, body)}));
        auto settings = options({node.url()});
        settings.keepsOrder = true;
        Client client(settings);
        QList<SendResult> results;
        client.sendBatch({hello(), hello()}, [&results](const QList<SendResult>& all) { results = all; });
        QTRY_COMPARE(results.size(), 2);
        QCOMPARE(results[0].outcome, SendOutcome::Refused);
        QCOMPARE(results[0].status, status);
        QCOMPARE(results[0].messageAtFault, atFault);
        QCOMPARE(results[1].outcome, atFault ? SendOutcome::Refused : SendOutcome::Rejected);
    }

    // A hung machine takes connections and requests, and says nothing to them.
    void aFrozenNodeIsPassedOver()
    {
        FakeNode frozen(sequence({acknowledge(1)}));
        frozen.freeze();
        FakeNode node(sequence({acknowledge(2)}));
        auto settings = options({frozen.url(), node.url()});
        settings.limits.aliveWithin = Milliseconds(600);
        Client client(settings);
        const auto result = sendNow(client);
        QCOMPARE(result->seq, 2U);
        QVERIFY(result->elapsed < settings.limits.attempt);
    }

    void aNodeThatLivesIsWaitedFor()
    {
        for (ShortLimit limit(600); limit.nextRun();) {
            FakeNode slow(sequence({{{}, Then::Stream}}));
            FakeNode other(sequence({acknowledge(2)}));
            auto settings = options({slow.url(), other.url()});
            settings.limits.aliveWithin = limit.value();
            Client client(settings);
            std::optional<SendResult> result;
            client.send(hello(), [&result](SendResult r) { result = std::move(r); });
            QTRY_VERIFY(result || (slow.looks >= 1 && slow.openStreams() == 1));
            const QDeadlineTimer outlived(limit.value() * 11 / 10);
            QTRY_VERIFY(result || (slow.looks >= 2 && outlived.hasExpired()));
            slow.push(acknowledge(7).bytes);
            QTRY_VERIFY(result.has_value());
            if (limit.growsIf(result->attempts > 1))
                continue;
            QCOMPARE(result->seq, 7U);
            QVERIFY(other.requests.isEmpty());
        }
    }

    // Containers whose ports are mapped: the nodes name each other by addresses that work only inside.
    void aLeaderIsFoundUnderTheAddressThatWasGiven()
    {
        FakeNode inside(sequence({acknowledge(1)}));
        inside.freeze();
        FakeNode leader(sequence({acknowledge(3), acknowledge(4)}));
        const auto follower = [&inside](const FakeRequest&) { return redirect(inside.url()); };
        FakeNode first(follower), second(follower);
        Client client(options({first.url(), second.url(), leader.url()}));
        QCOMPARE(sendNow(client)->seq, 3U);
        QCOMPARE(sendNow(client)->seq, 4U);
        QCOMPARE(first.requests.size() + second.requests.size(), 2);
        QVERIFY(inside.requests.isEmpty());
    }

    void aLeaderThatCannotBeReachedIsExplained()
    {
        const QUrl inside = deadUrl();
        FakeNode follower([&inside](const FakeRequest&) { return redirect(inside); });
        for (ShortLimit limit(soonMs); limit.nextRun();) {
            Timeouts timeouts;
            Client client(impatient({follower.url()}, limit.value(), timeouts));
            const auto result = sendNow(client);
            if (limit.growsIf(timeouts.count > 0 || result->node != inside))
                continue;
            QCOMPARE(result->outcome, SendOutcome::Rejected);
            QVERIFY2(result->reason.contains(QLatin1String("the addresses of all nodes")),
                     qPrintable(result->reason));
        }
    }

    // No request is sent before the TLS handshake is complete.
    void withoutTlsNothingIsStored()
    {
        FakeNode plain(sequence({acknowledge(1)}));
        QUrl url = plain.url();
        url.setScheme(QStringLiteral("https"));
        auto settings = options({url});
        settings.limits.attempt = Milliseconds(200);
        settings.limits.total = Milliseconds(soonMs);
        Client client(settings);
        QCOMPARE(sendNow(client)->outcome, SendOutcome::Rejected);
        QVERIFY(plain.requests.isEmpty());
    }

    void destroyingTheClientCancels()
    {
        FakeNode node(sequence({{{}, Then::Silence}}));
        bool called = false;
        {
            Client client(options({node.url()}));
            client.send(hello(), [&called](const SendResult&) { called = true; });
            QTRY_COMPARE(node.requests.size(), 1);
        }
        QCoreApplication::processEvents();
        QVERIFY(!called);
    }

    void theReceiverMayDestroyTheClient()
    {
        FakeNode node(sequence({acknowledge(1)}));
        auto client = std::make_unique<Client>(options({node.url()}));
        client->send(hello(), [&client](const SendResult&) { client.reset(); });
        QTRY_VERIFY(!client);
    }

    void everyAttemptIsTold()
    {
        FakeNode leader(sequence({unavailable("rejected"), acknowledge(1)}));
        FakeNode follower([&leader](const FakeRequest&) { return redirect(leader.url()); });
        auto settings = options({follower.url()});
        QStringList told;
        settings.observer = [&told](const Attempt& attempt) {
            told.append(QString::number(attempt.reply.status) + (attempt.redirectedTo.isValid()
                                                                     ? QLatin1String(" redirect")
                                                                 : attempt.nextIn ? QLatin1String(" again")
                                                                                  : QLatin1String(" end")));
        };
        Client client(settings);
        QCOMPARE(sendNow(client)->outcome, SendOutcome::Acknowledged);
        QCOMPARE(told.join(QLatin1String(", ")),
                 QStringLiteral("307 redirect, 503 again, 307 redirect, 200 end"));
    }
};

DSMSG_SUITE(TestSend)
#include "tst_send.moc"
