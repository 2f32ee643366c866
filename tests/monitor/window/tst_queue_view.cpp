// SPDX-License-Identifier: GPL-3.0-or-later
//
// One queue in the window: why its jobs are dead, and what a person does with jobs, settings and schedules.
#include "app/monitor/queues/QueueText.h"
#include "app/monitor/queues/Reasons.h"
#include "tests/monitor/window/QueuesWindow.h"

namespace dsmsg::test {

class TestQueueView : public QObject
{
    Q_OBJECT

private:
    static QString trace(int order)
    {
        return u"Traceback (most recent call last):\n  File \"charge.py\", line 88, in run\n    charge(order)\n"
               "  File \"gateway.py\", line 7, in charge\n    raise Declined\nDeclined: card of order %1"_s
                   .arg(order);
    }
    bool boxHas(const QString& box, const QString& text)
    {
        return await([&] {
            const QQuickItem* item = page_->screen().control(box);
            return item != nullptr && item->property("text").toString().contains(text);
        });
    }
    QJsonObject job(const QString& id)
    {
        return page_->ask("GET", u"/queue/orders/job?id="_s + id).value(u"job").toObject();
    }
    int orders(const char* figure) { return page_->figure(u"orders"_s, figure); }

    std::optional<QueuesWindow> page_;

private Q_SLOTS:
    /// The job that was sent first dies last.
    void initTestCase()
    {
        page_.emplace();
        QVERIFY(startEmbedded(page_->window(), 1));
        page_->send(u"orders"_s, 1, u"'msg_id':'first','key':'anna','headers':{'trace':'t-1'},"_s);
        page_->send(u"orders"_s, 270);
        const QJsonArray first = page_->take(u"orders"_s, 1);
        page_->kill(u"orders"_s, page_->take(u"orders"_s, 12),
                    {trace(7), u"timeout after 30 s"_s, trace(1234), u"no such user"_s});
        page_->kill(u"orders"_s, first, {trace(99)});
        page_->take(u"orders"_s, 3);
    }

    void cleanupTestCase() { page_.reset(); }

    void reasonsOfOneFailureHaveOnePattern_data()
    {
        QTest::addColumn<QString>("reason");
        QTest::addColumn<QString>("pattern");
        QTest::newRow("numbers") << u"timeout after 2.5s on 10.0.0.12:443"_s << u"timeout after …s on …"_s;
        QTest::newRow("UUID") << u"no order ae465481-face-497c-83fd-fbea6d3d882c."_s << u"no order …."_s;
        QTest::newRow("hashes") << u"blob 9f86d081 or 12345678, at 0x7ffe"_s << u"blob … or …, at …"_s;
        QTest::newRow("ids") << u"cus_NffrFeUfNVHib, 01ARZ3NDEKTSV4RR, user7"_s << u"cus_…, …, user…"_s;
        QTest::newRow("codes") << u"HTTP 404 after 3 s, exit code 2"_s
                               << u"HTTP 404 after … s, exit code 2"_s;
        QTest::newRow("mail") << u"anna.b@example.com bounced"_s << u"… bounced"_s;
        QTest::newRow("words") << u"a decade of no_authentication"_s << u"a decade of no_authentication"_s;
        QTest::newRow("Python") << trace(7) + u"\nsecond line\n"_s << u"Declined: card of order …"_s;
        QTest::newRow("shortened")
            << u"Traceback:\n  File \"a.py\", li\n...\naise(7)\n    ^^^\nOSError: refused"_s
            << u"OSError: refused"_s;
        QTest::newRow("Java")
            << u"a.JobException: failed\n\tat a.B(B.java:1)\nCaused by: a.IOException: closed\n\tat c"_s
            << u"a.IOException: closed"_s;
        QTest::newRow("Node.js") << u"/app/a.js:3\n  x.y\n  ^\n\nTypeError: x is null\n    at f (a.js:3)"_s
                                 << u"TypeError: x is null"_s;
        QTest::newRow("command") << u"Sending...\nERROR: mailbox full\nCleaning up"_s
                                 << u"ERROR: mailbox full"_s;
        QTest::newRow("plain") << u"Sending...\nmailbox full\n"_s << u"mailbox full"_s;
        QTest::newRow("long") << QString(4096, u'x') << QString(240, u'x') + u'…';
        QTest::newRow("none") << u" \n"_s << QString();
    }

