// SPDX-License-Identifier: GPL-3.0-or-later
//
// Suites share a program, because most of the time that a suite takes to build goes to headers and to the
// linker. `suites_http routes` runs the one of tst_routes.cpp; what follows goes to Qt Test.
#pragma once

#include <memory>

#include <QTest>

namespace dsmsg::test {

class Suite
{
public:
    using Run = int (*)(int argc, char** argv);

    /// `source`: its file. Lives as long as the program.
    Suite(const char* source, Run run);
};

/// In place of QTest::qExec(), which deletes its logger while the threads of `test` may still log.
inline int execute(std::unique_ptr<QObject> test, int argc, char** argv)
{
    QTest::qInit(test.get(), argc, argv);
    const int failures = QTest::qRun();
    test.reset();
    QTest::qCleanup();
    return failures;
}

template <class Test>
int runSuite(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    return execute(std::make_unique<Test>(), argc, argv);
}

} // namespace dsmsg::test

/// In place of QTEST_GUILESS_MAIN, in the global namespace.
#define DSMSG_SUITE(Test) DSMSG_SUITE_RUN(dsmsg::test::runSuite<Test>)
/// In place of a main() that prepares more.
#define DSMSG_SUITE_RUN(run) DSMSG_SUITE_NUMBERED(run, __COUNTER__)
#define DSMSG_SUITE_NUMBERED(run, number) DSMSG_SUITE_NAMED(run, number)
#define DSMSG_SUITE_NAMED(run, number) static const dsmsg::test::Suite suite##number(__FILE__, run);
