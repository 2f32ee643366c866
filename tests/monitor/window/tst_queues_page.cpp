// SPDX-License-Identifier: GPL-3.0-or-later
//
// The lists of the page of queues, on a cluster inside the application: the worst queue and the worst inbox
// are found among hundreds, and a name that does not exist is said not to exist.
#include "app/monitor/queues/NameList.h"
#include "tests/monitor/window/QueuesWindow.h"

namespace dsmsg::test {

class TestQueuesPage : public QObject
{
    Q_OBJECT

private:
    bool standsBefore(const QString& first, const QString& second)
    {
        const auto top = [this](const QString& text) {
            for (const QQuickItem* item : monitor::visibleItems(page_->window().window().contentItem()))
                if (item->inherits("QQuickText") && item->property("text") == text)
                    return monitor::visibleRect(item).top();
            return qQNaN();
        };
        return await([&] { return top(first) < top(second); });
    }

    std::optional<QueuesWindow> page_;

private Q_SLOTS:
    /// By name, `webhooks` and `zoe` are the last of their lists.
    void initTestCase()
    {
        page_.emplace();
        QVERIFY(startEmbedded(page_->window(), 1));
        page_->send(u"webhooks"_s, 90);
        page_->kill(u"webhooks"_s, page_->take(u"webhooks"_s, 9), {u"timeout"_s});
        page_->send(u"zoe"_s, 77);
        page_->ask("POST", u"/inbox/zoe/ack"_s, u"{'seq':1}"_s);
        for (int i = 100; i < 320; ++i)
            page_->ask("PUT", u"/queue/tenant.%1.mail"_s.arg(i), u"{'attempts':3}"_s);
        for (int i = 100; i < 160; ++i)
            page_->ask("POST", u"/inbox/user-%1/ack"_s.arg(i), u"{'seq':1}"_s);
    }

    void cleanupTestCase() { page_.reset(); }

    void theWorstQueueStandsFirst()
    {
        page_->open(u"{}"_s);
        QVERIFY(standsBefore(u"webhooks"_s, u"tenant.100.mail"_s));
        QVERIFY(page_->shows(u"221 queues"_s));
        QCOMPARE(page_->screen().texts().count(u"81"_s), 2); // ready: in its row, and in the sums
        page_->keep(u"queues"_s);
    }

    void scrollingReachesTheLastQueue()
    {
        page_->screen().control(u"Queue"_s)->forceActiveFocus();
        for (int row = 0; row < 221; ++row)
            page_->screen().press(Qt::Key_Down);
        QVERIFY(page_->shows(u"tenant.319.mail"_s));
        page_->screen().press(Qt::Key_Return);
        QVERIFY(page_->shows(u"No worker has asked for jobs"_s));
        page_->screen().press(Qt::Key_Backspace);
        QVERIFY(page_->click(u"Sort by Queue"_s));
        QVERIFY(standsBefore(u"tenant.100.mail"_s, u"tenant.101.mail"_s));
        QVERIFY(page_->hides(u"webhooks"_s));
    }

    void rowsStayWhereThePointerIs()
    {
        page_->open(u"{'show':'worst'}"_s);
        QVERIFY(page_->shows(u"webhooks"_s));
        QTest::mouseMove(&page_->window().window(), page_->window().shownRect().center());
        page_->send(u"tenant.300.mail"_s, 5);
        QVERIFY(page_->shows(u"86"_s));
        QVERIFY(!page_->screen().shows(u"tenant.300.mail"_s));
        QTest::mouseMove(&page_->window().window(), QPoint(5, 5));
        QVERIFY(page_->shows(u"tenant.300.mail"_s));
    }

    void theClusterSearches()
    {
        page_->open(u"{'show':'worst'}"_s);
        page_->screen().press(Qt::Key_Slash);
        page_->screen().type(u"t.319"_s);
        QVERIFY(page_->shows(u"tenant.319.mail"_s));
        page_->screen().press(Qt::Key_Return);
        QVERIFY(page_->shows(u"Schedules"_s));
        QVERIFY(page_->shows(u"tenant.319.mail"_s));
    }

    void filtersShowTheDeadAndTheUnserved()
    {
        page_->open(u"{'show':'dead'}"_s);
        QVERIFY(page_->shows(u"1 queue"_s) && page_->hides(u"tenant."_s));
        QVERIFY(page_->clickText(u"webhooks"_s));
        QVERIFY(page_->shows(u"9 jobs, most recent failure first"_s));

        page_->ask("PUT", u"/queue/webhooks"_s, u"{'paused':true}"_s);
        page_->open(u"{'show':'worst'}"_s);
        QVERIFY(page_->shows(u"Paused"_s));
        page_->open(u"{'show':'idle'}"_s);
        page_->window().shownPage()->findChild<monitor::NameList*>()->setProperty("idleSeconds", 0);
        QVERIFY(page_->shows(u"1 queue"_s) && page_->shows(u"tenant.300.mail"_s));
        QVERIFY(page_->screen().texts().contains(u"No worker"_s));
    }