    void reasonsOfOneFailureHaveOnePattern()
    {
        QFETCH(QString, reason);
        QTEST(monitor::reasonPattern(monitor::tellingLine(reason)), "pattern");
    }

    void aGroupKeepsTheNumbersThatItsJobsShare()
    {
        const QString line = u"Rule 410 for #8"_s;
        QCOMPARE(monitor::sharedWords(u"Rule 410 for #7"_s, line, monitor::reasonPattern(line)),
                 u"Rule 410 for #…"_s);
    }

    void aNameCannotTurnItsSentenceRound()
    {
        const QString name = u"a"_s + QChar(0x2069) + QChar(0x202E) + u"b\nc"_s;
        QCOMPARE(monitor::QueueText::isolated(name), QChar(0x2068) + u"a  b c"_s + QChar(0x2069));
    }

    void activityShowsWorkersAndRates()
    {
        page_->open(u"{'queue':'orders'}"_s);
        QVERIFY(page_->shows(u"billing-1"_s) && page_->shows(u"3 jobs for"_s));
        page_->send(u"orders"_s, 10);
        QVERIFY(await([this] {
            const auto all = page_->window().shownPage()->findChildren<QObject*>();
            return std::ranges::any_of(all, [](const QObject* series) {
                return series->property("name") == u"Sent"_s && series->property("latest").toDouble() > 0;
            });
        }));
    }

    void aDeadJobBeginsWithItsStateAndWholeReason()
    {
        page_->open(u"{'queue':'orders','state':'dead'}"_s);
        QVERIFY(page_->shows(u"Declined: card of order …"_s));
        QVERIFY(page_->clickText(u"1 attempt, "_s));
        QVERIFY(boxHas(u"Reason"_s, trace(99)));
        QVERIFY(page_->shows(u"anna"_s) && boxHas(u"Headers"_s, u"trace: t-1"_s));
        QVERIFY(boxHas(u"Payload"_s, u"\"order\": 12"_s));
        QVERIFY(!page_->screen().shows(u"Delivered"_s));
        page_->keep(u"job"_s);
        QVERIFY(page_->click(u"Revive"_s));
        QVERIFY(page_->shows(u"Job #1 is revived."_s));
        QCOMPARE(job(u"first"_s).value(u"state").toString(), u"ready"_s);
        QVERIFY(page_->click(u"Edit and send again"_s));
        QTRY_COMPARE(page_->window().shell().property("page").toString(), u"publish"_s);
        page_->open(u"{}"_s);
        QVERIFY(page_->click(u"Back"_s) && page_->shows(u"12 jobs, most recent failure first"_s));
    }

    void aGroupIsRevivedAfterItsCountWasAsked()
    {
        page_->open(u"{'queue':'orders','state':'dead'}"_s);
        QVERIFY(page_->clickText(u"Declined: card of order …"_s));
        QVERIFY(page_->click(u"Revive 6…"_s));
        QVERIFY(page_->shows(u"Revive 6 dead jobs?"_s));
        page_->keep(u"dead-asks"_s);
        QVERIFY(page_->click(u"Revive them"_s));
        QVERIFY(page_->shows(u"6 jobs revived."_s) && page_->hides(u"Declined"_s));
        QCOMPARE(orders("dead"), 6);
    }

    void theFoundAndSelectedAreRemoved()
    {
        QVERIFY(page_->fill(u"Search the reasons"_s, u"timeout"_s));
        QVERIFY(page_->shows(u"3 jobs, most recent"_s));
        QVERIFY(page_->click(u"Select all"_s) && page_->shows(u"3 of 3 selected"_s));
        page_->screen().control(u"Dead jobs"_s)->forceActiveFocus();
        page_->screen().press(Qt::Key_Down);
        page_->screen().press(Qt::Key_Space);
        QVERIFY(page_->click(u"Discard 2…"_s) && page_->shows(u"Discard 2 dead jobs?"_s));
        QVERIFY(page_->click(u"Discard for good"_s) && page_->shows(u"2 jobs discarded."_s));
        QCOMPARE(
            page_->ask("GET", u"/queue/orders/dead?reason=timeout"_s).value(u"messages").toArray().size(), 1);
        QVERIFY(page_->fill(u"Search the reasons"_s, {}));
        QVERIFY(page_->click(u"Revive all…"_s) && page_->shows(u"Revive 4 dead jobs?"_s));
        QVERIFY(page_->click(u"Revive them"_s) && page_->shows(u"No dead jobs"_s));
    }

