// SPDX-License-Identifier: GPL-3.0-or-later
//
// A protocol that makes no check of its own gets no further than HTTP does: each call of a Client checks for
// itself.
#include <QTest>

#include "core/front/Front.h"
#include "core/front/access/Tickets.h"
#include "tests/http/FakeGateway.h"
#include "tests/support/Suite.h"

namespace dsmsg::test {

namespace {

using front::Code;

/// A front, and a protocol that is only its connections.
struct BareProtocol final : front::Transport, front::OutcomeReceiver, front::FeedSink
{
    void give(const std::string& name, const std::vector<messaging::Grant>& grants)
    {
        change({name, messaging::Token{name, front::secretHashOf(name), {}, grants, {}, {}}});
    }
    void change(const messaging::SetToken& order)
    {
        gateway.ask(replica::ToLeader{replica::ChangeToken{order}, replica::Requester::thisNode()},
                    [](const auto&) {});
    }
    front::Client connect(const std::string& token)
    {
        return front.authenticate(
            {.transport = *this, .id = front.connected(), .arrival = net::Arrival::Loopback},
            {token, {}, false});
    }
    /// Notes the code of a call's failure.
    auto note()
    {
        return [this](const auto& outcome) {
            const auto* failure = std::get_if<front::Failure>(&outcome);
            codes.push_back(failure != nullptr ? std::optional(failure->code) : std::nullopt);
        };
    }
    /// One call of each kind that is about the name "jobs".
    std::vector<std::optional<Code>> tryAll(const front::Client& client)
    {
        replica::Draft draft;
        draft.sender = messaging::unnamedSender;
        draft.recipient = "jobs";
        const auto failure = client.publish(std::move(draft), {}, *this, {});
        codes = {failure ? std::optional(failure->code) : std::nullopt};
        const auto refusal = client.admitRead(std::nullopt);
        codes.push_back(refusal ? std::optional(refusal->code) : std::nullopt);
        note()(client.subscribe({.recipient = "jobs"}, *this));
        client.take({"jobs", 1, {}, {}, {}, {}, {}}, note());
        client.settle({"jobs", {}, {}}, note());
        client.acknowledge({{"jobs", Seq()}}, std::nullopt, note());
        client.administer(replica::SetRetention{}, note());
        client.ask(node::GetStatus{}, note());
        note()(client.tokens());
        return codes;
    }

    std::string addressOf(front::ConnectionId) const override { return "here"; }
    void disconnect(front::ConnectionId connection) override { closed.push_back(connection); }
    void settled(const front::Settled&) override {}
    bool ready() const override { return false; }
    bool isIdle() const override { return idles; }
    void deliver(const front::FeedItem&) override {}
    void flush() override {}
    void broken(const Error&) override {}

    bool idles = false;
    FakeGateway gateway;
    std::vector<messaging::StoredMessage> messages;
    SystemClock clock;
    front::Front front{{gateway, std::make_unique<FakeReader>(messages, gateway.cursors), clock, {}, "n1"}};
    std::vector<std::optional<Code>> codes;
    std::vector<front::ConnectionId> closed;
};

} // namespace

class TestFrontClient : public QObject
{
    Q_OBJECT

    using Act = messaging::Act;
    using Codes = std::vector<std::optional<Code>>;
    std::unique_ptr<BareProtocol> protocol_;

private Q_SLOTS:
    void init()
    {
        protocol_ = std::make_unique<BareProtocol>();
        protocol_->give("root", {{Act::Administer}});
        protocol_->give("worker", {{Act::Consume, "jobs"}});
        protocol_->give("other", {{Act::SendAs, "x"}});
        protocol_->gateway.queues = [](const queues::QueueRequest& request) {
            return std::holds_alternative<queues::TakeJobs>(request)
                       ? queues::QueueAnswer(queues::TakenJobs())
                       : queues::SettledJobs();
        };
    }

    void eachCallChecksItsRight()
    {
        QVERIFY(protocol_->tryAll(protocol_->connect("")) == Codes(9, Code::Unauthenticated));
        QVERIFY(protocol_->tryAll(protocol_->connect("other")) == Codes(9, Code::Forbidden));
        const std::optional<Code> no = Code::Forbidden;
        QVERIFY(protocol_->tryAll(protocol_->connect("worker")) ==
                (Codes{no, {}, {}, {}, {}, {}, no, no, no}));
    }

    void nothingIsReadForAnIdleSubscriber()
    {
        protocol_->idles = true;
        const auto subscription = std::get<0>(protocol_->connect("root").subscribe({}, *protocol_));
        const auto store = [this](std::uint64_t seq) {
            protocol_->messages.emplace_back().seq = Seq(seq);
            protocol_->gateway.progressReceiver({.applied = Seq(seq), .delivered = {}});
        };
        store(1);
        store(2);
        QTRY_COMPARE(subscription->position(), 2U);
        QCOMPARE(protocol_->front.feed().heldMessages(), 0U);
        protocol_->idles = false;
        store(3);
        QCOMPARE(subscription->position(), 2U); // it is not ready, so the message waits for it
    }

