// SPDX-License-Identifier: GPL-3.0-or-later
//
// Messages with tagged properties in the log: they come back whole, and nothing else is taken for one.
#include <QTest>

#include "core/messaging/Command.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging {

class TestProperties : public QObject
{
    Q_OBJECT

    static Message plain()
    {
        return {{}, "id", "s", "q", "1", UnixTime(Duration(5)), UnixTime(Duration(6)), {}};
    }
    static Message full()
    {
        Message message = plain();
        static_cast<Properties&>(message) = {
            Duration(7), "k", UnixTime(Duration(8)), {{"a", "1"}, {"b", ""}, {"a", "2"}}, "a/b"};
        message.payload = "\xff";
        return message;
    }
    static Message ranked()
    {
        Message message = plain();
        message.priority = std::int8_t{-3};
        message.group = "g1";
        return message;
    }
    static MessageView only(const std::string& command)
    {
        return decodeMessage(splitBatch(command)->at(0)).value();
    }

private Q_SLOTS:
    void aStoredMessageStaysReadable()
    {
        const std::string command =
            QByteArray::fromHex("850b010081582aa5010702616b030804a36161613161626061616132"
                                "0563612f628a6269646173617141ff0506002002f480")
                .toStdString();
        const Message message = full();
        QCOMPARE(only(command).toMessage(), message);
        QCOMPARE(encodeBatch({&message, 1}, {}, {}, std::uint8_t(command[1])), command);
        const std::vector<std::string_view> parts = *splitBatch(command);
        QVERIFY(*splitBatch(joinBatch(parts, {})) ==
                parts); // as when another message of the batch is removed
    }

    void aStoredPriorityAndGroupStayReadable()
    {
        const std::string command =
            QByteArray::fromHex("850c01008157a20622076267318a6269646173617141310506002002f480").toStdString();
        const Message message = ranked();
        const MessageView view = only(command);
        QCOMPARE(view.toMessage(), message);
        QVERIFY(view.priority == -3 && view.group == "g1");
        QCOMPARE(contentBytes(view), contentBytes(message));
        QCOMPARE(encodeBatch({&message, 1}, {}, {}, std::uint8_t(command[1])), command);
        const std::vector<std::string_view> parts = *splitBatch(command);
        QVERIFY(*splitBatch(joinBatch(parts, {})) == parts);
    }

    void aStoredBriefIdAndItsTombstoneStayReadable()
    {
        const std::string command =
            QByteArray::fromHex("860f01008153a109f58a6269646173617141310506002002f48000").toStdString();
        Message message = plain();
        message.briefId = true;
        QCOMPARE(only(command).toMessage(), message);
        QCOMPARE(encodeBatch({&message, 1}, {}, {}, std::uint8_t(command[1])), command);
        QCOMPARE(only(joinBatch(*splitBatch(command), {})).toMessage(), message);

        const std::string tombstone =
            QByteArray::fromHex("8a50" + QByteArray(32, '0') + "0506002002f40107f5").toStdString();
        QVERIFY(isTombstone(tombstone));
        QVERIFY(decodeMessage(tombstone).value().idNeededUntil() == message.receiveTs + briefIdTime);
        QVERIFY(
            decodeMessage(encodeRemnant(only(command), TombstoneForm::Marked, UnixTime())).value().briefId);
    }

    /// The state counts by views, retention by messages. A difference would make the kept bytes drift.
    void aViewCountsAsItsMessage()
    {
        const Message message = full();
        const std::string command = encodeBatch({&message, 1});
        const MessageView view = only(command);
        QCOMPARE(contentBytes(view), contentBytes(message));
        QCOMPARE(contentBytes(message), contentBytes(plain()) + 5 + 3);
        QVERIFY(marksOf(view) == marksOf(message));
        QVERIFY(view.ttl == message.ttl && view.key == message.key && view.at == message.at);
    }

    /// A webhook may be delivered before an upgrade, and again after it.
    void bytesAreTheSameMessageAsTheirJsonForm()
    {
        Message earlier = plain();
        earlier.payload = R"({"content_type":"a/b","base64":"/w=="})";
        QVERIFY(marksOf(earlier) == marksOf(full()));
        QVERIFY(marksOf(plain()) != marksOf(full()));
    }

    void whatIsNoPropertyFailsTheReader_data()
    {
        QTest::addColumn<QByteArray>("hex");
        QTest::newRow("unknown tag") << QByteArray("a1186300");
        QTest::newRow("tag twice") << QByteArray("a202616102616b");
        QTest::newRow("ttl of 0") << QByteArray("a10100");
        QTest::newRow("time beyond the range") << QByteArray("a1031b4000000000000000");
        QTest::newRow("priority of 10") << QByteArray("a1060a");
        QTest::newRow("priority of -10") << QByteArray("a10629");
        QTest::newRow("group that is no text") << QByteArray("a10701");
        QTest::newRow("header without a text") << QByteArray("a104a1616100");
        QTest::newRow("more headers than bytes") << QByteArray("a104bbffffffffffffffff");
    }
    void whatIsNoPropertyFailsTheReader()
    {
        QFETCH(const QByteArray, hex);
        const std::string encoded = QByteArray::fromHex(hex).toStdString();
        CborReader copying(encoded);
        readProperties(copying);
        CborReader viewing(encoded);
        viewProperties(viewing, encoded);
        QVERIFY(!copying.ok() && !viewing.ok());
    }

    void theTableAgreesWithTheVersions()
    {
        std::uint64_t tag = 0;
        forEachProperty([&](const Property& property, auto) {
            QVERIFY(property.tag > std::exchange(tag, property.tag));
        });
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestProperties)
#include "tst_properties.moc"