    void aJobThatWasRevivedMeanwhileIsNotRemoved()
    {
        page_->send(u"refunds"_s, 2);
        page_->kill(u"refunds"_s, page_->take(u"refunds"_s, 2), {u"timeout"_s, u"refused"_s});
        page_->open(u"{'queue':'refunds','state':'dead'}"_s);
        QVERIFY(page_->click(u"Select all"_s) && page_->click(u"Discard 2…"_s));
        page_->ask("POST", u"/queue/refunds/revive"_s, u"{'reason':'refused'}"_s);
        QVERIFY(page_->click(u"Discard for good"_s) && page_->shows(u"1 job discarded."_s));
        QCOMPARE(page_->figure(u"refunds"_s, "ready"), 1);
    }

    void moreJobsAreReadAtTheEndOfTheList()
    {
        page_->send(u"orders"_s, 1, u"'key':'the-last-one',"_s);
        page_->open(u"{'queue':'orders','state':'ready'}"_s);
        QVERIFY(page_->shows(u"{order: 12}"_s));
        QVERIFY(await([this] {
            if (QQuickItem* list = page_->screen().control(u"Ready"_s))
                QMetaObject::invokeMethod(list, "positionViewAtEnd");
            return page_->screen().shows(u"the-last-one"_s);
        }));
    }

    void aJobIsFoundRescheduledRunAndCancelled()
    {
        QVERIFY(page_->fill(u"Find a job"_s, u"nobody\r"_s) && page_->shows(u"No job has the id"_s));
        QVERIFY(page_->fill(u"Find a job"_s, u"first\r"_s) && page_->click(u"Reschedule…"_s));
        page_->keep(u"job-reschedule"_s);
        QVERIFY(page_->click(u"Set"_s) && page_->shows(u"is rescheduled."_s));
        QVERIFY(job(u"first"_s).value(u"due").toDouble() > double(QDateTime::currentSecsSinceEpoch() + 500));
        QVERIFY(page_->click(u"Run now"_s) && page_->shows(u"is due now."_s) && page_->hides(u"Run now"_s));
        QCOMPARE(job(u"first"_s).value(u"state").toString(), u"ready"_s);
        QVERIFY(page_->click(u"Back"_s) && page_->fill(u"Find a job"_s, u"1\r"_s) &&
                page_->click(u"Cancel…"_s));
        QVERIFY(page_->click(u"Cancel the job"_s) && page_->shows(u"Cancelled"_s));
        QCOMPARE(job(u"first"_s).value(u"state").toString(), u"cancelled"_s);
    }

    void aFailedJobIsShownWithItsNameAndItsReason()
    {
        page_->send(u"tasks"_s, 1, u"'job':{'name':'shop.bill','ref':'task-7','summary':'(12,)'},"_s);
        const QString lease = page_->take(u"tasks"_s, 1).first().toObject().value(u"lease").toString();
        page_->ask("POST", u"/queue/tasks/settle"_s,
                   u"{'results':[{'lease':'%1','do':'fail','reason':'KeyError: 12'}]}"_s.arg(lease));
        page_->open(u"{'queue':'tasks','state':'failed'}"_s);
        QVERIFY(page_->shows(u"shop.bill (12,)"_s) && page_->shows(u"KeyError: 12"_s));
        QVERIFY(page_->fill(u"Find a job"_s, u"task-7\r"_s) && boxHas(u"Reason"_s, u"KeyError: 12"_s));
        page_->keep(u"job-failed"_s);
    }

