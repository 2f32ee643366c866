// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which nodes the clients of a pool ask, and how many requests they keep in flight.
#include <QTest>

#include "tests/client/FakeNode.h"
#include "tests/load/HeldRequests.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;

class TestTransport : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aPoolCarriesItsWholeWindow_data()
    {
        QTest::addColumn<int>("spread");
        QTest::addColumn<qsizetype>("atFirstNode");
        QTest::newRow("least busy") << int(load::Spread::LeastBusy) << qsizetype(12);
        QTest::newRow("round robin") << int(load::Spread::RoundRobin) << qsizetype(6);
    }
    void aPoolCarriesItsWholeWindow()
    {
        QFETCH(int, spread);
        QFETCH(qsizetype, atFirstNode);
        const auto silent = [](const test::FakeRequest&) {
            return test::FakeReply{{}, test::FakeReply::Then::Silence};
        };
        const test::FakeNode first(silent);
        const test::FakeNode second(silent);
        client::Client::Options options;
        options.endpoints = {first.url(), second.url()};
        options.clock.enabled = false;
        options.limits.total = options.limits.attempt = options.limits.aliveWithin = std::chrono::hours(1);
        const load::Transport pool = load::clientPool(options, 12, load::Spread(spread));
        for (quint64 number = 0; number < 12; ++number)
            pool({test::numberedDraft(number)}, [](const QList<client::SendResult>&) {});
        QTRY_COMPARE(first.requests.size() + second.requests.size(), 12);
        QCOMPARE(first.requests.size(), atFirstNode);
    }
};

DSMSG_SUITE(TestTransport)
#include "tst_transport.moc"
