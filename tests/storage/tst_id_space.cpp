// SPDX-License-Identifier: GPL-3.0-or-later
//
// The space in state.db that removed messages leave behind, while their ids are known and afterwards.
#include <QTest>

#include "core/messaging/room/Room.h"
#include "core/state/snapshots/Snapshot.h"
#include "core/storage/sqlite/Database.h"
#include "tests/storage/Twins.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::storage::testing;
using namespace dsmsg::storage::testing::twins;

namespace id_space {

class TestIdSpace : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// The rows of large messages fill a page each, and shrink to a few bytes while their ids are known.
    void theIdsOfRemovedMessagesShareTheirPages()
    {
        constexpr std::uint64_t count = 1000;
        constexpr std::uint64_t kept = 10;
        Twins twins;
        for (std::uint64_t number = 1; number <= count; ++number) {
            Message message = makeMessage(number);
            message.payload = std::string(20'000, '1');
            twins.apply({message}, {});
            if (number > kept)
                twins.apply({}, {Removal{{{Seq(number - kept), 1}}}});
        }
        QCOMPARE_LT(twins.usedPages(), 200);
    }

    /// Messages that come one by one have several postings each, which take more space than their ids.
    void anIdTakesWhatTheRoomCounts()
    {
        constexpr std::uint64_t rounds = 600;
        constexpr std::uint64_t perRound = 100;
        Twins twins;
        for (std::uint64_t round = 0; round < rounds; ++round) {
            std::vector<Message> messages;
            for (std::uint64_t n = 0; n < perRound; ++n) {
                const std::string name = std::to_string(n);
                messages.push_back(makeMessage(round * perRound + n, "s" + name, "r" + name + "/" + name));
            }
            twins.apply(messages, {});
            twins.real.settle();
            if (round > 0)
                twins.apply({}, {Removal{{{Seq((round - 1) * perRound + 1), perRound}}}});
        }
        twins.real.settle();
        QCOMPARE(twins.real.store().applied().tombstones(), (rounds - 1) * perRound);
        QCOMPARE_LT(std::uint64_t(twins.usedPages()) * storage::databasePageBytes,
                    rounds * perRound * bytesPerRemovedId * 5 / 4);
        const PageQuery last{.after = {}, .limit = 5, .sender = "s7", .recipient = "r7/7"};
        QCOMPARE(twins.real.reader().page(last).value().messages.size(), std::size_t{1});
        twins.machine.reset();
        QCOMPARE(problemsOf(twins.real), std::string());
    }

    void whatIsForgottenTakesNoRoom()
    {
        Twins twins;
        twins.passThrough(400'000, 5000);
        // Up to 32 768 ids and as many senders wait for the next sifting, at 24 bytes and their filters.
        QCOMPARE_LT(twins.usedPages(), 500);
        QCOMPARE_LT(encodeChunk(twins.real.store().readChunk({}, SIZE_MAX).value()).size(),
                    std::size_t{80 * 400});
        const std::vector<std::vector<StoredMessage>> views = everyView(twins.real.reader());
        for (const std::vector<StoredMessage>& view : views)
            QCOMPARE(view.size(), std::size_t{80});
        QCOMPARE(twins.real.store().findId(hashMessageId(makeMessage(5000).msgId)).value(), Seq(5000));
        QCOMPARE(twins.real.store().findId(hashMessageId(makeMessage(5001).msgId)).value(), std::nullopt);
        twins.machine.reset();
        QCOMPARE(problemsOf(twins.real), std::string());
    }
};

} // namespace id_space

DSMSG_SUITE(id_space::TestIdSpace)
#include "tst_id_space.moc"
