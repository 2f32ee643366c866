// SPDX-License-Identifier: GPL-3.0-or-later
//
// Large messages for one peer are split into parts, sent once, and never exceed the peer's limit.
#include <QTest>

#include "core/net/BulkQueue.h"
#include "core/net/Frame.h"
#include "core/net/Sizes.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::net;

namespace {

raft::Message entryOf(std::uint64_t index, std::size_t bytes)
{
    const auto entry = std::make_shared<const raft::Entry>(
        raft::Entry{Term(1), LogIndex(index), raft::EntryKind::Command, std::string(bytes, 'x')});
    return raft::AppendEntries{Term(1), LogIndex(index - 1), Term(1), {}, {entry}};
}

std::string joined(const ScatteredBytes& bytes)
{
    std::string whole;
    for (const std::string_view piece : bytes.pieces())
        whole += piece;
    return whole;
}

/// Takes everything out.
std::size_t messagesIn(BulkQueue& queue)
{
    std::size_t messages = 0;
    while (!queue.empty()) {
        const auto frame = decode(joined(queue.next()));
        const Part* const part = frame ? std::get_if<Part>(&*frame) : nullptr;
        messages += part == nullptr || part->last ? 1 : 0;
    }
    return messages;
}

} // namespace

class TestBulkQueue : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void thePartsMakeUpTheFrame()
    {
        const raft::Message message = entryOf(5, 1u << 20);
        BulkQueue queue;
        queue.add(message);
        std::string whole;
        for (bool last = false; !last;) {
            const auto frame = decode(joined(queue.next()));
            QVERIFY(frame.ok());
            const Part* const part = std::get_if<Part>(&*frame);
            QVERIFY(part != nullptr);
            QCOMPARE(std::size_t(part->offset), whole.size());
            QVERIFY(part->bytes.size() <= BulkQueue::partBytes);
            whole += part->bytes;
            last = part->last;
        }
        QVERIFY(queue.empty());
        QVERIFY(whole == encode(Frame(message)));
    }

    void largeEntriesAreSharedAmongSmallOnes()
    {
        raft::AppendEntries append{Term(1), LogIndex(0), Term(1), {}, {}};
        for (const std::size_t bytes : {0U, 70'000U, 20U, 16'384U, 16'383U, 100'000U}) {
            const char filler = static_cast<char>('a' + append.entries.size());
            append.entries.push_back(std::make_shared<const raft::Entry>(
                raft::Entry{Term(1), LogIndex(append.entries.size() + 1), raft::EntryKind::Command,
                            std::string(bytes, filler)}));
        }
        const Frame frame = raft::Message(append);
        const std::string whole = encode(frame);
        const ScatteredBytes scattered(frame);
        QVERIFY(joined(scattered) == whole);
        QVERIFY(scattered.pieces()[1].data() == append.entries[1]->data.data());
        for (const std::size_t size : {23U, 24U, 256U, 65'536U}) {
            for (std::size_t at = 0; at < whole.size(); at += size) {
                const std::string bytes = whole.substr(at, size);
                QVERIFY(joined(scattered.part(at, bytes.size())) ==
                        encode(Part{at, at + size >= whole.size(), bytes}));
            }
        }
    }

    /// Otherwise a slow link would carry each large message several times.
    void whatIsStillHereIsNotRepeated()
    {
        BulkQueue queue;
        queue.add(entryOf(5, 1u << 20));
        (void)queue.next();
        queue.add(entryOf(5, 1u << 20));
        queue.add(raft::AppendEntries{Term(1), LogIndex(4), Term(1), {}, {}});
        queue.add(raft::InstallSnapshot{Term(1), 0, {}, std::nullopt});
        QCOMPARE(messagesIn(queue), std::size_t(1));
        queue.add(entryOf(5, 10)); // everything has left, and may be lost
        QCOMPARE(messagesIn(queue), std::size_t(1));
        queue.add(raft::AppendEntries{Term(1), LogIndex(4), Term(1), {}, {}});
        QCOMPARE(messagesIn(queue), std::size_t(1));
    }

    void whatThePeerDoesNotTakeIsDropped()
    {
        BulkQueue queue;
        queue.add(entryOf(5, frameBytesMax));
        QVERIFY(queue.next().empty());
        QVERIFY(queue.empty());
    }
};

DSMSG_SUITE(TestBulkQueue)
#include "tst_bulk_queue.moc"