    void settingsAreKeptAndTheQueueIsPaused()
    {
        page_->open(u"{'queue':'orders','state':'settings'}"_s);
        QVERIFY(page_->fill(u"Concurrent jobs"_s, u"4"_s) && page_->fill(u"Jobs per period"_s, u"100"_s));
        page_->ask("PUT", u"/queue/orders"_s, u"{'attempts':9}"_s); // by another client
        QVERIFY(page_->fill(u"Attempt timeout"_s, u"300\r"_s));
        QVERIFY(page_->shows(u"The settings are saved."_s));
        QVERIFY(page_->click(u"Pause"_s) && page_->shows(u"Paused"_s));
        const QJsonObject settings = page_->ask("GET", u"/queue/orders"_s).value(u"settings").toObject();
        for (const auto& [name, value] :
             {std::pair("concurrency", 4), {"rate", 100}, {"max_time", 300}, {"attempts", 9}})
            QCOMPARE(settings.value(QLatin1String(name)).toInt(), value);
        QVERIFY(page_->click(u"Resume"_s) && page_->hides(u"Paused"_s));
    }

    void aScheduleIsCreatedChangedAndRemoved()
    {
        page_->open(u"{'queue':'orders','state':'schedules'}"_s);
        QVERIFY(page_->click(u"New schedule"_s) && page_->fill(u"Name"_s, u"digest"_s));
        QVERIFY(page_->fill(u"Message"_s, u"{\"payload\":[1.10,2],\"key\":\"k\"}"_s));
        QVERIFY(page_->fill(u"Cron expression"_s, u"never\r"_s) && page_->shows(u"HTTP 400"_s));
        page_->keep(u"schedule-form"_s);
        QVERIFY(page_->fill(u"Cron expression"_s, u"@yearly\r"_s) && page_->shows(u"Next tick: 1 Jan"_s));
        QVERIFY(page_->clickText(u"digest"_s) && boxHas(u"Message"_s, u"[1.10,2]"_s));
        QVERIFY(page_->fill(u"Cron expression"_s, u"0 12 2 3 *\r"_s) && page_->shows(u"0 12 2 3 *  UTC"_s));
        const auto schedules = [this] {
            return page_->ask("GET", u"/queue/orders/schedules"_s).value(u"schedules");
        };
        QCOMPARE(schedules()[0][u"message"][u"key"].toString(), u"k"_s);
        QVERIFY(page_->click(u"Remove "_s) && page_->click(u"Remove the schedule"_s));
        QVERIFY(page_->shows(u"No schedules"_s));
        QVERIFY(schedules().toArray().isEmpty());
    }

    void removingAllAsksAgainWhenMoreHaveDied()
    {
        const auto killTwo = [this] {
            page_->send(u"frail"_s, 2);
            page_->kill(u"frail"_s, page_->take(u"frail"_s, 2), {u"broken"_s});
        };
        killTwo();
        page_->open(u"{'queue':'frail','state':'dead'}"_s);
        QVERIFY(page_->shows(u"2 jobs, most recent"_s) && page_->click(u"Discard all…"_s));
        QVERIFY(page_->shows(u"Discard 2 dead jobs?"_s));
        killTwo();
        QVERIFY(page_->shows(u"4 jobs, most recent"_s) && page_->click(u"Discard for good"_s));
        QVERIFY(page_->shows(u"Discard 4 dead jobs?"_s));
        QCOMPARE(page_->figure(u"frail"_s, "dead"), 4);
        QVERIFY(page_->click(u"Discard for good"_s) && page_->shows(u"4 jobs discarded."_s));
        page_->open(u"{'queue':'orders'}"_s);
    }

    void emptyingAsksWithTheCount()
    {
        const int jobs = orders("ready") + orders("leased");
        QVERIFY(page_->click(u"Purge…"_s) && page_->shows(u"Purge all %1 jobs from this queue?"_s.arg(jobs)));
        QVERIFY(page_->click(u"Purge the queue"_s) && page_->shows(u"The queue is empty."_s));
        QCOMPARE(orders("ready"), 0);
    }
};

} // namespace dsmsg::test

DSMSG_WINDOW_TEST(dsmsg::test::TestQueueView)
#include "tst_queue_view.moc"
