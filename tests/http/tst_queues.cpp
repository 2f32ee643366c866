// SPDX-License-Identifier: GPL-3.0-or-later
//
// Requests of workers and users to queues (QUEUES.md): what is passed on to the node, and what is refused
// before that, with a reason.
#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

#include "tests/http/JsonTypes.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

using namespace std::chrono_literals;

namespace {

Answer to(const TestServer& server, std::string_view method, std::string_view target, std::string_view body)
{
    return ask(server, request(method, target, body, "Content-Type: application/json\r\n"));
}

} // namespace

class TestQueueRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theDeskIsAskedForWhatWasWritten()
    {
        TestServer server;
        queues::QueueRequest wish;
        server.inHttp([&](FakeGateway& gateway, api::Api&) {
            gateway.queues = [&](const queues::QueueRequest& asked) {
                wish = asked;
                if (std::holds_alternative<queues::SettleJobs>(asked))
                    return queues::QueueAnswer(queues::SettledJobs{
                        {{messaging::JobState::Waiting, {}, {}, {}}}, {{"m", Seq(9), false}}});
                return queues::QueueAnswer(queues::TakenJobs());
            };
        });
        QCOMPARE(
            to(server, "POST", "/queue/team%2Fa/take", R"({"max":7,"lease":1.5,"take_id":"t","worker":"w"})")
                .status,
            200);
        const auto& take = std::get<queues::TakeJobs>(wish);
        QCOMPARE(take.queue, std::string("team/a"));
        QVERIFY(take.max == 7 && take.lease == Duration(1500ms) && take.takeId == "t" && take.worker == "w");
        QCOMPARE(to(server, "POST", "/queue/q/take", "").status, 200);
        const Answer settled = to(
            server, "POST", "/queue/q/settle",
            R"({"results":[{"lease":"5.6","do":"retry","after":0,"reason":"r"}],"send":[{"recipient":"all","msg_id":"m"}]})");
        QCOMPARE(json(settled)[QLatin1String("results")][0][QLatin1String("state")].toString(),
                 QStringLiteral("waiting"));
        const auto& settle = std::get<queues::SettleJobs>(wish);
        QVERIFY(settle.results.at(0).lease == (queues::Lease{Seq(5), 6}));
        QVERIFY(settle.results[0].action == queues::SettleAction::Retry &&
                settle.results[0].after == Duration());
        QCOMPARE(settle.send.at(0).msgId, std::string("m"));
    }

    void whoPrefersItGetsWhatTheWorkNeeds()
    {
        TestServer server;
        std::optional<messaging::JobState> state;
        server.inHttp([&](FakeGateway& gateway, api::Api&) {
            gateway.queues = [&](const queues::QueueRequest&) {
                auto job = std::make_shared<messaging::StoredMessage>();
                job->message.payload = "1";
                return queues::QueueAnswer(
                    queues::SettledJobs{{{state, {}, {}, {}}}, {}, {{{job, {Seq(1), 2}, 1}}}});
            };
        });
        const auto settle = [&] {
            return json(ask(server, request("POST", "/queue/q/settle",
                                            R"({"results":[{"lease":"5.6","do":"done"}],"take":{}})",
                                            "Content-Type: application/json\r\nPrefer: return=minimal\r\n")));
        };
        QCOMPARE(wrongTypes(settle(), "status:s queue:s release:s messages:a"), QString());
        QCOMPARE(wrongTypes(settle()[QLatin1String("messages")][0].toObject(),
                            "seq:n msg_id:s sender:s payload:n lease:s attempt:n expires:n expires_in:n"),
                 QString());
        state = messaging::JobState::Dead; // another worker's result came first
        QCOMPARE(wrongTypes(settle(), "status:s queue:s release:s results:a messages:a"), QString());
    }

    void whatIsWrongIsRefusedInWords_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QByteArray>("reason");
        const auto row = [](const char* method, const char* target, const char* body, const char* reason) {
            QTest::newRow(reason) << QByteArray(method) << QByteArray(target) << QByteArray(body)
                                  << QByteArray(reason);
        };
        row("POST", "/queue/all/take", "{}", "messages to all are in every inbox");
        row("POST", "/queue/q/take", R"({"max":0})", "max must be a whole number from 1 to 1000");
        row("POST", "/queue/q/take", R"({"lease":-1})", "lease must be a number of seconds");
        row("POST", "/queue/q/take", R"({"wait":"soon"})", "wait must be a number of seconds");
        row("POST", "/queue/q/take", R"({"worker":7})", "worker must be a string");
        row("POST", "/queue/q/settle", "{}", "results must list the outcomes of jobs");
        row("POST", "/queue/q/settle", R"({"results":[{"lease":"x","do":"done"}]})",
            "lease must be the string");
        row("POST", "/queue/q/settle", R"({"results":[{"lease":"1.1","do":"ok"}]})", "do must be");
        row("POST", "/queue/q/settle", R"({"results":[{"lease":"1.1","do":"done"}],"send":[{"ttl":0}]})",
            "ttl must be a positive number");
        row("PUT", "/queue/q", R"({"backoff":5})", "backoff must be an array");
        row("PUT", "/queue/q", R"({"on_dead":"stop"})", "on_dead must be");
        row("DELETE", "/queue/q?only=done", "", "only must be dead");
        row("POST", "/queue/q/revive", R"({"seqs":[]})", "seqs must be an array");
        row("POST", "/queue/q/revive", R"({"which":"delayed"})", "which must be");
        row("PUT", "/queue/q", R"({"paused":"yes"})", "paused must be true or false");
        row("PUT", "/queue/q", R"({"rate":1.5})", "rate must be a whole number");
        row("GET", "/queues?sort=best", "", "sort must be");
        row("GET", "/queue/q/jobs?state=gone", "", "state must be ready");
        row("GET", "/queue/q/jobs?state=dead&after=x", "", "after must be next_after");
        row("GET", "/queue/q/jobs?state=dead&retrying=true", "", "retrying selects only delayed jobs");
        row("GET", "/find?id=a&seqs=1", "", "either id= or seqs=");
        row("GET", "/find?id=", "", "id must be 1 to");
        row("GET", "/find?seqs=1,,2", "", "seqs must be the numbers of 1 to 100");
        row("GET", "/queue/q/job?id=a&seq=1", "", "either by id");
        row("POST", "/queue/q/job", R"({"id":"a","do":"reschedule"})", "needs either delay");
        row("POST", "/queue/q/job", R"({"id":"a","do":"run","delay":1})", "delay and at need");
        row("DELETE", "/queue/q?reason=x", "", "add only=dead");
        row("DELETE", "/queue/q?only=dead&reason=", "", "reason is empty");
        row("PUT", "/queue/q/schedules", R"({"name":"n"})", "needs name and cron");
        row("PUT", "/queue/q/schedules", R"({"name":"n","cron":"@daily","message":{"msg_id":"m"}})",
            "msg_id");
        row("POST", "/send", R"({"recipient":"all","delay":1,"at":1})", "give delay or at, not both");
        row("POST", "/send", R"({"recipient":"all","at":1700000000000})", "at");
    }
    void whatIsWrongIsRefusedInWords()
    {
        QFETCH(const QByteArray, method);
        QFETCH(const QByteArray, target);
        QFETCH(const QByteArray, body);
        QFETCH(const QByteArray, reason);
        TestServer server;
        const Answer answer = to(server, method.toStdString(), target.toStdString(), body.toStdString());
        QCOMPARE(answer.status, 400);
        const QByteArray said = json(answer)[QLatin1String("reason")].toString().toUtf8();
        QVERIFY2(said.contains(reason), said.constData());
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestQueueRoutes)
#include "tst_queues.moc"
