// SPDX-License-Identifier: GPL-3.0-or-later
//
// The chunks of a snapshot on the wire and in backups: every field comes back; what is damaged, newer or out
// of order is refused before it reaches a store.
#include <QTest>

#include "app/sim/memory/MemoryStore.h"
#include "core/base/Cbor.h"
#include "core/base/Hash.h"
#include "core/base/Random.h"
#include "core/state/snapshots/Snapshot.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::messaging;

namespace {

StateChunk sample()
{
    StateChunk chunk;
    chunk.after = Seq(7);
    chunk.segments.push_back({Seq(8), 2, Term(1), LogIndex(3), {}, "first"});
    chunk.segments.push_back({Seq(10), 1, Term(2), LogIndex(5), {0, 4, 70000}, std::string("\0\xff", 2)});
    chunk.finished = AppliedState{LogIndex(6), Term(2), Seq(10), {}, {}, {}};
    chunk.finished->hash.bytes[15] = 9;
    chunk.finished->newestReceive = UnixTime(Duration(5));
    chunk.finished->delivery = {UnixTime(Duration(-3)), DeliverySeq(8), Seq(9), 1, 2, UINT64_MAX};
    return chunk;
}

Error::Kind refusal(const StateChunk& chunk)
{
    const auto decoded = decodeChunk(encodeChunk(chunk));
    return decoded ? Error::Kind::NotFound : decoded.error().kind;
}

} // namespace

class TestSnapshot : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyFieldComesBack()
    {
        StateChunk chunk = sample();
        QCOMPARE(decodeChunk(encodeChunk(chunk)).value(), chunk);
        chunk.parts = {{"k", "v"}, {std::string("\0", 1), "w"}};
        QCOMPARE(decodeChunk(encodeChunk(chunk)).value(), chunk);
        chunk.parts.clear();
        chunk.finished.reset();
        QCOMPARE(decodeChunk(encodeChunk(chunk)).value(), chunk);
        QCOMPARE(decodeChunk(encodeChunk({})).value(), StateChunk{});
        QCOMPARE(chunk.through(), Seq(10));
    }

    void release10BacksUpAllThatItCanCopy()
    {
        const auto isReadBy10 = [](const StateChunk& chunk, Release client) {
            const std::string encoded = encodeChunk(chunk, client);
            CborReader reader(encoded);
            reader.array();
            return reader.unsignedInteger() <= formatsOf(Release::V1_0).snapshot;
        };
        StateChunk chunk = sample();
        chunk.parts = {{std::string(laterFieldsMark), "1"}};
        chunk.withTopics = true; // as in every upgraded cluster
        QVERIFY(isReadBy10(chunk, Release::V1_0) && !isReadBy10(chunk, Release::V1_1));
        QCOMPARE(decodeChunk(encodeChunk(chunk, Release::V1_0)).value(), chunk);
        chunk.tokens.emplace_back().hook = Hook{"github", "secret"};
        QVERIFY(isReadBy10(chunk, Release::V1_0));
        chunk.tokens[0].hook->from = "gitlab";
        QVERIFY(!isReadBy10(chunk, Release::V1_0));
        chunk.tokens.clear();
        chunk.rules.emplace_back().limits.lastValue = true;
        QVERIFY(!isReadBy10(chunk, Release::V1_0));
    }

    /// As the first version with queues wrote it.
    void aStoredChunkWithPartsStaysReadable()
    {
        const std::string stored =
            QByteArray::fromHex(
                "83051a95ffe9ec582b8801808e000001500000000000000000000000000000000000000000000000010"
                "0008080808082416b4176")
                .toStdString();
        const auto chunk = decodeChunk(stored);
        QCOMPARE(chunk.value().parts, (std::vector<StatePart>{{"k", "v"}}));
        QCOMPARE(decodeChunk(encodeChunk(*chunk))->parts, chunk->parts);
    }

    void onlyAChunkWithFieldsOf12HasVersion13()
    {
        const std::string stored =
            QByteArray::fromHex(
                "830d1aa8d9126a58479301808e000001500000000000000000000000000000000000000000000000"
                "01000080808080844423312e3241314523726f6f6d47a1011a00200000f4000080000000008080f5")
                .toStdString();
        StateChunk chunk = decodeChunk(stored).value();
        CborReader room(chunk.parts.at(1).value);
        QCOMPARE(readRecord<Room>(room).bytes, std::uint64_t{2} << 20);
        QCOMPARE(encodeChunk(chunk), stored);
        chunk.parts = {{std::string(laterFieldsMark), "1"}};
        QCOMPARE(encodeChunk(chunk).at(1), char{12});
        QCOMPARE(decodeChunk(encodeChunk(chunk)).value(), chunk);
    }

    void aNewerVersionIsRefusedInWords()
    {
        CborWriter writer;
        writer.array(3);
        writer.unsignedInteger(99);
        writer.unsignedInteger(0);
        writer.bytes("whatever");
        const Error error = decodeChunk(writer.buffer()).error();
        QCOMPARE(error.kind, Error::Kind::Invalid);
        QVERIFY2(error.text.find("version 99") != std::string::npos, error.text.c_str());
    }

    void whatIsOutOfOrderIsRefused()
    {
        StateChunk chunk = sample();
        chunk.segments[1].firstSeq = Seq(11);
        QCOMPARE(refusal(chunk), Error::Kind::Invalid);
        chunk = sample();
        chunk.segments[1].index = LogIndex(3);
        QCOMPARE(refusal(chunk), Error::Kind::Invalid);
        chunk = sample();
        chunk.segments[0].term = Term(3);
        QCOMPARE(refusal(chunk), Error::Kind::Invalid);
        chunk = sample();
        chunk.segments[0].count = 0;
        QCOMPARE(refusal(chunk), Error::Kind::Invalid);
        chunk = sample();
        chunk.finished->lastSeq = Seq(9);
        QCOMPARE(refusal(chunk), Error::Kind::Invalid);
    }

    void everyFlippedBitIsNoticed()
    {
        const std::string whole = encodeChunk(sample());
        for (std::size_t at = 0; at < whole.size() * 8; ++at) {
            std::string bytes = whole;
            bytes[at / 8] = static_cast<char>(bytes[at / 8] ^ (1 << (at % 8)));
            // Versions 10 and 11 differ only in whether the receiver builds its index of topics at once.
            auto chunk = decodeChunk(bytes);
            if (chunk)
                chunk->withTopics = false;
            QVERIFY2(!chunk || (at == 8 && encodeChunk(*chunk) == whole), std::to_string(at).c_str());
        }
    }

    /// A hostile sender gets the CRC right: then the store's rules must hold.
    void nonsenseWithARightCrcNeverCrashes()
    {
        Random random(3);
        const std::string encoded = encodeChunk(sample());
        CborReader reader(encoded);
        reader.array();
        reader.unsignedInteger();
        reader.unsignedInteger();
        const std::string body(reader.bytes());
        for (int round = 0; round < 20000; ++round) {
            std::string bytes = body;
            for (std::uint64_t n = 1 + random.below(4); n > 0; --n)
                bytes[random.below(bytes.size())] = static_cast<char>(random.below(256));
            CborWriter writer;
            writer.array(3);
            writer.unsignedInteger(2);
            writer.unsignedInteger(crc32(bytes));
            writer.bytes(bytes);
            dsmsg::testing::MemoryStore store;
            if (const auto chunk = decodeChunk(writer.buffer()))
                static_cast<void>(SnapshotBuilder(store).add(*chunk).ok());
        }
    }
};

DSMSG_SUITE(TestSnapshot)
#include "tst_snapshot.moc"
