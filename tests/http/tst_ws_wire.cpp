// SPDX-License-Identifier: GPL-3.0-or-later
//
// The WebSocket transport: the upgrade, also on a connection that has served requests, and fragmented
// messages.
#include <QTest>

#include "core/api/ws/WebSocketFront.h"
#include "core/base/Json.h"
#include "core/http/ws/WireReader.h"
#include "tests/http/TestServer.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

using namespace std::chrono_literals;

namespace {

constexpr std::string_view handshakeKey = "Sec-WebSocket-Version: 13\r\n"
                                          "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";

std::string upgradeOf(std::string_view headers = "Connection: Upgrade\r\nUpgrade: websocket\r\n")
{
    return request("GET", "/ws", {}, std::string(headers).append(handshakeKey));
}

/// As a client sends it, with a mask.
std::string maskedFrame(unsigned firstByte, std::string_view payload)
{
    constexpr std::string_view mask = "\x37\xfa\x21\x3d";
    std::string bytes{static_cast<char>(firstByte)};
    if (payload.size() < 126)
        bytes += static_cast<char>(0x80 | payload.size());
    else
        bytes.append({static_cast<char>(0xFE), static_cast<char>(payload.size() >> 8),
                      static_cast<char>(payload.size() & 0xFF)});
    bytes += mask;
    for (std::size_t i = 0; i < payload.size(); ++i)
        bytes += static_cast<char>(payload[i] ^ mask[i % 4]);
    return bytes;
}

constexpr unsigned lastFrame = 0x80;
constexpr unsigned textFrame = 1;
constexpr unsigned pingFrame = 0x89;

const std::string published =
    R"({"type":"pub","ref":1,"message":{"recipient":"all","msg_id":"a","payload":"é€😀"}})";

bool awaitText(RawClient& client, std::string_view text)
{
    const QDeadlineTimer deadline(patienceMs);
    while (client.leftover().find(text) == std::string::npos && !deadline.hasExpired())
        client.waitBytes(100);
    return client.leftover().find(text) != std::string::npos;
}

/// The close code that the node sends; 0 if it does not close.
int closeCodeAfter(RawClient& client)
{
    if (!client.closedByServer())
        return 0;
    const std::size_t at = client.leftover().rfind('\x88');
    if (at == std::string::npos || at + 4 > client.leftover().size())
        return 0;
    return static_cast<unsigned char>(client.leftover()[at + 2]) << 8 |
           static_cast<unsigned char>(client.leftover()[at + 3]);
}

} // namespace

