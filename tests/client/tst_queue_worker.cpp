// SPDX-License-Identifier: GPL-3.0-or-later
//
// A worker of a queue whose node loses answers, refuses messages and gives leases to others: each message is
// settled once, and no result is lost.
#include <map>
#include <set>
#include <stdexcept>

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

#include "FakeQueue.h"
#include "LongTimeouts.h"
#include "core/client/Client.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;
using namespace dsmsg::client;
using namespace dsmsg::test;
using namespace Qt::Literals::StringLiterals;
using Heard = QueueWorkerState::Kind;

namespace {

/// A program that does with each message what `work` says.
struct Program
{
    using Work = std::function<void(const QueueJob&, QueueWorker&)>;

    Program(FakeQueue& queue, int atOnce, Work work)
        : client(withLongTimeouts({queue.node.url()}))
        , worker(client.work(
              queryFor(atOnce),
              [this, work](const QueueJob& job) {
                  seen.append(job.message.seq);
                  work(job, *worker);
              },
              [this](const QueueWorkerState& state) { states.append(state); }))
    {
    }

    static QueueQuery queryFor(int atOnce)
    {
        QueueQuery query;
        query.queue = QStringLiteral("q");
        query.atOnce = atOnce;
        return query;
    }
    bool heard(Heard kind) const
    {
        return std::any_of(states.cbegin(), states.cend(),
                           [kind](const QueueWorkerState& state) { return state.kind == kind; });
    }

    QList<quint64> seen;
    QList<QueueWorkerState> states;
    Client client;
    std::unique_ptr<QueueWorker> worker;
};

Draft draftTo(const char* recipient)
{
    Draft draft;
    draft.recipient = QLatin1String(recipient);
    draft.payload = "1";
    return draft;
}

} // namespace

