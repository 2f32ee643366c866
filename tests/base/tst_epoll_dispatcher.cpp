// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a thread of Qt expects of its event loop.
#include <QSocketNotifier>
#include <QTest>
#include <QThread>
#include <QTimer>
#include <array>
#include <atomic>
#include <memory>
#include <sys/socket.h>
#include <unistd.h>

#include "core/base/EpollDispatcher.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;

class TestEpollDispatcher : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void callsComeInTheirOrder();
    void timersFireAndStop();
    void socketsAreHeardAsTheirNotifiersWish();
    void aNumberIsUsedAgain();

private:
    /// Runs `function` in the worker thread and waits for it.
    template <class Function>
    void there(Function function)
    {
        QMetaObject::invokeMethod(worker_.get(), function, Qt::BlockingQueuedConnection);
    }

    QThread thread_;
    std::unique_ptr<QObject> worker_;
};

void TestEpollDispatcher::init()
{
    thread_.setEventDispatcher(new EpollDispatcher);
    worker_ = std::make_unique<QObject>();
    worker_->moveToThread(&thread_);
    thread_.start();
}

void TestEpollDispatcher::cleanup()
{
    thread_.quit();
    QVERIFY(thread_.wait(dsmsg::test::patienceMs));
    worker_.reset();
}

void TestEpollDispatcher::callsComeInTheirOrder()
{
    constexpr int calls = 10'000;
    std::atomic<int> last = 0;
    int inOrder = 0;
    for (int i = 1; i <= calls; ++i)
        QMetaObject::invokeMethod(
            worker_.get(),
            [&, i] {
                inOrder += last == i - 1 ? 1 : 0;
                last = i;
            },
            Qt::QueuedConnection);
    QTRY_COMPARE(last.load(), calls);
    there([&] { QCOMPARE(inOrder, calls); });
}

void TestEpollDispatcher::timersFireAndStop()
{
    std::atomic<int> once = 0, often = 0, atOnce = 0;
    QTimer* repeated = nullptr;
    there([&] {
        QTimer::singleShot(5, worker_.get(), [&] { ++once; });
        repeated = new QTimer(worker_.get());
        QObject::connect(repeated, &QTimer::timeout, [&] { ++often; });
        repeated->start(1);
        auto* always = new QTimer(worker_.get());
        QObject::connect(always, &QTimer::timeout, [&, always] {
            if (++atOnce == 100)
                always->stop();
        });
        always->start(0);
    });
    QTRY_COMPARE(once.load(), 1);
    QTRY_VERIFY(often > 10);
    QTRY_COMPARE(atOnce.load(), 100);
    there([&] {
        QVERIFY(repeated->remainingTime() <= 1);
        delete repeated;
        often = 0;
    });
    std::atomic<bool> later = false; // set after any event of a timer that is still running
    there([&] { QTimer::singleShot(20, worker_.get(), [&] { later = true; }); });
    QTRY_VERIFY(later.load());
    QCOMPARE(often.load(), 0);
    QCOMPARE(once.load(), 1);
}

void TestEpollDispatcher::socketsAreHeardAsTheirNotifiersWish()
{
    std::array<int, 2> pair{};
    QCOMPARE(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, pair.data()), 0);
    std::atomic<int> read = 0, writable = 0;
    QSocketNotifier* reader = nullptr;
    QSocketNotifier* writer = nullptr;
    there([&] {
        reader = new QSocketNotifier(pair[0], QSocketNotifier::Read, worker_.get());
        writer = new QSocketNotifier(pair[0], QSocketNotifier::Write, worker_.get());
        QObject::connect(reader, &QSocketNotifier::activated, [&] {
            char byte = 0;
            read += static_cast<int>(::read(pair[0], &byte, 1));
        });
        QObject::connect(writer, &QSocketNotifier::activated, [&] {
            ++writable;
            writer->setEnabled(false);
        });
    });
    QCOMPARE(::write(pair[1], "ab", 2), ssize_t(2));
    QTRY_COMPARE(read.load(), 2);
    QTRY_COMPARE(writable.load(), 1);
    there([&] {
        reader->setEnabled(false);
        writer->setEnabled(true);
    });
    QCOMPARE(::write(pair[1], "c", 1), ssize_t(1));
    QTRY_COMPARE(writable.load(), 2);
    there([&] { QCOMPARE(read.load(), 2); });
    there([&] { reader->setEnabled(true); });
    QTRY_COMPARE(read.load(), 3);
    there([&] {
        delete reader;
        delete writer;
    });
    ::close(pair[0]);
    ::close(pair[1]);
}

/// A descriptor is closed and reused for another socket within one turn of the event loop.
void TestEpollDispatcher::aNumberIsUsedAgain()
{
    std::atomic<int> heard = 0;
    for (int i = 0; i < 10; ++i) {
        std::array<int, 2> pair{};
        QCOMPARE(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, pair.data()), 0);
        QSocketNotifier* notifier = nullptr;
        there([&] {
            notifier = new QSocketNotifier(pair[0], QSocketNotifier::Read, worker_.get());
            QObject::connect(notifier, &QSocketNotifier::activated, [&, notifier] {
                notifier->setEnabled(false);
                ++heard;
            });
        });
        QCOMPARE(::write(pair[1], "x", 1), ssize_t(1));
        QTRY_COMPARE(heard.load(), i + 1);
        there([&] {
            delete notifier;
            ::close(pair[0]);
            ::close(pair[1]);
        });
    }
}

DSMSG_SUITE(TestEpollDispatcher)
#include "tst_epoll_dispatcher.moc"
