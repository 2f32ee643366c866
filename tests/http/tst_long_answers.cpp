// SPDX-License-Identifier: GPL-3.0-or-later
//
// Large answers are written in steps, between which the HTTP thread serves others, and none is larger than it
// may be.
#include <QCoreApplication>
#include <QTest>
#include <QThread>

#include "core/api/PageReader.h"
#include "tests/http/FakeGateway.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

namespace dsmsg::test {

using api::LongAnswers;

namespace {

/// Notes how much is in memory at once.
class GaugedReader final : public messaging::MessageReader
{
public:
    explicit GaugedReader(const std::vector<messaging::StoredMessage>& messages)
        : reader_(messages, cursors_)
    {
    }
    Result<messaging::Page> page(const messaging::PageQuery& query) override
    {
        auto page = reader_.page(query);
        std::size_t bytes = 0;
        for (const messaging::StoredMessage& stored : page->messages)
            bytes += stored.message.payload.size();
        greatest = std::max(greatest, bytes);
        return page;
    }
    Result<messaging::DeliveryPage> deliveries(const messaging::DeliveryQuery& query) override
    {
        return reader_.deliveries(query);
    }
    Result<std::optional<messaging::StoredMessage>> bySeq(Seq seq) override { return reader_.bySeq(seq); }
    Result<messaging::AppliedState> applied() override { return reader_.applied(); }
    Result<std::optional<Seq>> cursor(const std::string& name) override { return reader_.cursor(name); }
    Result<std::vector<messaging::InboxCursor>> cursorsAfter(const std::optional<std::string>& after,
                                                             std::size_t limit) override
    {
        return reader_.cursorsAfter(after, limit);
    }
    Result<messaging::InboxSummary> inboxes(std::size_t limit) override { return reader_.inboxes(limit); }

    std::size_t greatest = 0; ///< bytes of payload of one page

private:
    std::map<std::string, Seq> cursors_;
    FakeReader reader_;
};

messaging::StoredMessage stored(std::uint64_t seq, std::size_t payloadBytes)
{
    messaging::StoredMessage message;
    message.message.payload = '"' + std::string(payloadBytes, 'x') + '"';
    message.seq = Seq(seq);
    return message;
}

/// A step as long as a whole turn, so that nothing of this test depends on the machine's speed.
bool longStep(int& left)
{
    QThread::msleep(5);
    return --left > 0;
}

} // namespace

class TestLongAnswers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void othersAreServedBetweenTheSteps()
    {
        LongAnswers answers(limits_, budget_, {[] { return std::size_t(0); }, [] { return false; }});
        int first = 20;
        int second = 20;
        answers.write(1, [&first] { return longStep(first); });
        answers.write(2, [&second] { return longStep(second); });
        QVERIFY(first > 0 && second > 0);
        int leftThen = 0;
        QMetaObject::invokeMethod(
            this, [&] { leftThen = first + second; }, Qt::QueuedConnection);
        QTRY_VERIFY(first == 0 && second == 0);
        QVERIFY2(leftThen > 20, "somebody else waited for a whole answer");
    }

    void whoSendsHasMostOfTheTime()
    {
        LongAnswers answers(limits_, budget_, {[] { return std::size_t(0); }, [] { return true; }});
        int left = 10;
        const auto begin = std::chrono::steady_clock::now();
        answers.write(1, [&left] { return longStep(left); });
        QTRY_COMPARE(left, 0);
        QVERIFY(std::chrono::steady_clock::now() - begin > std::chrono::milliseconds(9 * 4 * 5));
    }

    void aShortAnswerWaitsForNoLongOne()
    {
        LongAnswers answers(limits_, budget_, {[] { return std::size_t(0); }, [] { return false; }});
        int left = 20;
        answers.write(1, [&left] { return longStep(left); });
        bool answered = false;
        answers.write(2, [&answered] {
            answered = true;
            return false;
        });
        QVERIFY(answered && left > 0);
        answers.forget(1);
    }

    void whoLeftCostsNoMoreSteps()
    {
        LongAnswers answers(limits_, budget_, {[] { return std::size_t(0); }, [] { return false; }});
        int left = 20;
        answers.write(1, [&left] { return longStep(left); });
        answers.forget(1);
        const int then = left;
        QCoreApplication::processEvents();
        QCOMPARE(left, then);
    }

    /// The sizes of the first messages say nothing about those that follow.
    void largeMessagesAfterSmallOnesAreReadInSmallSteps()
    {
        constexpr std::size_t megabyte = 1u << 20;
        std::vector<messaging::StoredMessage> messages;
        for (std::uint64_t seq = 1; seq <= 60; ++seq)
            messages.push_back(stored(seq, seq <= 20 ? 1 : megabyte));
        GaugedReader reader(messages);
        LongAnswers answers(limits_, budget_, {[] { return std::size_t(0); }, [] { return false; }});
        api::PageAnswer answer(
            api::PageReader(reader, answers,
                            messaging::PageQuery{.after = {}, .limit = 1000, .sender = {}, .recipient = {}}));
        for (bool more = true; more;) {
            const auto written = answer.page.writeMore(answer.response.body, answer.json);
            QVERIFY(written.ok());
            more = *written;
        }
        QVERIFY(reader.greatest < 2 * megabyte);
        QVERIFY(answer.response.body.size() < limits_.pageBytesMax + 2 * megabyte);
        QVERIFY(answer.page.written().more);
        QVERIFY(answer.page.written().last > 30);
    }

    void aLongAnswerIsNotMovedWhileItGrows()
    {
        constexpr std::size_t megabyte = 1u << 20;
        std::vector<messaging::StoredMessage> messages;
        for (std::uint64_t seq = 1; seq <= 20; ++seq)
            messages.push_back(stored(seq, megabyte));
        GaugedReader reader(messages);
        LongAnswers answers(limits_, budget_, {[] { return std::size_t(0); }, [] { return false; }});
        api::PageAnswer answer(api::PageReader(
            reader, answers, messaging::PageQuery{.after = {}, .limit = 50, .sender = {}, .recipient = {}}));
        const std::string& body = answer.response.body;
        int steps = 0;
        for (bool more = true; more; ++steps) {
            const std::size_t size = body.size();
            const std::size_t capacity = body.capacity();
            more = answer.page.writeMore(answer.response.body, answer.json).value();
            QVERIFY(size < 2 * megabyte || body.capacity() == capacity);
        }
        QCOMPARE(answer.page.written().last, std::optional<std::uint64_t>(16));
        QCOMPARE(steps, 1 + 2 * 15); // but for the first, each is read in one step and written in another
    }

    void pagesAreShortWhileClientsTakeNothing()
    {
        std::size_t unsent = 0;
        LongAnswers answers(limits_, budget_, {[&unsent] { return unsent; }, [] { return false; }});
        QCOMPARE(answers.pageBytesMax(LongAnswers::bytesPerStep), limits_.pageBytesMax);
        unsent = AnswerBudget::bytesMax;
        answers.answered(unsent);
        QCOMPARE(answers.pageBytesMax(LongAnswers::bytesPerStep), std::size_t(0));
        QCOMPARE(answers.pageBytesMax(0), limits_.pageBytesMax); // every answer gets its first step
    }

private:
    const http::HttpLimits limits_;
    AnswerBudget budget_;
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestLongAnswers)
#include "tst_long_answers.moc"