    void aChangeThatIsNotAuditedIsNotMade()
    {
        front::Client root = protocol_->connect("root");
        const replica::SetRetention rule{{std::nullopt, {.messages = 1}}};
        root.administer(rule, protocol_->note());
        QVERIFY(protocol_->gateway.retention.rules.empty());
        root.beginAudit(front::operations::administerCluster, "keep one", {});
        root.administer(rule, protocol_->note());
        QVERIFY(protocol_->codes == (Codes{Code::Internal, {}}));
    }

    void aTokenThatFloodsIsHeldBackForAnother()
    {
        protocol_->give("loud", {{Act::Send}});
        protocol_->give("quiet", {{Act::Send}});
        protocol_->gateway.hold = true;
        const auto send = [this](const std::string& name, int count) {
            const front::Client client = protocol_->connect(name);
            for (int n = 0; n < count; ++n) {
                replica::Draft draft;
                draft.sender = name;
                QVERIFY(!client.publish(std::move(draft), {}, *protocol_, {}));
            }
        };
        send("quiet", 1);
        send("loud", 5000);
        send("quiet", 1);
        QTRY_VERIFY(!protocol_->gateway.held.empty());
        QVERIFY(protocol_->gateway.held.size() < 1000);
        QCOMPARE(protocol_->gateway.held.back().draft.sender, std::string("quiet"));
        QCOMPARE(protocol_->front.submissions().waiting(), std::size_t(5002));
    }

    void refusalsAreRecordedAtABoundedPace()
    {
        using namespace std::chrono_literals;
        front::RefusalPacer pacer;
        const Instant start(1h);
        int recorded = 0;
        for (int n = 0; n < 100; ++n)
            recorded += pacer.admit({"loud", {}, std::to_string(n), {}}, start) ? 1 : 0;
        QCOMPARE(recorded, 10);
        QVERIFY(pacer.admit({"quiet", {}, {}, {}}, start));
        QVERIFY(pacer.takeDue(start + 59s).empty());
        const front::AuditEntry last = pacer.takeDue(start + 60s).at(0);
        QVERIFY(last.did == "99" && last.skipped == 89);
        QVERIFY(pacer.takeDue(start + 11min).empty() && pacer.isIdle());
    }

    void readsShareARoundThatBeganAfterThem()
    {
        FakeGateway& gateway = protocol_->gateway;
        gateway.holdReads = true;
        const auto endRound = [&](const Result<void>& fresh) {
            std::exchange(gateway.heldReads, {}).at(0)(fresh);
        };
        const front::Client reader = protocol_->connect("worker");
        for (int i = 0; i < 100; ++i)
            reader.catchUp(protocol_->note());
        endRound({});
        QVERIFY(protocol_->codes == Codes(1));
        endRound({});
        QVERIFY(protocol_->codes == Codes(100));
        QCOMPARE(gateway.wishes.size(), std::size_t(2));

        protocol_->codes.clear();
        for (int i = 0; i < 3; ++i)
            reader.catchUp(protocol_->note());
        endRound(Error{Error::Kind::Busy, "no quorum"});
        QVERIFY(protocol_->codes == Codes(3, Code::Unavailable));
        QVERIFY(gateway.heldReads.empty());
    }

    void aRemovedNodeIsNotRead()
    {
        protocol_->gateway.own.kind = node::MembershipStatus::Kind::Removed;
        const Codes codes = protocol_->tryAll(protocol_->connect("worker"));
        QVERIFY(codes.at(1) == Code::Unavailable && codes.at(2) == Code::Unavailable);
    }

    void aTakeCarriesItsClientAndEndsWithIt()
    {
        const front::Client worker = protocol_->connect("worker");
        worker.take({"jobs", 1, {}, {}, {}, {}, {}}, protocol_->note());
        const replica::ToLeader call = protocol_->gateway.lastForLeader.value();
        QVERIFY(call.forward && call.requester.needs == (messaging::Grant{Act::Consume, "jobs"}));
        QCOMPARE(*call.requester.credential.secretHash, front::secretHashOf("worker"));
        const queues::Cancellation cancelled = std::get<queues::TakeJobs>(call.request).cancelled;
        QVERIFY(!cancelled->load());
        protocol_->front.disconnected(worker.connection());
        QVERIFY(cancelled->load());
    }

    void aSubscriberIsDisconnectedWhenItsTokenIsRevoked()
    {
        const front::Client worker = protocol_->connect("worker");
        const auto subscription = worker.subscribe({}, *protocol_);
        protocol_->change({"other", std::nullopt});
        QVERIFY(protocol_->closed.empty());
        protocol_->change({"worker", std::nullopt});
        QCOMPARE(protocol_->closed, std::vector{worker.connection()});
    }
};

} // namespace dsmsg::test

DSMSG_SUITE(dsmsg::test::TestFrontClient)
#include "tst_front_client.moc"
