// SPDX-License-Identifier: GPL-3.0-or-later
//
// The id of a restored cluster shows how far it equals the former one, but only given the former id.
#include <QTest>

#include "core/messaging/Lineage.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::messaging;

namespace {

ClusterId idOf(std::uint8_t first)
{
    ClusterId id;
    id.bytes[0] = first;
    return id;
}

} // namespace

class TestLineage : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aSuccessorTellsWhatIsShared()
    {
        Random random(1);
        for (const Shared& shared : {Shared{}, Shared{Seq(4711), DeliverySeq(4700)},
                                     Shared{Seq((1ULL << 40) - 1), DeliverySeq((1ULL << 40) - 1)}}) {
            const ClusterId successor = idOfSuccessor(idOf(1), shared, random);
            QVERIFY(sharedWith(idOf(1), successor) == shared);
            QVERIFY(!sharedWith(idOf(2), successor));
            QVERIFY(!sharedWith(successor, idOf(1)));
        }
    }

    /// A reader then begins with the first message: it sees some again rather than missing one.
    void whatIsTooLargeToTellIsNotTold()
    {
        Random random(1);
        const Shared shared{Seq(1ULL << 40), DeliverySeq(1ULL << 40)};
        QVERIFY(!sharedWith(idOf(1), idOfSuccessor(idOf(1), shared, random)));
    }

    void twoSuccessorsAreNotTheSame()
    {
        Random random(1);
        const Shared shared{Seq(7), DeliverySeq(7)};
        QVERIFY(idOfSuccessor(idOf(1), shared, random) != idOfSuccessor(idOf(1), shared, random));
    }
};

DSMSG_SUITE(TestLineage)
#include "tst_lineage.moc"
