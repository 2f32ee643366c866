// SPDX-License-Identifier: GPL-3.0-or-later
//
// The history of a job in the window: its attempts and result, the jobs that await a retry, its state
// wherever its message is shown, and the search for its id.
#include "tests/monitor/window/QueuesWindow.h"

namespace dsmsg::test {

class TestJobHistory : public QObject
{
    Q_OBJECT

private:
    /// `members` are those of one result, without its lease.
    void settle(const QString& queue, const QJsonValue& job, const QString& members)
    {
        page_->ask("POST", u"/queue/%1/settle"_s.arg(queue),
                   u"{'results':[{'lease':'%1',%2}]}"_s.arg(job[u"lease"].toString(), members));
    }
    /// Sends one job, and settles its first attempt.
    void attempt(const QString& queue, const QString& id, const QString& members)
    {
        page_->send(queue, 1, u"'msg_id':'%1',"_s.arg(id));
        settle(queue, page_->take(queue, 1).at(0), members);
    }
    QString box(const QString& name)
    {
        const QQuickItem* item = page_->screen().control(name);
        return item != nullptr ? item->property("text").toString() : QString();
    }
    bool showsExactly(const QString& text)
    {
        return await([&] { return page_->screen().texts().contains(text); });
    }
    /// The texts that overlap in the smallest window. With DSMSG_PICTURES, it keeps pictures of both themes
    /// and sizes.
    QStringList overlaps(const QString& name)
    {
        MonitorWindow& window = page_->window();
        page_->keepLooks(name);
        window.resize(QSize(1024, 700));
        window.settle();
        QStringList found = monitor::collidingTexts(window.window().contentItem());
        window.resize(QSize(1440, 900));
        window.settle();
        return found;
    }

    std::optional<QueuesWindow> page_;

private Q_SLOTS:
    void initTestCase()
    {
        page_.emplace();
        page_->window().resize(QSize(1440, 900));
        QVERIFY(startEmbedded(page_->window(), 1));
    }

    void cleanup() { page_->window().deselect(); }
    void cleanupTestCase() { page_.reset(); }

    void aJobShowsItsProgressThenItsResultAndEveryAttempt()
    {
        const QString queue = u"reports"_s;
        attempt(queue, u"report-7"_s, u"'do':'retry','after':0,'reason':'<b>database</b> is locked'"_s);
        const QJsonValue second = page_->take(queue, 1).at(0);
        settle(queue, second, u"'do':'extend','progress':{'page':3}"_s);
        page_->open(u"{'queue':'reports','state':'leased'}"_s);
        QVERIFY(page_->clickText(u"{page: 3}"_s));
        QVERIFY(await([this] { return box(u"Progress"_s).contains(u"\"page\": 3"_s); }));
        QVERIFY(page_->shows(u"Attempt 2"_s) && page_->shows(u"<b>database</b> is locked"_s));
        QCOMPARE(overlaps(u"running"_s), QStringList());

        settle(queue, second, u"'do':'done','result':{'rows':12345678901234567890,'file':'q3.pdf'}"_s);
        QVERIFY(await([this] { return box(u"Result"_s).contains(u"\"rows\": 12345678901234567890"_s); }));
        QVERIFY(showsExactly(u"Failed"_s));
        QCOMPARE(overlaps(u"done"_s), QStringList());
        QVERIFY(page_->click(u"Back"_s) && page_->click(u"Done"_s) && page_->clickText(u"{file: q3.pdf"_s));
        QVERIFY(page_->click(u"Run again…"_s) && page_->click(u"Run it again"_s));
        QVERIFY(await([&] { return page_->figure(queue, "ready") == 1; }));
    }

    void aRunningJobIsCancelledAndThenListed()
    {
        const QJsonValue job = page_->take(u"reports"_s, 1).at(0);
        page_->open(u"{'queue':'reports','state':'leased'}"_s);
        QVERIFY(page_->clickText(u"report-7"_s) && page_->click(u"Cancel…"_s) &&
                page_->click(u"Cancel the job"_s));
        QVERIFY(page_->shows(u"unless this attempt succeeds"_s));
        settle(u"reports"_s, job, u"'do':'retry'"_s);
        page_->open(u"{'queue':'reports','state':'cancelled'}"_s);
        QVERIFY(page_->shows(u"it was cancelled while it ran"_s));
    }

