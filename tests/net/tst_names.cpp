// SPDX-License-Identifier: GPL-3.0-or-later
//
// Peers known by name: the name moves to another address, or has several.
#include <QDeadlineTimer>
#include <QTcpServer>
#include <QTest>

#include <mutex>

#include "tests/net/PeerLab.h"
#include "tests/support/Suite.h"
#include "tests/support/Timeout.h"

using namespace dsmsg;
using namespace dsmsg::net;
using namespace dsmsg::net::testing;

namespace {

/// Nobody listens there; the peers of the lab listen at 127.0.0.1 only.
constexpr const char* elsewhere = "127.0.0.77";

class Names
{
public:
    void moveTo(std::vector<std::string> addresses)
    {
        const std::lock_guard lock(mutex_);
        addresses_ = std::move(addresses);
    }
    std::vector<std::string> addresses()
    {
        const std::lock_guard lock(mutex_);
        return addresses_;
    }

private:
    std::mutex mutex_;
    std::vector<std::string> addresses_;
};

} // namespace

class TestNames : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init() { names_ = std::make_shared<Names>(); }
    void cleanup() { buryTheDead(); }

    /// Qt would go on dialling the old address for a minute.
    void aPeerThatMovedIsFound()
    {
        Peer one(knowing(1));
        names_->moveTo({elsewhere});
        one.dial({url_});
        QTRY_VERIFY(one.problemWith(url_).find("refused") != std::string::npos);
        Peer two({.number = 2, .advertise = url_}, port_);
        two.dial({&one});
        names_->moveTo({"127.0.0.1"});
        QTRY_VERIFY(one.knows(two.server()));
    }

    /// A dial to a black hole lasts for five pings. The peer's own incoming link cuts that short.
    void aPeerThatMovedAndCallsIsDialledAtOnce()
    {
        constexpr Milliseconds ping{1500};
        QTcpServer silent;
        QVERIFY(silent.listen(QHostAddress(QLatin1String(elsewhere)), port_));
        PeerSetup setup = knowing(1);
        setup.ping = ping;
        Peer one(setup);
        names_->moveTo({elsewhere});
        one.dial({url_});
        const QDeadlineTimer firstPing(ping + Milliseconds(100));
        QTRY_VERIFY(silent.hasPendingConnections() && firstPing.hasExpired());
        names_->moveTo({"127.0.0.1"});
        Peer two({.number = 2, .advertise = url_}, port_);
        two.dial({&one});
        QTRY_VERIFY_WITH_TIMEOUT(one.knows(two.server()), 4000);
    }

    void aNameThatIsNotKnownIsAskedForAgain()
    {
        Peer one(knowing(1));
        one.dial({url_});
        QTRY_COMPARE(one.problemWith(url_), std::string("Host not found"));
        Peer two({.number = 2, .advertise = url_}, port_);
        two.dial({&one});
        names_->moveTo({"127.0.0.1"});
        QTRY_VERIFY(one.knows(two.server()));
    }

    void theOtherAddressesAreTriedWhenTheFirstIsDead()
    {
        Peer one(knowing(1));
        Peer two({.number = 2, .advertise = url_}, port_);
        names_->moveTo({elsewhere, "::1", "127.0.0.1"});
        one.dial({url_});
        two.dial({&one});
        QTRY_VERIFY(one.knows(two.server()));
    }

private:
    PeerSetup knowing(std::uint64_t number) const
    {
        return {.number = number,
                .lookup = [names = names_](const std::string&) { return names->addresses(); }};
    }

    const std::uint16_t port_ = Peer({.number = 2}).port(); // free again
    const std::string url_ = "http://moving:" + std::to_string(port_);
    std::shared_ptr<Names> names_;
};

DSMSG_SUITE(TestNames)
#include "tst_names.moc"
