// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tour on a real cluster: each step notices that it was done, and only then goes on.
#include <QTemporaryDir>
#include <QTest>

#include "app/monitor/cluster/Requests.h"
#include "app/monitor/tour/Tour.h"
#include "core/client/Client.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

namespace dsmsg::monitor {

using test::patienceMs;

class TestTour : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyStepSeesThatItWasDone();
    void itCanBeLeftAndPassedOver();
};

void TestTour::everyStepSeesThatItWasDone()
{
    const QTemporaryDir root;
    EmbeddedCluster embedded(root.path());
    Requests requests;
    ClusterMonitor cluster(requests);
    FaultLab lab(cluster, embedded);
    Example example(cluster, embedded, *lab.run());
    Tour tour(cluster, example, lab);
    connect(&embedded, &EmbeddedCluster::ready, &cluster, &ClusterMonitor::connectTo);

    tour.start();
    QVERIFY(tour.active());
    QCOMPARE(tour.step(), int(Tour::Start));
    QTRY_COMPARE_WITH_TIMEOUT(tour.step(), int(Tour::Queues), patienceMs);
    QVERIFY(example.ready());
    for (const char* page : {"queues", "webhooks", "topics"}) {
        QCOMPARE(tour.page(), QLatin1String(page));
        QVERIFY(tour.pageArguments().first().toString().startsWith(u"example"));
        tour.skip();
    }
    QTRY_COMPARE_WITH_TIMEOUT(cluster.nodes()->count(), 3, patienceMs);

    // The messages of the example are not the user's.
    const double before = cluster.leader()->figures().committedSeq;
    QTRY_VERIFY(cluster.leader()->figures().committedSeq > before);
    QCOMPARE(tour.step(), int(Tour::Send));
    client::Client::Options options;
    options.endpoints = embedded.urls();
    client::Client client(options);
    client::Draft draft;
    draft.recipient = QStringLiteral("all");
    client.send(draft, [&tour](const client::SendResult& result) { tour.sent(double(result.seq)); });
    QTRY_COMPARE_WITH_TIMEOUT(tour.step(), int(Tour::Watch), patienceMs);
    QVERIFY(tour.praise().startsWith(QStringLiteral("Acknowledged as number ")));

    tour.setOpenPage(QStringLiteral("messages"));
    QTest::qWait(700); // more samples than one: it waits for the page
    QCOMPARE(tour.step(), int(Tour::Watch));
    tour.setOpenPage(tour.page());
    QTRY_COMPARE_WITH_TIMEOUT(tour.step(), int(Tour::Kill), patienceMs);

    embedded.byUrl(cluster.leader()->url())->kill();
    QTRY_COMPARE_WITH_TIMEOUT(tour.step(), int(Tour::Heal), patienceMs);
    lab.healAll();
    QTRY_COMPARE_WITH_TIMEOUT(tour.step(), int(Tour::Verdict), patienceMs);

    lab.run()->breakIt(QStringLiteral("cut-leader"));
    QTRY_COMPARE_WITH_TIMEOUT(tour.step(), int(Tour::Copy), 2 * patienceMs);
    tour.copied(QStringLiteral("something else"));
    QCOMPARE(tour.step(), int(Tour::Copy));
    tour.copied(QStringLiteral("curl http://127.0.0.1:8000/status"));
    QVERIFY(tour.finished());
}

void TestTour::itCanBeLeftAndPassedOver()
{
    const QTemporaryDir root;
    EmbeddedCluster embedded(root.path());
    Requests requests;
    ClusterMonitor cluster(requests);
    FaultLab lab(cluster, embedded);
    Example example(cluster, embedded, *lab.run());
    Tour tour(cluster, example, lab);
    tour.start();
    for (int i = 0; i < Tour::count(); ++i) {
        QVERIFY(!tour.title().isEmpty() && !tour.text().isEmpty());
        tour.skip();
    }
    QVERIFY(tour.finished());
    tour.leave();
    QVERIFY(!tour.active());
    tour.skip();
    QVERIFY(!tour.active());
}

} // namespace dsmsg::monitor

DSMSG_SUITE(dsmsg::monitor::TestTour)
#include "tst_tour.moc"
