// SPDX-License-Identifier: GPL-3.0-or-later
#include <QTest>

#include "core/node/PieceSizes.h"
#include "tests/support/Suite.h"

namespace dsmsg::node::pieces {

using namespace std::chrono_literals;

/// The size at which the pieces settle on a link.
std::size_t sizeOn(Duration roundTrip, std::size_t bytesPerSecond)
{
    PieceSizes sizes;
    Instant now{1h};
    std::size_t bytes = 0;
    for (int piece = 0; piece < 20; ++piece) {
        bytes = sizes.next(ServerId(1), now);
        now += roundTrip + Duration(static_cast<Duration::rep>(bytes * 1'000'000 / bytesPerSecond));
    }
    return bytes;
}

class TestPieceSizes : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void piecesGrowOnlyWhereTheRoundTripIsTheLimit()
    {
        QCOMPARE(sizeOn(100ms, 100'000'000), 4U << 20);
        QCOMPARE_LE(sizeOn(200us, 100'000'000), 512U << 10);
        QCOMPARE_LE(sizeOn(100ms, 100'000), 256U << 10);
        QCOMPARE_LE(sizeOn(10ms, 20'000), 32U << 10);
    }
};

} // namespace dsmsg::node::pieces

DSMSG_SUITE(dsmsg::node::pieces::TestPieceSizes)
#include "tst_piece_sizes.moc"
