// SPDX-License-Identifier: GPL-3.0-or-later
//
// How long a test waits for what must happen. Only a failure waits so long, so it is enough for a machine
// that is ten times slower, or busy with other things. Where this is included, QTRY_VERIFY and QTRY_COMPARE
// wait as long; Qt's own give up after five seconds.
#pragma once

#include <QTest>

namespace dsmsg::test {

constexpr int patienceMs = 60'000;

} // namespace dsmsg::test

#undef QTRY_VERIFY
#define QTRY_VERIFY(expr) QTRY_VERIFY_WITH_TIMEOUT(expr, dsmsg::test::patienceMs)
#undef QTRY_VERIFY2
#define QTRY_VERIFY2(expr, message) QTRY_VERIFY2_WITH_TIMEOUT(expr, message, dsmsg::test::patienceMs)
#undef QTRY_COMPARE
#define QTRY_COMPARE(expr, expected) QTRY_COMPARE_WITH_TIMEOUT(expr, expected, dsmsg::test::patienceMs)