class TestQueueWorker : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aJobGoesToTheReceiverOfItsName()
    {
        QStringList heard;
        const auto noting = [&heard](const char* word) {
            return [&heard, word](const client::QueueJob&) { heard.append(QLatin1String(word)); };
        };
        const auto route = client::byName({{QStringLiteral("resize"), noting("resized")}}, noting("other"));
        for (const char* name : {"resize", "mail", ""}) {
            client::QueueJob job;
            job.message.jobName = QLatin1String(name);
            route(job);
        }
        QCOMPARE(heard.join(u' '), QStringLiteral("resized other other"));
    }

    /// Release 1.1 would run a successor at once.
    void graphsAndGroupsWaitForTheirRelease()
    {
        for (const bool isUpgraded : {false, true}) {
            FakeQueue queue(2);
            queue.release = isUpgraded ? "1.2"_L1 : "1.1"_L1;
            const Program program(queue, 1, [](const QueueJob& job, QueueWorker& worker) {
                if (job.message.seq == 1)
                    return worker.settle(job.lease, {.send = parallelThen({draftTo("a")}, draftTo("b"))});
                worker.settle(
                    job.lease,
                    {.what = QueueResult::Do::Return, .after = Milliseconds(1000), .wholeGroup = true});
            });
            QTRY_COMPARE_WITH_TIMEOUT(queue.told.size(), 2, patienceMs);
            QCOMPARE(queue.told, QStringList({isUpgraded ? "1 done"_L1 : "1 retry"_L1, "2 return"_L1}));
            QCOMPARE(queue.sent.size(), isUpgraded ? 2 : 0);
            QCOMPARE(queue.bodies.first().contains("needs release 1.2"), !isUpgraded);
            QCOMPARE(queue.bodies.last().contains("\"group\":true"), isUpgraded);
        }
    }

    void lostAnswersLoseAndRepeatNothing()
    {
        FakeQueue queue(30);
        Program program(queue, 3, [&queue](const QueueJob& job, QueueWorker& worker) {
            queue.answersLost = job.message.seq % 4 == 0 ? 1 : 0;
            worker.settle(job.lease, {});
        });
        QTRY_COMPARE_WITH_TIMEOUT(queue.told.size(), 30, patienceMs);
        QCOMPARE(program.seen.size(), 30);
        QCOMPARE(std::set<quint64>(program.seen.cbegin(), program.seen.cend()).size(), 30U);
        const QSet<QByteArray> requests(queue.bodies.cbegin(), queue.bodies.cend());
        QVERIFY2(requests.size() < queue.bodies.size(), "no request was repeated word for word");
    }

    /// A settle request is all or nothing, but one lost lease must not lose the results of other jobs.
    void aLostLeaseHoldsUpNobodyElse()
    {
        FakeQueue queue(3);
        queue.lost = {QStringLiteral("2")};
        std::map<quint64, QueueOutcome::State> outcomes;
        Program program(queue, 3, [&outcomes](const QueueJob& job, QueueWorker& worker) {
            QueueResult result;
            result.send = {draftTo("next")};
            worker.settle(job.lease, result, [&outcomes, seq = job.message.seq](const QueueOutcome& outcome) {
                outcomes[seq] = outcome.state;
            });
        });
        QTRY_COMPARE_WITH_TIMEOUT(outcomes.size(), 3U, patienceMs);
        QCOMPARE(outcomes[1], QueueOutcome::State::Done);
        QCOMPARE(outcomes[2], QueueOutcome::State::Lost);
        QCOMPARE(outcomes[3], QueueOutcome::State::Done);
        QCOMPARE(queue.sent.size(), 2);
    }

    void aJobWhoseMessageIsRefusedIsTriedAgain()
    {
        FakeQueue queue(3);
        queue.unwanted = QStringLiteral("nobody");
        QString reason;
        Program program(queue, 3, [&reason](const QueueJob& job, QueueWorker& worker) {
            QueueResult result;
            result.send = {draftTo(job.message.seq == 2 ? "nobody" : "next")};
            worker.settle(job.lease, result,
                          [&reason](const QueueOutcome& outcome) { reason += outcome.reason; });
        });
        QTRY_COMPARE_WITH_TIMEOUT(queue.told.size(), 3, patienceMs);
        queue.told.sort();
        QCOMPARE(queue.told, QStringList({QStringLiteral("1 done"), QStringLiteral("2 retry"),
                                          QStringLiteral("3 done")}));
        QTRY_VERIFY_WITH_TIMEOUT(reason.contains(QLatin1String("not to him")), patienceMs);
    }

    void aLeaseLastsAsLongAsTheWork()
    {
        FakeQueue queue(2);
        queue.lease = 0.3;
        Program program(queue, 2, [](const QueueJob&, QueueWorker&) {});
        QTRY_VERIFY_WITH_TIMEOUT(queue.extended[1] >= 3 && queue.extended[2] >= 3, patienceMs);
        queue.lost = {QStringLiteral("1")};
        QTRY_VERIFY_WITH_TIMEOUT(program.heard(Heard::LeaseLost), patienceMs);
        QVERIFY(std::ranges::none_of(program.states, &QueueWorkerState::overTime));
        program.worker->settle(QStringLiteral("2"), {});
        QTRY_COMPARE_WITH_TIMEOUT(queue.told, QStringList(QStringLiteral("2 done")), patienceMs);
    }

    void aJobIsStoppedAtItsMaxTimeAlthoughItsLeaseLasts()
    {
        FakeQueue queue(1);
        queue.timeLeft = 0.1;
        Program program(queue, 1, [](const QueueJob&, QueueWorker&) {});
        QTRY_VERIFY_WITH_TIMEOUT(std::ranges::any_of(program.states, &QueueWorkerState::overTime),
                                 patienceMs);
    }

    void aLongReasonKeepsItsEndAndWholeCharacters()
    {
        FakeQueue queue(1);
        Program program(queue, 1, [](const QueueJob& job, QueueWorker& worker) {
            worker.settle(job.lease, {QueueResult::Do::Dead, u"begin"_s + QString(500'000, u'€') + u"end"_s});
        });
        QTRY_COMPARE_WITH_TIMEOUT(queue.bodies.size(), 1, patienceMs);
        const QJsonObject body = objectIn(queue.bodies.first());
        const QString reason = body["results"_L1][0]["reason"_L1].toString();
        QVERIFY(reason.toUtf8().size() > 4090 && reason.toUtf8().size() <= 4096);
        QCOMPARE(QString(reason).remove(u'€'), u"begin\n...\nend"_s);
    }

    void aHandlerThatThrowsFailsOnlyItsJob()
    {
        FakeQueue queue(4);
        Program program(queue, 4, [](const QueueJob& job, QueueWorker& worker) {
            if (job.message.seq == 1)
                throw std::runtime_error("no paper");
            if (job.message.seq >= 3)
                worker.settle(job.lease, {});
            if (job.message.seq <= 3)
                throw 7;
        });
        const QStringList told{u"1 retry"_s, u"2 retry"_s, u"3 done"_s, u"4 done"_s};
        QTRY_COMPARE_WITH_TIMEOUT(queue.told, told, patienceMs);
        QVERIFY(queue.bodies.first().contains("no paper"));

        bool ignored = false;
        program.worker->settle(u"1"_s, {}, [&ignored](const QueueOutcome& outcome) {
            ignored = outcome.state == QueueOutcome::State::Lost;
        });
        QTRY_VERIFY_WITH_TIMEOUT(ignored, patienceMs);
        QCOMPARE(queue.told, told);
    }

    void aPauseInThePastAndHalfACharacterAreMadeAcceptable()
    {
        FakeQueue queue(1);
        Program program(queue, 1, [](const QueueJob& job, QueueWorker& worker) {
            worker.settle(job.lease,
                          {QueueResult::Do::Retry, u"cut \U0001f600"_s.chopped(1), Milliseconds(-5)});
        });
        QTRY_COMPARE_WITH_TIMEOUT(queue.bodies.size(), 1, patienceMs);
        const QJsonObject body = objectIn(queue.bodies.first());
        QCOMPARE(body["results"_L1][0]["after"_L1].toDouble(-1), 0.0);
        const QString reason = body["results"_L1][0]["reason"_L1].toString();
        QVERIFY(reason.startsWith("cut "_L1) && reason.isValidUtf16());
    }

    void aLossThatNoReceiverHearsIsLogged()
    {
        FakeQueue queue(1);
        queue.lost = {u"1"_s};
        QTest::ignoreMessage(QtWarningMsg, R"(dsmsg: job "m1" has lost its result: "somebody else has it")");
        Program program(queue, 1, [](const QueueJob& job, QueueWorker& worker) {
            worker.settle(job.lease, {});
            worker.stop();
        });
        QTRY_VERIFY_WITH_TIMEOUT(program.heard(Heard::Stopped), patienceMs);
    }

    void aWorkerWithoutANameIsNamedAfterItsProcess()
    {
        FakeQueue queue(1);
        Program program(queue, 1, [](const QueueJob&, QueueWorker&) {});
        QTRY_COMPARE_WITH_TIMEOUT(program.seen.size(), 1, patienceMs);
        const QString name = objectIn(queue.node.requests.first().body).value("worker"_L1).toString();
        QVERIFY2(name.endsWith(u":%1"_s.arg(QCoreApplication::applicationPid())), qPrintable(name));
    }

    void whatWasNotBegunIsGivenBack()
    {
        FakeQueue queue(3);
        QString first;
        Program program(queue, 3, [&first](const QueueJob& job, QueueWorker& worker) {
            first = job.lease;
            worker.stop();
        });
        QTRY_COMPARE_WITH_TIMEOUT(
            queue.told, QStringList({QStringLiteral("2 return"), QStringLiteral("3 return")}), patienceMs);
        QCOMPARE(program.seen, QList<quint64>{1});
        QVERIFY(!program.heard(Heard::Stopped));
        program.worker->settle(first, {});
        QTRY_VERIFY_WITH_TIMEOUT(program.heard(Heard::Stopped), patienceMs);
        QCOMPARE(queue.told.last(), QStringLiteral("1 done"));
    }

    /// The worker waits for messages when it is told to stop, and the node has just given it one.
    void aMessageOnItsWayIsGivenBack()
    {
        FakeQueue queue(0);
        Program program(queue, 1, [](const QueueJob&, QueueWorker&) {});
        QTRY_VERIFY_WITH_TIMEOUT(program.heard(Heard::Live), patienceMs);
        QTRY_COMPARE_WITH_TIMEOUT(queue.node.requests.size(), 2, patienceMs);
        queue.count = 1;
        queue.take(objectIn(queue.node.requests.last().body));
        program.worker->stop();
        QTRY_VERIFY_WITH_TIMEOUT(program.heard(Heard::Stopped), patienceMs);
        QCOMPARE(queue.told, QStringList(QStringLiteral("1 return")));
        QVERIFY(program.seen.isEmpty());
    }

    void aWorkerWithoutTheRightIsTold()
    {
        FakeNode node([](const FakeRequest&) {
            return answer(403, json("{'status':'forbidden','reason':'consume:q is missing'}"));
        });
        Client client(withLongTimeouts({node.url()}));
        QString reason;
        const auto worker = client.work(
            Program::queryFor(1), [](const QueueJob&) {},
            [&reason](const QueueWorkerState& state) {
                if (state.kind == Heard::Refused)
                    reason = state.reason;
            });
        QTRY_VERIFY_WITH_TIMEOUT(reason.contains(QLatin1String("consume:q is missing")), patienceMs);
    }
};

DSMSG_SUITE(TestQueueWorker)
#include "tst_queue_worker.moc"
