// SPDX-License-Identifier: GPL-3.0-or-later
//
// A body of any type becomes the payload of a message, and comes back byte for byte.
#include <QTest>

#include "core/base/Json.h"
#include "core/base/Random.h"
#include "core/messaging/Payload.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging {

class TestPayload : public QObject
{
    Q_OBJECT

    static constexpr std::uint32_t depthMax = 64;

private Q_SLOTS:
    void whatConsumersSee_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QByteArray>("typeAgain");
        const auto row = [](const char* name, const char* type, const QByteArray& body,
                            const QByteArray& payload, const char* again = nullptr) {
            QTest::newRow(name) << QByteArray(type) << body << payload
                                << QByteArray(again != nullptr ? again : type);
        };
        const char* const json = "application/json";
        row("JSON", json, R"({"order": 12.50})", R"({"order": 12.50})");
        row("JSON as editors and curl save it", json, "[1,\n 2]\n", "[1,\n 2]\n");
        row("JSON that says what it is twice", "application/json; charset=UTF-8", "{}", "{}", json);
        row("JSON of no type", "", "{}", "{}", json);
        row("JSON by curl -d", "application/x-www-form-urlencoded", "{}", "{}", json);
        row("JSON of a type of its own", "application/cloudevents+json", " {\"id\":\"1\"}\n",
            "{\"content_type\":\"application/cloudevents+json\",\"json\": {\"id\":\"1\"}\n}");
        row("JSON in the form of another body", json, R"({"content_type":"text/plain","text":"x"})",
            R"({"content_type":"application/json","json":{"content_type":"text/plain","text":"x"}})");
        row("broken JSON", json,
            "{\"a\":", "{\"content_type\":\"application/json\",\"text\":\"{\\\"a\\\":\"}");
        row("a form", "application/x-www-form-urlencoded", "a=1&b=2",
            R"({"content_type":"application/x-www-form-urlencoded","text":"a=1&b=2"})");
        row("a number that is text", "text/plain", "12", R"({"content_type":"text/plain","text":"12"})");
        row("nothing", "text/plain", "", R"({"content_type":"text/plain","text":""})");
        row("binary", "image/png", "\x89PNG", R"({"content_type":"image/png","base64":"iVBORw=="})");
        row("binary of no type", "", "\xff", R"({"content_type":"application/octet-stream","base64":"/w=="})",
            "application/octet-stream");
        row("a type that is too long", ("a/" + QByteArray(255, 'b')).constData(), "x",
            R"({"content_type":"application/octet-stream","text":"x"})", "application/octet-stream");
    }
    void whatConsumersSee()
    {
        QFETCH(const QByteArray, type);
        QFETCH(const QByteArray, body);
        QFETCH(const QByteArray, payload);
        QFETCH(const QByteArray, typeAgain);
        const Body kept = storedFormOf(type.toStdString(), body.toStdString());
        const std::string stored = jsonFormOf(kept.contentType, kept.bytes);
        QCOMPARE(QByteArray::fromStdString(stored), payload);
        QVERIFY(readValue(stored, depthMax).ok());
        const Body again = bodyOf({}, stored);
        QCOMPARE(QByteArray::fromStdString(again.contentType), typeAgain);
        QCOMPARE(QByteArray::fromStdString(again.bytes), body);
    }

    /// Pieces of JSON and text in any order, and any bytes.
    void everythingComesBack()
    {
        const std::vector<std::string> pieces{
            "{",        "}",        "[",          "]",       ":",
            ",",        "\"",       "\"a\"",      "\\",      "\\u0041",
            "1",        " ",        "\n",         "true",    "\"content_type\"",
            "\"text\"", "\"json\"", "\"base64\"", "\"a/b\"", "\xc3\xa4",
            "\x00",     "\xff",     "\x7f"};
        const std::vector<std::string> types{"",
                                             "application/json",
                                             "text/plain; charset=utf-8",
                                             "a/b+json",
                                             "application/json;charset=latin1",
                                             "no type",
                                             "x/\xff"};
        Random random(21);
        for (int round = 0; round < 20'000; ++round) {
            std::string body;
            for (std::uint64_t left = random.below(12); left > 0; --left)
                body += pieces[random.below(pieces.size())];
            const Body kept = storedFormOf(types[random.below(types.size())], body);
            const std::string stored = jsonFormOf(kept.contentType, kept.bytes);
            QVERIFY2(readValue(stored, depthMax).ok(), stored.c_str());
            QVERIFY2(bodyOf({}, stored).bytes == body, stored.c_str());
            QVERIFY2(kept.bytes == body && storedFormOf(stored) == kept, stored.c_str());
        }
    }

    void anotherSpellingStaysJson()
    {
        const std::string spaced = R"({"content_type":"a/b", "text":"t"})";
        QCOMPARE(storedFormOf(spaced), (Body{{}, spaced}));
        const std::string notAsText = R"({"content_type":"a/b","base64":"dA=="})";
        QCOMPARE(storedFormOf(notAsText), (Body{{}, notAsText}));
        QCOMPARE(bodyOf({}, notAsText), (Body{"a/b", "t"}));
    }

    /// A message that did not come through /in may claim any content type.
    void aTypeIsFitForAHeader()
    {
        QCOMPARE(bodyOf({}, R"({"content_type":"a/b\r\nSet-Cookie: x","text":"t"})").contentType,
                 std::string("application/json"));
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestPayload)
#include "tst_payload.moc"