    void retriesStandUnderTheirReasonsAndAreRun()
    {
        const QString queue = u"partner"_s;
        for (int order = 0; order < 9; ++order)
            attempt(queue, u"order-%1"_s.arg(order),
                    u"'do':'retry','after':3600,'reason':'%1 for order %2'"_s
                        .arg(order % 3 == 0 ? u"Timeout"_s : u"HTTP 500"_s)
                        .arg(order));
        page_->send(queue, 1, u"'msg_id':'reminder','delay':7200,"_s);
        page_->open(u"{'queue':'partner','state':'retrying'}"_s);
        QVERIFY(page_->shows(u"Awaiting retry  9"_s) && page_->shows(u"For later  1"_s));
        QVERIFY(page_->shows(u"order-4"_s) && !page_->screen().shows(u"reminder"_s));
        QCOMPARE(overlaps(u"retries"_s), QStringList());

        QVERIFY(page_->clickText(u"Timeout for order …"_s) && page_->click(u"Run 3 now…"_s));
        QVERIFY(page_->click(u"Run them"_s) && page_->shows(u"3 jobs due now."_s));
        QCOMPARE(page_->figure(queue, "ready"), 3);
        QVERIFY(page_->click(u"Run all now…"_s) && page_->shows(u"Run 6 jobs now?"_s));
        QVERIFY(page_->click(u"Run them"_s) && page_->shows(u"No job awaits a retry"_s));
        QCOMPARE(page_->figure(queue, "delayed"), 1);
        QCOMPARE(page_->take(queue, 1).at(0)[u"attempt"].toInt(), 2);
        QVERIFY(page_->clickText(u"For later"_s) && page_->shows(u"reminder"_s));
    }

    void aDeadJobIsDeadWhereverItsMessageIsShown()
    {
        attempt(u"emails"_s, u"mail-2"_s, u"'do':'dead','reason':'550 no mailbox'"_s);
        page_->ask("POST", u"/ordering/force_delivery"_s, u"{}"_s);
        page_->window().goTo(u"overview"_s);
        QVERIFY(showsExactly(u"Dead"_s));
        QCOMPARE(overlaps(u"overview"_s), QStringList());
        page_->window().goTo(u"messages"_s);
        QVERIFY(page_->shows(u"Payload"_s) && page_->clickText(u"Dead"_s));
        QVERIFY(page_->shows(u"Show the job"_s) && page_->shows(u"Ordered"_s));
        QVERIFY(!page_->screen().shows(u"Delivered"_s));
        QCOMPARE(overlaps(u"message"_s), QStringList());
        QVERIFY(page_->click(u"Show the job"_s));
        QVERIFY(await([this] { return box(u"Reason"_s) == u"550 no mailbox"_s; }));

        page_->ask("DELETE", u"/queue/emails?only=dead"_s);
        QVERIFY(page_->shows(u"The job was purged"_s) && showsExactly(u"Purged"_s));
    }

    void anIdIsFoundInEverySpace()
    {
        page_->ask("POST", u"/cluster/hooks"_s,
                   u"{'name':'github','from':'github','secret':'a-long-enough-secret','exclusive':false}"_s);
        page_->send(u"github"_s, 1, u"'msg_id':'72d/3 #+%41','id_space':'hook:github',"_s);
        const QString id = u"72d/3 #+%41"_s;
        page_->open(u"{'queue':'github'}"_s);
        QVERIFY(page_->fill(u"Find a job"_s, id + u'\r') && page_->shows(u"Reschedule…"_s));

        page_->send(u"github"_s, 1, u"'msg_id':'72d/3 #+%41','id_space':'mqtt',"_s);
        page_->send(u"partner"_s, 1, u"'msg_id':'72d/3 #+%41',"_s);
        QVERIFY(page_->click(u"Back"_s) && page_->fill(u"Find a job"_s, id + u'\r') &&
                page_->shows(u"names found: 2"_s));
        QCOMPARE(overlaps(u"namesakes"_s), QStringList());
        QVERIFY(page_->clickText(u"mqtt"_s) && page_->shows(u"Reschedule…"_s));

        page_->window().goTo(u"messages"_s, QVariantMap{{u"msgId"_s, id}});
        QVERIFY(page_->shows(u"3 messages with this id"_s));
        QCOMPARE(overlaps(u"search"_s), QStringList());
        QVERIFY(page_->clickText(u"common id space"_s) && page_->shows(u"Show the job"_s));
        page_->window().deselect();

        page_->screen().press(Qt::Key_K, Qt::ControlModifier);
        QVERIFY(page_->fill(u"Command"_s, u"report-7"_s) && page_->shows(u", Cancelled"_s));
        page_->keep(u"palette-id"_s);
        page_->screen().press(Qt::Key_Return);
        QVERIFY(page_->shows(u"Run again…"_s));
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestJobHistory)
#include "tst_job_history.moc"
