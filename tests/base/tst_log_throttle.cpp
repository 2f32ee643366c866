// SPDX-License-Identifier: GPL-3.0-or-later
#include <QtTest>

#include "core/base/LogThrottle.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using std::chrono::milliseconds;
using std::chrono::seconds;

class TestLogThrottle : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whatLastsIsSaidAtItsBeginningAndRarely()
    {
        LogThrottle recurring;
        int lines = 0;
        for (Duration at{}; at < 3 * LogThrottle::sayAgainAfter; at += milliseconds(250))
            lines += recurring.met("full", start_ + at) ? 1 : 0;
        QCOMPARE(lines, 3);
    }

    void theEndIsSaidOnce()
    {
        LogThrottle recurring;
        QVERIFY(!recurring.over("full", start_)); // the condition never occurred
        recurring.met("full", start_);
        QVERIFY(recurring.over("full", start_ + seconds(2)));
        QVERIFY(!recurring.over("full", start_ + seconds(3)));
        QVERIFY(recurring.met("full", start_ + seconds(4))); // it begins anew
    }

    void whatComesAndGoesIsOneCondition()
    {
        LogThrottle recurring;
        int lines = 0;
        for (int i = 0; i < 1000; ++i) {
            const Instant at = start_ + i * milliseconds(100);
            lines += recurring.met("full", at) ? 1 : 0;
            lines += recurring.over("full", at + milliseconds(50)) ? 1 : 0;
        }
        QCOMPARE(lines, 1);
    }

    void conditionsAreToldApartAndBounded()
    {
        LogThrottle recurring;
        for (std::size_t i = 0; i <= LogThrottle::conditionsMax; ++i)
            QVERIFY(recurring.met("condition " + std::to_string(i), start_ + Duration(i)));
        QVERIFY(!recurring.met("condition 1", start_ + seconds(1)));
        QVERIFY(recurring.met("condition 0", start_ + seconds(1))); // it was evicted
    }

private:
    const Instant start_{std::chrono::hours(1)};
};

DSMSG_SUITE(TestLogThrottle)
#include "tst_log_throttle.moc"
