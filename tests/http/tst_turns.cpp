// SPDX-License-Identifier: GPL-3.0-or-later
//
// An address that sends more than the node can do leaves room for others.
#include <QTest>
#include <deque>

#include "core/front/shares/WindowEstimate.h"
#include "tests/http/TestServer.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

using namespace std::chrono_literals;

namespace {

constexpr const char* greedy = "127.0.0.2";
constexpr int pipelined = 50;          ///< below the limit of one connection
constexpr std::size_t shareOfTwo = 64; ///< while the other one asks for little

const std::string oneSend = request("POST", "/send", R"({"recipient":"all","payload":1})");

void holdAll(TestServer& server)
{
    server.inHttp([](FakeGateway& gateway, api::Api&) { gateway.hold = true; });
}

bool awaitHeld(TestServer& server, std::size_t count)
{
    return server.waitFor([count](FakeGateway& gateway, api::Api&) { return gateway.held.size() == count; });
}

std::string many(int count)
{
    std::string all;
    for (int i = 0; i < count; ++i)
        all += oneSend;
    return all;
}

} // namespace

class TestTurns : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void twoAddressesShare();
    void aloneThereIsRoom();
    void whoWaitsTooLongIsTold();
    void aLongWayHoldsMore();
};

/// Distant nodes answer late, but have much in flight, so the window grows. Nearby nodes answer late only
/// under overload, with no more throughput, so it does not.
void TestTurns::aLongWayHoldsMore()
{
    front::WindowEstimate pipe(256);
    front::WindowEstimate::Time now{1h};
    const auto run = [&](std::size_t underWay, std::chrono::milliseconds answer, bool crowded) {
        for (int i = 0; i < 1000; ++i) {
            now += answer;
            pipe.answered(underWay, now - answer, now, crowded);
        }
        return pipe.holds();
    };
    QVERIFY(run(20, 50ms, false) == 256);
    const std::size_t far = run(256, 50ms, true);
    QVERIFY(far > 400);
    QVERIFY(run(far, 50ms, true) > 2 * far * 9 / 10);
    run(24, 1ms, false); // 24 000 a second between nearby nodes
    QVERIFY(run(256, 10ms, true) < 300);
}

void TestTurns::twoAddressesShare()
{
    TestServer server;
    holdAll(server);
    RawClient modest(server);
    modest.send(oneSend);
    QVERIFY(awaitHeld(server, 1));
    std::deque<RawClient> crowd;
    for (int i = 0; i < 6; ++i)
        crowd.emplace_back(server, greedy).send(many(pipelined));
    QVERIFY(awaitHeld(server, 1 + shareOfTwo));
    RawClient reader(server, greedy); // reads need no admission
    reader.send(request("GET", "/livez"));
    QCOMPARE(reader.answer()->status, 200);
    RawClient second(server);
    second.send(oneSend);
    QVERIFY(awaitHeld(server, 2 + shareOfTwo));

    // Everybody is answered in the end.
    server.inHttp([](FakeGateway& gateway, api::Api&) {
        gateway.hold = false;
        gateway.release(false);
    });
    QCOMPARE(modest.answer()->status, 200);
    QCOMPARE(second.answer()->status, 200);
    for (RawClient& client : crowd) {
        for (int i = 0; i < pipelined; ++i)
            QCOMPARE(client.answer()->status, 200);
    }
}

void TestTurns::aloneThereIsRoom()
{
    TestServer server;
    holdAll(server);
    std::deque<RawClient> all;
    for (int i = 0; i < 20; ++i)
        all.emplace_back(server).send(many(pipelined));
    QVERIFY(awaitHeld(server, 20 * pipelined));
}

void TestTurns::whoWaitsTooLongIsTold()
{
    ServerOptions options;
    options.limits.turnTimeMax = 50ms;
    options.limits.lingerTimeMax = 100ms; // the shortest timeout sets how often all are checked
    TestServer server(options);
    holdAll(server);
    RawClient modest(server);
    modest.send(oneSend);
    QVERIFY(awaitHeld(server, 1));
    std::deque<RawClient> crowd;
    for (std::size_t i = 0; i < shareOfTwo; ++i)
        crowd.emplace_back(server, greedy).send(oneSend);
    QVERIFY(awaitHeld(server, 1 + shareOfTwo));
    RawClient late(server, greedy);
    late.send(oneSend + request("GET", "/livez"));
    const auto answer = late.answer();
    QVERIFY(answer);
    QCOMPARE(answer->status, 503);
    QVERIFY2(answer->body.find("from your address") != std::string::npos, answer->body.c_str());
    QVERIFY(answer->body.find(R"("outcome":"rejected")") != std::string::npos);
    QCOMPARE(late.answer()->status, 200); // the connection goes on
}

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestTurns)
#include "tst_turns.moc"
