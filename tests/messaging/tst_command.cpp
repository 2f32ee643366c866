// SPDX-License-Identifier: GPL-3.0-or-later
//
// The replicated batch: every field comes back, payloads to the byte, and what is damaged or newer is refused
// in words.
#include <QTest>

#include "core/base/Cbor.h"
#include "core/base/Random.h"
#include "core/messaging/Command.h"
#include "core/messaging/compat/CommandVersions.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace std::chrono_literals;
using namespace dsmsg::messaging;

namespace {

Message sample(const std::string& id, const std::string& payload = "\"hello\"")
{
    Message message;
    message.msgId = id;
    message.sender = "älice";
    message.recipient = "bob";
    message.payload = payload;
    message.originalTs = UnixTime(Duration(1'700'000'000'123'456));
    message.receiveTs = UnixTime(Duration(1'700'000'000'223'456));
    message.correction = {Duration(-1500), Duration(700), CorrectionMethod::DriftCompensated, true};
    return message;
}

/// As far away as times may be.
Message furthest()
{
    Message message = sample("id");
    message.originalTs = UnixTime(Duration(-(std::int64_t{1} << 61)));
    message.receiveTs = UnixTime(Duration(std::int64_t{1} << 61));
    message.correction.appliedOffset = Duration(std::int64_t{1} << 62);
    message.correction.halfWidth = Duration(std::int64_t{1} << 60);
    return message;
}

/// What a batch gives back; empty when anything in it is refused.
std::vector<Message> decoded(std::string_view command)
{
    std::vector<Message> messages;
    const auto split = splitBatch(command);
    if (!split)
        return {};
    for (std::string_view encoded : *split) {
        const auto message = decodeMessage(encoded);
        if (!message)
            return {};
        messages.push_back(message->toMessage());
    }
    return messages;
}

} // namespace

class TestCommand : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// Tombstones store the mark, so its value must never change.
    void theMarkOfAContentLeavesOutSpacesOutsideStrings()
    {
        constexpr std::string_view letters = "\"\"\\\\ \t\r\na";
        Random random(1);
        for (int round = 0; round < 20'000; ++round) {
            std::string payload;
            std::string dense("s\0r\0", 4);
            bool isInString = false;
            bool isEscaped = false;
            for (std::uint64_t left = random.below(14); left > 0; --left) {
                const char c = payload.append(1, letters[random.below(letters.size())]).back();
                isInString = isInString != (c == '"' && !isEscaped);
                isEscaped = isInString && c == '\\' && !isEscaped;
                if (isInString || c > ' ')
                    dense += c;
            }
            QCOMPARE(contentMark("s", "r", payload), crc32(dense));
        }
    }

    void aBatchComesBack()
    {
        const std::vector<Message> batch = {sample("a"), sample("b", "{}"), sample("c", "")};
        QCOMPARE(decoded(encodeBatch(batch)), batch);
        QCOMPARE(decoded(encodeBatch({})), std::vector<Message>{});
        QVERIFY(splitBatch(encodeBatch({})).ok());
    }

    void payloadsAreKeptToTheByte_data()
    {
        QTest::addColumn<std::string>("payload");
        QTest::newRow("a number beyond double") << std::string("12345678901234567890");
        QTest::newRow("1.0") << std::string("1.0");
        QTest::newRow("spaces and key order") << std::string("{ \"b\" : 1,\n\"a\":2 }");
        QTest::newRow("a repeated key") << std::string("{\"a\":1,\"a\":2}");
        QTest::newRow("a zero byte") << std::string("\"\0\"", 3);
        QTest::newRow("not UTF-8") << std::string("\"\xff\xfe\"");
        QTest::newRow("a mebibyte") << std::string(1 << 20, 'x');
    }
    void payloadsAreKeptToTheByte()
    {
        QFETCH(std::string, payload);
        const std::vector<Message> batch = {sample("id", payload)};
        const auto back = decoded(encodeBatch(batch));
        QCOMPARE(back.size(), std::size_t(1));
        QCOMPARE(back.front().payload, payload);
    }

    void timesFarAwayComeBack()
    {
        const std::vector<Message> batch = {furthest()};
        QCOMPARE(decoded(encodeBatch(batch)), batch);
    }

    /// Sums of them would not fit 64 bits.
    void timesBeyondAreRefused()
    {
        const auto refused = [](const Message& message) {
            const std::string command = encodeBatch(std::span(&message, 1));
            return !decodeMessage(splitBatch(command)->front()).ok();
        };
        Message message = furthest();
        message.originalTs -= Duration(1);
        QVERIFY(refused(message));
        message = furthest();
        message.receiveTs += Duration(1);
        QVERIFY(refused(message));
        message = furthest();
        message.correction.appliedOffset += Duration(1);
        QVERIFY(refused(message));
        message = furthest();
        *message.correction.halfWidth += Duration(1);
        QVERIFY(refused(message));
        message.correction.halfWidth = Duration(-2);
        QVERIFY(refused(message));
    }

    void anUnknownWidthComesBack()
    {
        Message message = sample("id");
        message.correction.halfWidth.reset();
        QCOMPARE(decoded(encodeBatch(std::span(&message, 1))), std::vector{message});
    }

    void theCorrectedTimeIsTheSum()
    {
        QCOMPARE(sample("id").correctedTs(), UnixTime(Duration(1'700'000'000'121'956)));
    }

    void everyTruncationIsRefused()
    {
        const std::vector<Message> batch = {sample("a"), sample("b")};
        const std::string whole = encodeBatch(batch);
        for (std::size_t length = 0; length < whole.size(); ++length)
            QVERIFY(!splitBatch(std::string(whole, 0, length)).ok());
        QCOMPARE(splitBatch(whole + '\0').error().kind, Error::Kind::Corrupt);
    }

    void aLaterVersionIsRefusedInWords()
    {
        CborWriter later;
        later.array(3);
        later.unsignedInteger(formatsOf(thisRelease).command + 1);
        later.unsignedInteger(1);
        later.array(0);
        const auto split = splitBatch(later.buffer());
        QVERIFY(!split.ok());
        QCOMPARE(split.error().kind, Error::Kind::Invalid);
        QVERIFY(split.error().text.find("Upgrade") != std::string::npos);
    }

    /// The bytes as logs hold them. Nodes that know only version 3 read the first, and refuse the others.
    void storedCommandsStayReadable_data()
    {
        QTest::addColumn<QByteArray>("stored");
        QTest::addColumn<std::vector<Order>>("orders");
        QTest::newRow("version 3") << QByteArray("85030100808183"
                                                 "0163626f6207")
                                   << std::vector<Order>{MoveCursor{"bob", Seq(7)}};
        QTest::newRow("version 4") << QByteArray("85040100808283"
                                                 "0463626f620783"
                                                 "0463657665f6")
                                   << std::vector<Order>{SetCursor{"bob", Seq(7)}, SetCursor{"eve", {}}};
        QTest::newRow("version 5") << QByteArray("85050100808283"
                                                 "0561618661614168416b0709820161628305616"
                                                 "2f6")
                                   << std::vector<Order>{SetToken{"a", Token{"a",
                                                                             "h",
                                                                             "k",
                                                                             {{Act::Send, "b"}},
                                                                             UnixTime(Duration(7)),
                                                                             UnixTime(Duration(9))}},
                                                         SetToken{"b", {}}};
        const QueueRule rule{7s, 3, {1s, 9s}, true};
        const Job job{Seq(5), JobState::Leased, 2, 7, 11, 13, 3s, UnixTime(Duration(17)), "w"};
        QTest::newRow("version 6")
            << QByteArray(
                   "85060100808383066171841a006acfc003f5821a000f42401a0089544083066172f6820786617109f581"
                   "048189050102070b0d1a002dc6c0116177820b06")
            << std::vector<Order>{SetQueue{"q", rule}, SetQueue{"r", {}},
                                  JobChange{"q", Seq(9), true, {Seq(4)}, {job}, {{11, Seq(6)}}}};
        const Bridge bridge{"e", true, true, Seq(7), 0, 1, 2, 3, "t", UnixTime(Duration(9))};
        QTest::newRow("version 7") << QByteArray("850701008082830861618a6165f5f50700010203617409830861"
                                                 "62f6")
                                   << std::vector<Order>{SetBridge{"a", bridge}, SetBridge{"b", {}}};
        Bridge refusing = bridge;
        refusing.setAside = 4;
        QTest::newRow("version 10") << QByteArray("850a01008081830861618b6165f5f5070001020361740904")
                                    << std::vector<Order>{SetBridge{"a", refusing}};
        const QueueRule limited{{}, 3, {}, false, true, 4, 5, Duration(6), Duration(7)};
        const Job cancelled{Seq(5),           JobState::Cancelled,  2, 7, 0, 0, {}, {}, "w",
                            Suspicion::Apart, UnixTime(Duration(9))};
        const Schedule schedule{"@daily",
                                "UTC",
                                true,
                                {{}, "i", "s", "q", "1", {}, {}, {}},
                                UnixTime(Duration(1)),
                                UnixTime(Duration(2))};
        QTest::newRow("version 12") << QByteArray(
                                           "850c0100808483066171890003f480f504050607820788617109f480818b0503"
                                           "020700000000617702098081040884096171616e8766406461696c7963555443"
                                           "f5508b61696173617141310000002002f4000102f684096171616df6")
                                    << std::vector<Order>{
                                           SetQueue{"q", limited},
                                           JobChange{"q", Seq(9), false, {}, {cancelled}, {}, {Seq(4)}, 8},
                                           SetSchedule{"q", "n", schedule}, SetSchedule{"q", "m", {}}};
    }
    void storedCommandsStayReadable()
    {
        QFETCH(const QByteArray, stored);
        QFETCH(const std::vector<Order>, orders);
        const std::string command = QByteArray::fromHex(stored).toStdString();
        QVERIFY(splitBatch(command).ok());
        QVERIFY(readBatch(command)->orders == orders);
        QCOMPARE(encodeBatch({}, {}, orders, std::uint8_t(command[1])), command);
    }

    void aStoredCommandWithALossStaysReadable()
    {
        const std::string command =
            QByteArray::fromHex("86130100808183086162a30161650d030e617800").toStdString();
        const auto batch = readBatch(command);
        QVERIFY(batch.ok());
        const Bridge lossy{.engine = "e", .through = {}, .trouble = {}, .lost = 3, .loss = "x"};
        QVERIFY((batch->orders == std::vector<Order>{SetBridge{"b", lossy}}));
    }

    void aStoredRoomAndQuotaStayReadable()
    {
        const auto ordersOf = [](const char* hex) {
            const std::string command = QByteArray::fromHex(hex).toStdString();
            return readBatch(command).value().orders;
        };
        QVERIFY(ordersOf("8613011b00066421500a1e0a8081820ea1011a002000001b000664215056694a") ==
                std::vector<Order>{Room{2U << 20}});
        const RetentionRule quota{
            .recipient = "bank.*", .limits = {.messages = 5, .isQuota = true}, .isPrefix = true};
        QVERIFY(
            ordersOf("8613011b0006642150477d6c80818202a4016662616e6b2e2a030509f50af51b000664215093c8ad") ==
            std::vector<Order>{quota});
    }

    void aStoredNoteOfABackupStaysReadable()
    {
        const std::string command =
            QByteArray::fromHex(
                "8614011b00066491837738a180818213a2011a000f4240021b0006649183c383d41b0006649183c383ea")
                .toStdString();
        const BackupNote note{std::chrono::seconds(1), UnixTime(Duration(0x0006649183c383d4))};
        QVERIFY(readBatch(command).value().orders == std::vector<Order>{note});
    }

    void aStoredMessageWithAKeyStaysReadable()
    {
        const std::string command =
            QByteArray::fromHex("8506010081548d6269646173617141310506002002f400616b0880").toStdString();
        Message message{{}, "id", "s", "q", "1", UnixTime(Duration(5)), UnixTime(Duration(6)), {}};
        message.key = "k";
        message.at = UnixTime(Duration(8));
        QCOMPARE(decoded(command), std::vector{message});
        QCOMPARE(encodeBatch(std::span(&message, 1), {}, {}, 6), command);
        const std::vector<std::string_view> parts = *splitBatch(command);
        QVERIFY(*splitBatch(joinBatch(parts, {})) ==
                parts); // as when another message of the batch is removed
    }

    /// Earlier leaders wrote this for the greatest delay. It is still applied, but no longer admitted to a
    /// log.
    void aStoredTimeBeyondTheRangeIsTheLastOne()
    {
        const std::string command =
            QByteArray::fromHex("8508010081581a8d616d6173617141310707002002f400601b200000000000000780")
                .toStdString();
        std::vector<Message> messages = decoded(command);
        QCOMPARE(messages.at(0).at, std::optional(UnixTime(Duration(std::int64_t{1} << 61))));
        QVERIFY(!checkCommand(command).ok());
        *messages[0].at -= Duration(1);
        QVERIFY(checkCommand(encodeBatch(messages)).ok());
    }

    void whatCannotBeDecodedDoesNotPassTheCheck()
    {
        Message message = furthest();
        QVERIFY(checkCommand(encodeBatch({&message, 1})).ok());
        message.receiveTs += Duration(1);
        QVERIFY(!checkCommand(encodeBatch({&message, 1})).ok());
        const Order rule = RetentionRule{std::nullopt, {Duration::max(), 0, 0}};
        QVERIFY(!checkCommand(encodeBatch({}, {}, {&rule, 1})).ok());
        QVERIFY(!checkCommand(encodeBatch({}, UnixTime::max())).ok());
    }

    void aStoredCommandWithAChecksumStaysReadable()
    {
        const std::string command =
            QByteArray::fromHex("8508010081518b6269646173617141310506002002f40080").toStdString();
        const Message message{{}, "id", "s", "q", "1", UnixTime(Duration(5)), UnixTime(Duration(6)), {}};
        QCOMPARE(decoded(command), std::vector{message});
        QCOMPARE(encodeBatch(std::span(&message, 1), {}, {}, summedVersion), command);
        QVERIFY(rulesOf(command).isSummed);
        QVERIFY(!rulesOf(encodeBatch(std::span(&message, 1), {}, {}, summedVersion - 1)).isSummed);
    }

    void anOrderThatItsVersionDoesNotKnowIsDamage()
    {
        std::string command = encodeBatch({}, {}, std::vector<Order>{SessionUpkeep{{7}, {}, 2h, true}}, 18);
        QVERIFY(splitBatch(command).ok());
        command[1] = 17;
        QCOMPARE(splitBatch(command).error().kind, Error::Kind::Corrupt);
    }

    void anUnknownCommandIsRefused()
    {
        CborWriter unknown;
        unknown.array(3);
        unknown.unsignedInteger(formatsOf(thisRelease).command);
        unknown.unsignedInteger(2);
        unknown.array(0);
        QVERIFY(!splitBatch(unknown.buffer()).ok());
    }

    void aMessageNeedsAnIdAndAKnownMethod()
    {
        const std::vector<Message> nameless = {sample("")};
        QVERIFY(!decodeMessage(splitBatch(encodeBatch(nameless))->front()).ok());

        const std::vector<Message> batch = {sample("id")};
        std::string encoded(splitBatch(encodeBatch(batch))->front());
        QVERIFY(decodeMessage(encoded).ok());
        const std::size_t method = encoded.size() - 3; // verified and ttl follow it
        encoded[method] = 3;                           // one more than the last
        QVERIFY(!decodeMessage(encoded).ok());
    }

    void aTtlIsPositive()
    {
        std::vector<Message> batch = {sample("id")};
        batch[0].ttl = Duration(7);
        const std::string whole = encodeBatch(batch);
        std::string encoded(splitBatch(whole)->front());
        QCOMPARE(decodeMessage(encoded)->ttl, std::optional(Duration(7)));
        encoded.back() = '\x20'; // -1
        QVERIFY(!decodeMessage(encoded).ok());
    }

    void damageNeverCrashes()
    {
        Random random(11);
        const std::vector<Message> batch = {sample("a"), sample("b")};
        const std::string whole = encodeBatch(batch);
        for (int round = 0; round < 20000; ++round) {
            std::string bytes = whole;
            for (std::uint64_t n = 1 + random.below(4); n > 0; --n)
                bytes[random.below(bytes.size())] = static_cast<char>(random.below(256));
            bytes.resize(random.below(bytes.size() + 1));
            decoded(bytes);
        }
    }

    void methodsHaveTheContractsNames()
    {
        QCOMPARE(std::string(toString(CorrectionMethod::Offset)), std::string("offset"));
        QCOMPARE(std::string(toString(CorrectionMethod::DriftCompensated)), std::string("drift_compensated"));
        QCOMPARE(std::string(toString(CorrectionMethod::Hybrid)), std::string("hybrid"));
    }
};

DSMSG_SUITE(TestCommand)
#include "tst_command.moc"