    void aMistypedNameDoesNotExist()
    {
        page_->open(u"{'show':'worst'}"_s);
        QVERIFY(page_->fill(u"Find a queue"_s, u"webhoks"_s));
        QVERIFY(page_->shows(u"No queue has"_s));
        page_->screen().press(Qt::Key_Return);
        QVERIFY(page_->shows(u"does not exist"_s));
        QVERIFY(!page_->screen().shows(u"Ready"_s));
        page_->keep(u"queue-missing"_s);
        page_->open(u"{'inbox':'zoo'}"_s);
        QVERIFY(page_->shows(u"The inbox “"_s));
    }

    void jobsThatNeverHadAWorkerAreFound()
    {
        page_->send(u"forgotten"_s, 4);
        page_->open(u"{'show':'worst','search':'forgotten'}"_s);
        QVERIFY(page_->click(u"Open it"_s));
        QVERIFY(page_->shows(u"Schedules"_s));
        QVERIFY(page_->shows(u"4 jobs wait under this name, but no worker has ever asked for them."_s));
        page_->keep(u"queue-never-served"_s);
    }

    void theWorstInboxStandsFirstAndIsSetBack()
    {
        page_->open(u"{'show':'inboxes'}"_s);
        QVERIFY(standsBefore(u"zoe"_s, u"user-100"_s));
        QVERIFY(page_->shows(u"61 inboxes"_s));
        page_->keep(u"inboxes"_s);
        QVERIFY(page_->clickText(u"zoe"_s));
        QVERIFY(page_->click(u"Skip all unread…"_s));
        QVERIFY(page_->shows(u"Skip 77 unread messages?"_s));
        page_->screen().press(Qt::Key_Escape);
        QVERIFY(page_->hides(u"Skip 77"_s));
        QVERIFY(page_->click(u"Set it…"_s) && page_->click(u"Move the cursor"_s));
        QVERIFY(page_->shows(u"The inbox is read up to #0."_s));
        QCOMPARE(page_->ask("GET", u"/inbox/zoe"_s).value(u"cursor").toInt(-1), 0);
    }

    void theTreeSumsItsBranches()
    {
        page_->open(u"{'show':'tree'}"_s);
        QVERIFY(page_->shows(u"282 names"_s));
        QVERIFY(page_->screen().texts().contains(u"220"_s)); // names in the branch
        QVERIFY(page_->screen().texts().contains(u"5"_s));   // their ready jobs
        QVERIFY(page_->clickText(u"tenant."_s));
        QVERIFY(page_->clickText(u"101.mail"_s));
        QVERIFY(page_->shows(u"tenant.101.mail"_s));
    }

    void thePaletteFindsQueuesAndInboxes()
    {
        for (const auto& [typed, hint, opened] :
             {std::tuple(u"tenant.319"_s, u"0 ready, 0 dead"_s, u"Activity"_s),
              std::tuple(u"zoe"_s, u"77 unread"_s, u"Skip all unread"_s)}) {
            page_->open(u"{'show':'worst'}"_s);
            page_->screen().press(Qt::Key_K, Qt::ControlModifier);
            QVERIFY(page_->fill(u"Command"_s, typed));
            QVERIFY(page_->shows(hint));
            page_->keep(u"palette"_s);
            page_->screen().press(Qt::Key_Return);
            QVERIFY(page_->shows(opened));
        }
    }

    void anyNameIsText_data()
    {
        QTest::addColumn<QString>("name");
        QTest::newRow("Russian") << u"заказы"_s;
        QTest::newRow("of an address") << u"a/b?c=d&e#f%20g h"_s;
        QTest::newRow("tags") << u"<b>bold</b> %1 %n"_s;
        QTest::newRow("long") << QString(200, u'x');
    }

    void anyNameIsText()
    {
        QFETCH(QString, name);
        page_->send(name, 3);
        page_->open(u"{'queue':'%1','state':'ready'}"_s.arg(name));
        QVERIFY(page_->shows(name));
        QVERIFY(await([this] { return page_->screen().texts().count(u"{order: 12}"_s) == 3; }));
    }

    void theOverviewSaysHowBridgesAre()
    {
        const QString bridge =
            u"{'engine':'postgresql','direction':'in','waiting':70,'per_minute':120000,'set_aside':3%1}"_s;
        page_->ask("PUT", u"/bridges/shop"_s, bridge.arg(QString()));
        page_->ask("PUT", u"/bridges/archive"_s, bridge.arg(u",'trouble':'the database is down'"_s));
        page_->window().resize({1280, 1200}); // the bridges are at the bottom
        page_->window().goTo(u"overview"_s);
        QVERIFY(page_->shows(u"shop, from postgresql"_s));
        QVERIFY(page_->shows(u"3 set aside, 70 behind, 2.00"_s));
        QVERIFY(page_->shows(u"the database is down"_s));
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestQueuesPage)
#include "tst_queues_page.moc"
