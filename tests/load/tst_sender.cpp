// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window of a sender, its batches and its counts, on a transport that the test answers.
#include <QTest>

#include "app/load/Sender.h"
#include "tests/load/HeldRequests.h"
#include "tests/support/Suite.h"

using namespace dsmsg;

namespace {

/// A sender whose source has `available` messages.
struct Sending
{
    Sending(load::Window window, quint64 messages)
        : available(messages)
        , sender(window, held.transport(), std::bind_front(&Sending::next, this), [this] { ++idle; })
    {
    }

    std::optional<load::Sender::Message> next()
    {
        if (taken == available)
            return std::nullopt;
        client::Draft draft = test::numberedDraft(taken++);
        draft.payload = payload;
        return load::Sender::Message{draft, [this, id = draft.msgId](const client::SendResult& result) {
                                         settled.append(id + QLatin1Char('=') + result.msgId);
                                     }};
    }

    quint64 available;
    quint64 taken = 0;
    QByteArray payload = "1";
    QStringList settled; ///< the id of a message, and the id in its result
    int idle = 0;
    test::HeldRequests held;
    load::Sender sender;
};

} // namespace

class TestSender : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theSourceIsReadOnlyWhileTheWindowHasRoom()
    {
        Sending sending({.requests = 2, .batch = 3}, 100);
        sending.sender.fill();
        sending.sender.fill();
        QCOMPARE(sending.held.open.size(), 2);
        QCOMPARE(sending.taken, 6u);
        sending.held.acknowledge();
        QCOMPARE(sending.held.open.size(), 2);
        QCOMPARE(sending.sender.counts().sent, 9u);
        QCOMPARE(sending.sender.counts().inFlight, 6u);
    }

    void eachMessageGetsItsOwnResult()
    {
        Sending sending({.requests = 2, .batch = 2}, 3);
        sending.sender.fill();
        sending.held.acknowledge(1);
        QCOMPARE(sending.idle, 0);
        sending.held.acknowledge(0);
        QCOMPARE(sending.settled.join(QLatin1Char(' ')), QStringLiteral("2=2 0=0 1=1"));
        QCOMPARE(sending.idle, 1);
    }

    void noMessageWaitsForABatchToFill()
    {
        Sending sending({.requests = 1, .batch = 1000}, 0);
        sending.sender.fill();
        QCOMPARE(sending.idle, 1);
        sending.available = 2;
        sending.sender.fill();
        QCOMPARE(sending.held.open.value(0).drafts.size(), 2);
    }

    void aBatchEndsAtAMebibyte()
    {
        Sending sending({.requests = 1, .batch = 1000}, 10);
        sending.payload = QByteArray(400 << 10, '1');
        sending.sender.fill();
        QCOMPARE(sending.held.open.value(0).drafts.size(), 3);
    }

    void everyOutcomeIsCounted()
    {
        using enum client::SendOutcome;
        QList<client::SendResult> results;
        for (const auto outcome : {Refused, Rejected, Unknown, Committed, Acknowledged, Acknowledged}) {
            results.emplaceBack().outcome = outcome;
            results.last().reason = QString::number(results.size());
        }
        results.last().committed = results.last().duplicate = results.last().differs = true;
        Sending sending({.requests = 1, .batch = 6}, 6);
        sending.sender.fill();
        sending.held.open.takeFirst().receiver(results);
        const load::Counts& counts = sending.sender.counts();
        QCOMPARE(counts.inFlight, 0u);
        QCOMPARE(counts.stored, 3u);
        QCOMPARE(counts.belowQuorum, 1u);
        QCOMPARE(counts.beforeMajority, 1u);
        QCOMPARE(counts.duplicates, 1u);
        QCOMPARE(counts.differing, 1u);
        QCOMPARE(counts.notStored, 2u);
        QCOMPARE(counts.refused, 1u);
        QCOMPARE(counts.unknown, 1u);
        QCOMPARE(counts.lastReason, QStringLiteral("3"));
    }
};

DSMSG_SUITE(TestSender)
#include "tst_sender.moc"
