// SPDX-License-Identifier: GPL-3.0-or-later
//
// A worker is destroyed by another thread than its own, so its last work must leave no timer running.
#include <QTemporaryDir>
#include <QTest>

#include "core/messaging/Command.h"
#include "core/node/ApplyWorker.h"
#include "core/node/LogWorker.h"
#include "tests/support/Suite.h"

using namespace dsmsg;
using namespace dsmsg::node;
using namespace std::chrono_literals;

class TestClosingWorkers : public QObject
{
    Q_OBJECT

    static bool hasRunningTimer(const QObject& worker)
    {
        return std::ranges::any_of(worker.findChildren<QTimer*>(), &QTimer::isActive);
    }

    /// With a watermark that gives the message its delivery_seq.
    static raft::EntryPtr firstEntry()
    {
        messaging::Message message;
        message.msgId = message.sender = message.recipient = "a";
        message.payload = "1";
        return std::make_shared<const raft::Entry>(
            raft::Entry{Term(1), LogIndex(1), raft::EntryKind::Command,
                        messaging::encodeBatch({&message, 1}, UnixTime(1h))});
    }

private Q_SLOTS:
    void theLastEntryIsApplied()
    {
        const QTemporaryDir place;
        const auto directory = storage::DataDirectory::open(place.path(), "n1").value();
        DeliverySeq last;
        ApplyWorker::Callbacks callbacks;
        callbacks.applied = [&](const ApplyReport& report) { last = report.state.delivery.last; };
        ApplyWorker worker(*directory, {0, 1h, {}}, callbacks);
        QVERIFY(worker.open({}).ok());
        worker.apply({firstEntry()});
        worker.close();
        QCOMPARE(last, DeliverySeq(1));
        QVERIFY(!hasRunningTimer(worker));
    }

    void theLastEntryIsWritten()
    {
        const QTemporaryDir place;
        const auto directory = storage::DataDirectory::open(place.path(), "n1").value();
        const SystemClock clock;
        WriteId written;
        LogWorker::Callbacks callbacks;
        callbacks.persisted = [&](WriteId through, Duration) { written = through; };
        callbacks.space = [](const DiskLook&) {};
        LogWorker worker(*directory, {0, 1h}, clock, callbacks);
        QVERIFY(worker.open().ok());
        raft::Write write;
        write.id = WriteId(1);
        write.entries = {firstEntry()};
        worker.write({write});
        worker.close();
        QCOMPARE(written, WriteId(1));
        QVERIFY(!hasRunningTimer(worker));
    }
};

DSMSG_SUITE(TestClosingWorkers)
#include "tst_closing_workers.moc"
