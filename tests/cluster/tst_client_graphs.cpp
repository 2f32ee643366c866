// SPDX-License-Identifier: GPL-3.0-or-later
//
// Graphs of jobs and limits of groups on real nodes, by the C++ library.
#include "core/client/QueueAdmin.h"
#include "tests/client/LongTimeouts.h"
#include "tests/support/Suite.h"
#include "tests/support/process/ClusterTest.h"

using namespace dsmsg;
using namespace dsmsg::test;
using namespace Qt::StringLiterals;

class TestClientGraphs : public ClusterTest
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QVERIFY(startCluster());
        QVERIFY(cluster().awaitLeader() >= 0);
        client_ = std::make_unique<client::Client>(withLongTimeouts(QUrl::fromStringList(cluster().urls())));
    }

    void aWorkerFansOutAndTheJoinPagesAllResults()
    {
        constexpr int count = 300;
        std::unique_ptr<client::QueueWorker> splitter;
        splitter = client_->work(from(u"split"_s), [&](const client::QueueJob& job) {
            splitter->settle(job.lease,
                             {.send = client::parallelThen(QList<client::Draft>(count, to(u"parts"_s)),
                                                           to(u"join"_s, u"all"_s))});
        });
        const QByteArray result = '"' + QByteArray(2000, 'x') + '"';
        std::unique_ptr<client::QueueWorker> worker;
        worker = client_->work(from(u"parts"_s),
                               [&](const auto& job) { worker->settle(job.lease, {.result = result}); });
        client::QueueJob join;
        const auto joiner = client_->work(from(u"join"_s), [&](const client::QueueJob& job) { join = job; });
        QVERIFY(sent({to(u"split"_s)}).first().isStored());
        QTRY_VERIFY_WITH_TIMEOUT(join.morePredecessors, patienceMs);

        const client::QueueAdmin queue(*client_, u"join"_s);
        QList<client::RelatedJob> all = join.predecessors;
        for (std::optional after = quint64(all.size()); after;) {
            const auto page = answerTo<client::RelatedPage>(
                [&](auto told) { queue.predecessors(join.message.seq, *after, told); });
            all += page.jobs;
            after = page.nextAfter;
        }
        QCOMPARE(all.size(), count);
        for (qsizetype at = 0; at < count; ++at) {
            QCOMPARE(all[at].id, u"all/%1"_s.arg(at + 1));
            QCOMPARE(all[at].queue + u' ' + all[at].state, u"parts done"_s);
            QCOMPARE(all[at].result, result);
        }
    }

    void aGraphIsStoredWholeOrNotAtAll()
    {
        client::Draft picture = to(u"q"_s, u"picture"_s);
        picture.payload = "\xff";
        picture.contentType = "image/png";
        QList<client::Draft> graph = client::parallelThen({picture}, to(u"q"_s, u"join"_s));
        graph.last().job.after.append(u"nowhere"_s);
        for (const client::SendResult& result : sent(graph)) {
            QCOMPARE(result.outcome, client::SendOutcome::Refused);
            QVERIFY2(result.messageAtFault && result.reason.contains(u"nowhere"), qPrintable(result.reason));
        }
        graph.last().job.after.removeLast();
        for (const bool isRepeated : {false, true}) {
            for (const client::SendResult& result : sent(graph))
                QVERIFY2(result.isStored() && result.duplicate == isRepeated, qPrintable(result.reason));
        }
    }

    void aJobReportsWhatItAwaitsAndWhatAwaitsIt()
    {
        QVERIFY(
            sent(client::parallelThen({to(u"q"_s), to(u"q"_s)}, to(u"q"_s, u"join"_s))).first().isStored());
        const client::QueueAdmin queue(*client_, u"q"_s);
        answerTo<client::JobStatus>([&](auto told) { queue.cancel(u"join/2"_s, told); });
        const client::JobStatus join = jobOf(u"join"_s);
        QCOMPARE(join.state, client::JobState::Blocked);
        QVERIFY(join.awaits.total == 2 && join.awaits.open == 1 && join.awaits.unsuccessful == 1 &&
                join.awaits.held);
        QCOMPARE(join.predecessors.value(1).state, u"cancelled"_s);
        QCOMPARE(jobOf(u"join/1"_s).successors.value(0).seq, join.message.seq);
        const auto status = answerTo<client::QueueStatus>([&](auto told) { queue.status(told); });
        QVERIFY(status.awaiting == 1 && status.held == 1);
    }

    void aWorkerPutsOffItsGroup()
    {
        QList<client::Draft> drafts{to(u"q"_s, u"first"_s), to(u"q"_s, u"second"_s)};
        drafts[0].group = drafts[1].group = u"acme"_s;
        QVERIFY(sent(drafts).first().isStored());
        std::unique_ptr<client::QueueWorker> worker;
        QStringList taken;
        worker = client_->work(from(u"q"_s), [&](const client::QueueJob& job) {
            taken.append(job.message.msgId);
            worker->settle(
                job.lease,
                {.what = client::QueueResult::Do::Retry, .after = std::chrono::hours(1), .wholeGroup = true});
        });
        QTRY_COMPARE_WITH_TIMEOUT(jobOf(u"second"_s).groupLimit, u"put_off"_s, patienceMs);
        QCOMPARE(taken, QStringList{u"first"_s});
        const client::QueueAdmin queue(*client_, u"q"_s);
        answerTo<client::QueueChange>(
            [&](auto told) { queue.configureGroup({.group = u"acme"_s, .paused = false}, told); });
        QTRY_COMPARE_WITH_TIMEOUT(taken.last(), u"second"_s, patienceMs);
    }

private:
    static client::Draft to(const QString& queue, const QString& id = {})
    {
        client::Draft draft;
        draft.msgId = id;
        draft.recipient = queue;
        draft.payload = "1";
        return draft;
    }
    static client::QueueQuery from(const QString& queue)
    {
        client::QueueQuery query;
        query.queue = queue;
        return query;
    }
    /// The value with which `ask` calls its receiver. The test fails if there is none.
    template <class Value>
    static Value answerTo(const auto& ask)
    {
        const auto answer = std::make_shared<std::optional<Result<Value>>>();
        ask([answer](const Result<Value>& given) { *answer = given; });
        if (QTest::qWaitFor([&] { return answer->has_value(); }, patienceMs) && **answer)
            return ***answer;
        QTest::qFail(*answer ? (*answer)->error().text.c_str() : "no answer", __FILE__, __LINE__);
        return {};
    }
    QList<client::SendResult> sent(const QList<client::Draft>& drafts)
    {
        auto results =
            answerTo<QList<client::SendResult>>([&](auto told) { client_->sendBatch(drafts, told); });
        results.resize(drafts.size());
        return results;
    }
    client::JobStatus jobOf(const QString& id)
    {
        return answerTo<client::JobStatus>(
            [&](auto told) { client::QueueAdmin(*client_, u"q"_s).job(id, told); });
    }

    std::unique_ptr<client::Client> client_;
};

DSMSG_SUITE(TestClientGraphs)
#include "tst_client_graphs.moc"
