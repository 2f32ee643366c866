// SPDX-License-Identifier: GPL-3.0-or-later
//
// Repeated look-ups of a host: its address changes, it has several, or the name server does not answer.
#include <QTest>

#include <atomic>
#include <mutex>
#include <semaphore>

#include "core/base/HostAddresses.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;
using namespace std::chrono_literals;

namespace {

/// A fake name server with one name, whose address the test sets.
struct Names
{
    std::mutex mutex;
    std::vector<std::string> addresses;
    int asked = 0;

    void moveTo(std::vector<std::string> where)
    {
        const std::lock_guard lock(mutex);
        addresses = std::move(where);
    }
    int questions()
    {
        const std::lock_guard lock(mutex);
        return asked;
    }
};

HostLookup lookupOf(const std::shared_ptr<Names>& names)
{
    return [names](const std::string&) {
        const std::lock_guard lock(names->mutex);
        ++names->asked;
        return names->addresses;
    };
}

} // namespace

class TestHostAddresses : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init() { names_ = std::make_shared<Names>(); }

    void eachRefreshAsksAnew()
    {
        HostAddresses host("node", lookupOf(names_));
        QCOMPARE(host.current(), std::string());
        names_->moveTo({"10.0.0.1"});
        refresh(host);
        QCOMPARE(host.current(), std::string("10.0.0.1"));
        names_->moveTo({"10.0.0.2"});
        refresh(host);
        QCOMPARE(host.current(), std::string("10.0.0.2"));
    }

    void everyAddressHasItsTurn()
    {
        HostAddresses host("node", lookupOf(names_));
        names_->moveTo({"10.0.0.1", "::1", "10.0.0.3"});
        refresh(host);
        QVERIFY(host.hasNext() && host.moveOn());
        QCOMPARE(host.current(), std::string("::1"));
        QVERIFY(host.moveOn());
        QCOMPARE(host.current(), std::string("10.0.0.3"));
        QVERIFY(!host.moveOn());
        refresh(host); // what answered last is tried first, and the others after it
        QCOMPARE(host.current(), std::string("10.0.0.3"));
        QVERIFY(host.moveOn());
        QCOMPARE(host.current(), std::string("10.0.0.1"));
    }

    void aNameThatIsNotKnownAnyMoreKeepsItsAddress()
    {
        HostAddresses host("node", lookupOf(names_));
        names_->moveTo({"10.0.0.1"});
        refresh(host);
        names_->moveTo({});
        refresh(host);
        QCOMPARE(host.current(), std::string("10.0.0.1"));
    }

    /// A silent name server blocks one thread, and no caller waits longer than its timeout.
    void aSilentNameServerIsNotWaitedFor()
    {
        const auto answers = std::make_shared<std::counting_semaphore<8>>(0);
        const auto asked = std::make_shared<std::atomic<int>>(0);
        const auto ended = std::make_shared<std::atomic<int>>(0);
        {
            HostAddresses host("node", [=](const std::string&) {
                ++*asked;
                answers->acquire();
                ++*ended;
                return std::vector<std::string>{"10.0.0.1"};
            });
            refresh(host, 10ms);
            refresh(host, 10ms);
            QCOMPARE(host.current(), std::string());
            QTRY_COMPARE(asked->load(), 1);
            answers->release();
            QTRY_COMPARE(host.current(), std::string("10.0.0.1"));
            refresh(host, 10ms);
            QTRY_COMPARE(asked->load(), 2);
        }
        answers->release(); // the look-up ends after `host` was destroyed
        QTRY_COMPARE(ended->load(), 2);
    }

    void anAddressIsNotLookedUp()
    {
        for (const char* address : {"127.0.0.1", "::1"}) {
            HostAddresses host(address, lookupOf(names_));
            refresh(host);
            QCOMPARE(host.current(), std::string(address));
        }
        QCOMPARE(names_->questions(), 0);
    }

    /// A client dials by name until nothing answers there.
    void aHostThatWasNotReachedIsLocated()
    {
        const QUrl url(QStringLiteral("http://node:8000/status?x=1"));
        MovedHosts hosts(lookupOf(names_));
        names_->moveTo({"10.0.0.1", "fd00::2"});
        QCOMPARE(hosts.locate(url), url);
        hosts.notReached(url);
        QTRY_COMPARE(hosts.locate(url), QUrl(QStringLiteral("http://10.0.0.1:8000/status?x=1")));
        hosts.notReached(url);
        QCOMPARE(hosts.locate(url), QUrl(QStringLiteral("http://[fd00::2]:8000/status?x=1")));
        names_->moveTo({"10.0.0.7"});
        hosts.notReached(url);
        QTRY_COMPARE(hosts.locate(url), QUrl(QStringLiteral("http://10.0.0.7:8000/status?x=1")));
    }

    /// Qt tries both addresses of "localhost", and a node listens at one of them.
    void aNameOfThisMachineIsNotLocated()
    {
        const QUrl url(QStringLiteral("http://localhost:8000/status"));
        MovedHosts hosts(lookupOf(names_));
        names_->moveTo({"::1", "127.0.0.1"});
        hosts.notReached(url);
        QTRY_COMPARE(names_->questions(), 1);
        for (int turn = 0; turn < 10; ++turn) {
            QTest::qWait(1);
            QCOMPARE(hosts.locate(url), url);
        }
    }

private:
    static void refresh(HostAddresses& host, Milliseconds patience = 60s)
    {
        bool done = false;
        host.refresh(patience, [&done] { done = true; });
        QTRY_VERIFY(done);
    }

    std::shared_ptr<Names> names_;
};

DSMSG_SUITE(TestHostAddresses)
#include "tst_host_addresses.moc"
