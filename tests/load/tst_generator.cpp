// SPDX-License-Identifier: GPL-3.0-or-later
//
// How a load on the event loop ends, and what it makes of a stall, on a transport that the test answers.
#include <QTest>

#include "app/load/Generator.h"
#include "tests/load/HeldRequests.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;
using namespace std::chrono_literals;

namespace {

struct Generating
{
    explicit Generating(const load::Generator::Settings& settings)
        : generator(settings, held.transport(), test::numberedDraft,
                    [this](quint64 number, const client::SendResult&) { settled.append(number); })
    {
        generator.start([this] { ++done; });
    }

    QList<quint64> settled;
    int done = 0;
    test::HeldRequests held;
    load::Generator generator;
};

} // namespace

class TestGenerator : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// The monitor limits the wait for answers once sending has ended, which must not hit an import.
    void itIsSendingUntilTheLastMessageHasItsResult()
    {
        Generating run({.pace = {.messagesMax = 3}, .window = {.requests = 1, .batch = 2}});
        run.held.acknowledge();
        QTRY_VERIFY(run.generator.figures().elapsed > 0ms);
        QVERIFY(run.generator.figures().sending);
        run.held.acknowledge();
        QTRY_COMPARE(run.done, 1);
        QVERIFY(run.generator.figures().ended());
        QCOMPARE(run.settled, (QList<quint64>{0, 1, 2}));
    }

    void aStoppedLoadWaitsForWhatIsInFlight()
    {
        Generating run({.pace = {}, .window = {.requests = 2}});
        run.generator.stop();
        run.held.acknowledge();
        QCOMPARE(run.done, 0);
        run.held.acknowledge();
        run.generator.stop();
        QCOMPARE(run.done, 1);
        QCOMPARE(run.generator.counts().sent, 2u);
    }

    void theBacklogAtTheEndIsNotSent()
    {
        Generating run({.pace = {.perSecond = 1000, .duration = 20ms}, .window = {}});
        QTRY_VERIFY(!run.generator.figures().sending);
        while (!run.held.open.isEmpty())
            run.held.acknowledge();
        QCOMPARE(run.done, 1);
        QVERIFY(run.generator.counts().sent <= 1);
    }

    void aStallShowsInTheLatencyOfTheMessagesBehindIt()
    {
        Generating run({.pace = {.perSecond = 1000, .messagesMax = 10}, .window = {}});
        QTRY_VERIFY(run.generator.figures().elapsed >= 50ms);
        while (!run.held.open.isEmpty())
            run.held.acknowledge();
        QCOMPARE(run.generator.figures().latency.count(), 10u);
        QVERIFY(run.generator.figures().latency.percentile(0) >= 40ms);
    }

    void aLoadTooFarBehindSkipsMessagesAndNoNumber()
    {
        Generating run({.pace = {.perSecond = 1000}, .window = {}, .lagMax = 10ms});
        QTRY_VERIFY(run.generator.figures().skipped > 0);
        run.held.acknowledge();
        QCOMPARE(run.held.open.value(0).drafts.value(0).msgId, QStringLiteral("1"));
    }
};

DSMSG_SUITE(TestGenerator)
#include "tst_generator.moc"