class TestWsWire : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aConnectionThatServedRequestsIsUpgraded_data()
    {
        QTest::addColumn<QByteArray>("headers");
        for (const char* headers :
             {"Connection: Upgrade\r\nUpgrade: websocket\r\n",
              "connection: keep-alive, UPGRADE\r\nUPGRADE: WebSocket\r\n",
              "Connection: keep-alive\r\nConnection: upgrade\r\nUpgrade: h2c, websocket\r\n"})
            QTest::newRow(headers) << QByteArray(headers);
    }
    void aConnectionThatServedRequestsIsUpgraded()
    {
        QFETCH(const QByteArray, headers);
        const TestServer server;
        RawClient client(server);
        client.send(request("GET", "/livez"));
        QCOMPARE(client.answer().value().status, 200);
        client.send(upgradeOf(headers.toStdString()));
        const Answer answer = client.answer(true).value();
        QCOMPARE(answer.status, 101);
        QCOMPARE(answer.header("sec-websocket-accept"), std::string("s3pPLMBiTxaQ9kYGzzhZRbK+xOo="));
        client.send(maskedFrame(lastFrame | textFrame, published));
        QVERIFY(awaitText(client, R"("msg_id":"a")"));
    }

    /// The upgrade is answered in pipeline order, and the bytes after it are not parsed as a request.
    void anUpgradeWaitsForEarlierAnswers()
    {
        TestServer server;
        server.inHttp([](FakeGateway& gateway, api::Api&) { gateway.hold = true; });
        RawClient client(server);
        client.send(request("POST", "/send", R"({"recipient":"all"})") + upgradeOf() +
                    maskedFrame(lastFrame | textFrame, R"({"type":"credit","sub":9,"n":1})"));
        QVERIFY(server.waitFor([](FakeGateway& gateway, api::Api&) { return gateway.held.size() == 1; }));
        server.inHttp([](FakeGateway& gateway, api::Api&) { gateway.release(false); });
        QCOMPARE(client.answer().value().status, 200);
        QCOMPARE(client.answer(true).value().status, 101);
        QVERIFY(awaitText(client, "there is no such sub"));
    }

    void aRefusedUpgradeLeavesTheConnection()
    {
        const TestServer server;
        RawClient client(server);
        client.send(upgradeOf("Connection: Upgrade\r\nUpgrade: h2c\r\n") + request("GET", "/livez"));
        QCOMPARE(client.answer().value().status, 426);
        QCOMPARE(client.answer().value().status, 200);
        client.send(request("GET", "/nowhere", {}, "Connection: Upgrade\r\nUpgrade: websocket\r\n") +
                    request("GET", "/livez"));
        QCOMPARE(client.answer().value().status, 404);
        QCOMPARE(client.answer().value().status, 200);
    }

    void aMessageIsCutAnywhere()
    {
        for (std::size_t cut = 0; cut <= published.size(); ++cut) {
            const std::string wire = maskedFrame(textFrame, published.substr(0, cut)) +
                                     maskedFrame(pingFrame, "?") +
                                     maskedFrame(lastFrame, published.substr(cut));
            http::WireReader reader(published.size());
            std::string pings;
            std::string messages;
            for (const char byte : wire) {
                std::string_view bytes(&byte, 1);
                while (const auto piece = reader.next(bytes))
                    (piece->kind == http::WireKind::Ping ? pings : messages) += piece->payload;
            }
            QVERIFY(!reader.violation());
            QVERIFY(!reader.inPiece());
            QCOMPARE(pings, std::string("?"));
            QCOMPARE(messages, published);
        }
        const TestServer server;
        RawClient client(server);
        client.send(upgradeOf());
        const std::size_t inCharacter = published.find("€") + 1;
        client.send(maskedFrame(textFrame, published.substr(0, inCharacter)) +
                    maskedFrame(lastFrame, published.substr(inCharacter)));
        QVERIFY(awaitText(client, R"("msg_id":"a")"));
    }

    void whatBreaksTheRulesEndsTheConnection_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<int>("code");
        const auto row = [](const char* name, const std::string& sent, int code) {
            QTest::newRow(name) << QByteArray::fromStdString(sent) << code;
        };
        row("reserved bit", maskedFrame(0xC1, "{}"), 1002);
        row("reserved opcode", maskedFrame(0x83, {}), 1002);
        row("nothing to continue", maskedFrame(lastFrame, "x"), 1002);
        row("a message in a message", maskedFrame(textFrame, "{") + maskedFrame(lastFrame | textFrame, "{}"),
            1002);
        row("a long ping", maskedFrame(pingFrame, std::string(126, 'x')), 1002);
        row("half a ping", maskedFrame(9, "x"), 1002);
        row("too large in parts",
            maskedFrame(textFrame, std::string(600, ' ')) + maskedFrame(0, std::string(600, ' ')), 1009);
        row("no UTF-8", maskedFrame(lastFrame | textFrame, "{\"type\":\"\xff\"}"), 1007);
        row("goodbye",
            maskedFrame(0x88, "\x03\xe9"
                              "bye"),
            1001);
        row("goodbye without a code", maskedFrame(0x88, {}), 1000);
        row("half a code", maskedFrame(0x88, "\x03"), 1002);
        row("a code that is never sent", maskedFrame(0x88, "\x03\xed"), 1002);
        row("a reason without UTF-8", maskedFrame(0x88, "\x03\xe8\xff"), 1007);
    }
    void whatBreaksTheRulesEndsTheConnection()
    {
        QFETCH(const QByteArray, sent);
        QFETCH(const int, code);
        ServerOptions options;
        options.limits.wsFrameBytesMax = 1000;
        const TestServer server(options);
        RawClient client(server);
        client.send(upgradeOf());
        QCOMPARE(client.answer(true).value().status, 101);
        client.send(sent.toStdString());
        QCOMPARE(closeCodeAfter(client), code);
    }

    /// A client cannot answer a ping in the middle of a frame, so its bytes count as a sign of life.
    void aSlowMessageHasTheTimeOfABody()
    {
        ServerOptions options;
        options.limits.wsPingInterval = 100ms;
        options.limits.wsSilenceMax = 1000ms;
        options.limits.bodyTimeMax = 4000ms;
        const TestServer server(options);
        const std::string frame = maskedFrame(lastFrame | textFrame, published);
        const auto trickle = [&](RawClient& client, std::chrono::milliseconds pause) {
            client.send(upgradeOf());
            for (std::size_t at = 0; at < frame.size(); at += 8) {
                client.send(frame.substr(at, 8));
                QTest::qWait(static_cast<int>(pause.count()));
            }
        };
        RawClient slow(server);
        trickle(slow, 200ms); // longer in all than a silence may be
        QVERIFY(awaitText(slow, R"("msg_id":"a")"));
        RawClient endless(server);
        endless.send(upgradeOf());
        const QDeadlineTimer deadline(patienceMs);
        endless.send(maskedFrame(textFrame, "{"));
        while (endless.leftover().find("did not arrive in time") == std::string::npos &&
               !deadline.hasExpired()) {
            endless.send(maskedFrame(0, " "));
            endless.waitBytes(200);
        }
        QCOMPARE(closeCodeAfter(endless), 1008);
    }

    void largeMessagesAreCutBetweenCharacters()
    {
        std::string text = "x";
        while (text.size() < 1'200'000)
            text += "€";
        std::string wire;
        http::appendWire(wire, http::WireKind::Text, text);
        std::string joined;
        int frames = 0;
        for (std::string_view left = wire; !left.empty(); ++frames) {
            const bool more = (left[0] & 0x80) == 0;
            QCOMPARE(static_cast<int>(left[0] & 0x0F), frames == 0 ? 1 : 0);
            QCOMPARE(static_cast<int>(left[1]), 127);
            std::size_t size = 0;
            for (std::size_t i = 2; i < 10; ++i)
                size = size << 8 | static_cast<unsigned char>(left[i]);
            QVERIFY(isUtf8(left.substr(10, size)));
            joined += left.substr(10, size);
            left.remove_prefix(10 + size);
            QCOMPARE(more, !left.empty());
        }
        QVERIFY(frames > 1);
        QCOMPARE(joined, text);
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestWsWire)
#include "tst_ws_wire.moc"
