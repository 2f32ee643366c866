// SPDX-License-Identifier: GPL-3.0-or-later
//
// The packets of MQTT, byte for byte.
#include <QTest>

#include "core/mqtt/codec/Decoder.h"
#include "core/mqtt/codec/Encoder.h"
#include "tests/support/Suite.h"

namespace dsmsg::mqtt {

class TestMqttCodec : public QObject
{
    Q_OBJECT

    static std::string bytes(const char* hex) { return QByteArray::fromHex(hex).toStdString(); }

private Q_SLOTS:
    void aConnectIsReadWhenItIsWhole()
    {
        const std::string input =
            bytes("10 24 00044d515454 05 ee 003c 05110000000a 000163 051800000002 000177 000178 0000 000170");
        for (std::size_t size = 0; size < input.size(); ++size)
            QCOMPARE(decode(std::string_view(input).substr(0, size), Version::Unknown, 100).content.index(),
                     0U);
        const Decoded decoded = decode(input, Version::Unknown, 100);
        QVERIFY(decoded.bytes == input.size() && decoded.version == Version::V5);
        const auto& connect = std::get<Connect>(std::get<Packet>(decoded.content));
        QVERIFY(connect.clean && connect.keepAlive == 60 && connect.client == "c" && connect.password == "p");
        QVERIFY(connect.properties.number(PropertyId::SessionExpiry) == 10U);
        const Publish will = connect.will.value_or(Publish());
        QVERIFY(will.topic == "w" && will.payload == "x" && will.qos == 1 && will.retain);
        QVERIFY(will.properties.number(PropertyId::WillDelay) == 2U);
    }

    void whatTheStandardForbidsIsRefused()
    {
        using enum Reason;
        const std::initializer_list<std::pair<const char*, Reason>> cases{
            {"30 ffffffff01", Malformed},                // a length of five bytes
            {"82 7f", PacketTooLarge},                   // before its bytes come
            {"36 06 000161 0001 00", Malformed},         // QoS 3
            {"38 04 000161 00", Malformed},              // QoS 0 with the DUP flag
            {"32 06 000161 0000 00", ProtocolError},     // packet id 0
            {"30 04 000123 00", TopicInvalid},           // #
            {"30 04 000100 00", Malformed},              // U+0000
            {"30 06 0003eda080 00", Malformed},          // half a pair of surrogates
            {"30 03 0000 00", ProtocolError},            // no topic
            {"30 08 000161 04 01000100", ProtocolError}, // a property twice
            {"30 06 000161 02 0b01", Malformed},         // a property of another packet
            {"30 05 000161 8000", Malformed},            // an overlong length
            {"60 02 0001", Malformed},                   // the flags of PUBREL
            {"82 03 0001 00", ProtocolError},            // no filter
            {"82 07 0001 00 000161 31", Malformed},      // retain handling 3
            {"c0 01 00", Malformed},                     // PINGREQ with content
            {"20 02 0000", ProtocolError},               // CONNACK
            {"10 00", ProtocolError},                    // a second CONNECT
        };
        for (const auto& [hex, reason] : cases) {
            const std::string input = bytes(hex);
            const Decoded decoded = decode(input, Version::V5, 100);
            const auto* violation = std::get_if<Violation>(&decoded.content);
            QVERIFY2(violation != nullptr && violation->reason == reason, hex);
        }
    }

    void earlierVersionsGetWhatTheyKnow()
    {
        const auto written = [](Version version) {
            std::string out;
            appendConnAck(out, version, Reason::NotAuthorized, false, {});
            appendAck(out, version, Type::PubRel, 258, Reason::PacketIdNotFound);
            appendReasons(out, version, Type::SubAck, 1, std::array{Reason{1}, Reason::NotAuthorized}, {});
            appendPublish(out, version, {"t", "x", "\1\1", {}, 7, 1, true, true});
            appendDisconnect(out, version, Reason::SessionTakenOver, {});
            return out;
        };
        QVERIFY(written(Version::V311) == bytes("20020005 62020102 900400010180 3b06000174000778"));
        QVERIFY(written(Version::V5) ==
                bytes("2003008700 620401029200 90050001000187 3b09000174000702010178 e0028e00"));
    }
};

} // namespace dsmsg::mqtt

DSMSG_SUITE(dsmsg::mqtt::TestMqttCodec)
#include "tst_codec.moc"
