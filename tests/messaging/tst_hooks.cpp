// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tokens of hooks in the state, and their formats.
#include <QTest>

#include "core/messaging/Command.h"
#include "core/state/snapshots/Snapshot.h"
#include "tests/support/Suite.h"

namespace dsmsg::messaging {

class TestHooks : public QObject
{
    Q_OBJECT

    static Token sample()
    {
        Token token{"hook:a", "h", "", {{Act::Send, "a"}}, UnixTime(Duration(7)), {}, "hook:a"};
        token.hook = Hook{.from = "github",
                          .secret = "s",
                          .previous = "p",
                          .previousEnds = UnixTime(Duration(9)),
                          .keyFrom = "body:k"};
        return token;
    }

    static QByteArray hexOf(const std::string& bytes) { return QByteArray::fromStdString(bytes).toHex(); }

private Q_SLOTS:
    void aHookLeavesTheClusterOpenAndItsLastTokenNeeded()
    {
        const SetToken hook{"hook:a", sample()};
        QVERIFY(!Access().objection(hook));
        const Access with = Access().after(hook);
        QVERIFY(with.open() && with.all().empty() && !with.hasIdSpaces() && !with.named("hook:a"));
        QVERIFY(with.hookNamed("a") && with.hookNamed("a") == with.withHash("h"));
        QVERIFY(with.fingerprint() != Access().fingerprint());
        QVERIFY(with.objection({"narrow", Token{"narrow", "n", "k", {{Act::Send}}, {}, {}}}));

        const Access without = with.after({"hook:a", std::nullopt});
        QVERIFY(without.hooks().empty() && !without.withHash("h") && !without.hasIdSpaces());
        QCOMPARE(without.fingerprint(), Access().fingerprint());
    }

    void aStoredCommandStaysReadable()
    {
        const QByteArray stored =
            "861001008081830566686f6f6b3a618d66686f6f6b3a6141684007f68201616166686f6f6b3a6100000000f6"
            "8966676974687562417341700960606066626f64793a6b6000";
        const std::vector<Order> orders{SetToken{"hook:a", sample()}};
        QCOMPARE(hexOf(encodeBatch({}, {}, orders, 16)), stored);
        QVERIFY(readBatch(QByteArray::fromHex(stored).toStdString()).value().orders == orders);
    }

    void aStoredSnapshotStaysReadable()
    {
        const QByteArray stored =
            "830a1af7875f3f58669200808e0101005002660e1bf5b752f2db25078f506db25f0000000000000001000080"
            "8080818d66686f6f6b3a6141684007f68201616166686f6f6b3a6100000000f6896667697468756241734170"
            "0960606066626f64793a6b6080f4000080000000008080";
        StateChunk chunk = decodeChunk(QByteArray::fromHex(stored).toStdString()).value();
        QCOMPARE(chunk.tokens, std::vector{sample()});
        QCOMPARE(hexOf(encodeChunk(chunk)), stored);

        chunk.forgetsSince = chunk.finished.value().forgetting.since = UnixTime(Duration(5));
        const StateChunk forgetting = decodeChunk(encodeChunk(chunk)).value();
        QVERIFY(forgetting.forgetsSince == chunk.forgetsSince && forgetting.tokens == chunk.tokens);
    }
};

} // namespace dsmsg::messaging

DSMSG_SUITE(dsmsg::messaging::TestHooks)
#include "tst_hooks.moc"
