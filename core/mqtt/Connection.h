// SPDX-License-Identifier: GPL-3.0-or-later
//
// One MQTT client, from its CONNECT to its end. Whatever changes the cluster is a step, and is answered when
// the step is applied; answers leave in the order of their packets. The connection outlives its socket until
// it has read all that the client sent.
#pragma once

#include <set>

#include "core/mqtt/Broker.h"
#include "core/mqtt/Inflow.h"
#include "core/mqtt/Outbox.h"
#include "core/mqtt/Shares.h"
#include "core/mqtt/codec/Decoder.h"

namespace dsmsg::mqtt {

class Connection final : public http::ResponseStream,
                         public front::SessionListener,
                         public std::enable_shared_from_this<Connection>
{
public:
    Connection(Broker& broker, front::Connection carrier, Carrier kind);

    front::ConnectionId id() const { return carrier_.id; }
    /// The cluster has registered this connection, or is about to.
    bool hasJoined() const { return state_ == State::Joining || state_ == State::Connected; }
    bool isPausing() const { return isPausing_; }
    ClientView view() const;
    std::vector<std::string> subscriptions(std::size_t most) const;

    // --- from the wire (Connection.cpp) ---
    std::string_view protocol() const override { return "mqtt"; }
    void begin(http::StreamWriter& writer) override;
    void received(std::string_view bytes) override;
    void drained() override;
    void ended() override;

    // --- from its session ---
    void confirmed(const front::Confirmation& confirmation) override;
    void opened(const messaging::FoundSession& session, Duration keep) override;
    void offered(const messaging::StoredMessage& message) override;
    void offered(const front::UnstoredMessage& message) override;
    void superseded() override;
    void lost(const std::string& why) override;

    // --- from the broker ---
    /// Tells the client the reason, as far as its MQTT version allows.
    void close(Reason reason, const std::string& why);
    void sweep(Instant now);
    /// Called again and again during an orderly stop. `awaitsAcks`: open deliveries still delay it.
    void drain(bool awaitsAcks);
    void shutDown();

    // (ConnectionDelivery.cpp)
    /// Reads its packets, and writes what may go. `mayRead`: also one page from the disk.
    Inflow::Need serve(bool mayRead);
    /// Asks for the next page of its retained messages, and calls `done` when that has come or failed.
    void lookUp(std::function<void()> done);

    /// Which of the broker's lists hold this connection.
    struct Queued
    {
        bool forRound = false;
        bool forDisk = false;
        bool forLookUp = false;
        bool forTail = false;
    };
    Queued queued;

private:
    enum class State : std::uint8_t
    {
        Fresh,
        Authenticating,
        Joining,
        Connected,
        Closed
    };
    struct Refusal
    {
        Reason reason = Reason::Unspecified;
        std::string why;
        bool isFinal = false; ///< the same packet would be refused again
    };
    using Confirmation = front::Confirmation;
    using Then = std::function<void(const Confirmation&)>;
    /// A step, or an answer that waits for the steps before it.
    struct Awaited
    {
        Then then;
        std::optional<std::size_t> bytes; ///< of a step
    };
    /// What waits for the decision on the login.
    struct Opening
    {
        std::shared_ptr<front::Login> login;
        messaging::steps::Connect connect;
        std::optional<replica::Draft> will;
    };
    /// The answer to a SUBSCRIBE, while it is gathered.
    struct Grants
    {
        std::vector<Reason> reasons;
        std::string why{}; ///< of the first refusal
    };

    /// Announced to version 5. A burst of QoS 1 is read more slowly, and never reaches it. One of QoS 2
    /// cannot be slowed, because its PUBRELs come behind it. So this is high, and a client beyond it is
    /// closed.
    static constexpr std::uint16_t receiveMax = 32'767;
    static constexpr std::uint16_t aliasesMax = 64; ///< in each direction

    // --- Connection.cpp ---
    std::size_t packetBytesMax() const;
    bool takesPackets() const;
    void readPackets();
    /// `bytes`: of the step that the session has just added.
    void awaitStep(
        std::size_t bytes, Then then = [](const Confirmation&) {});
    void afterSteps(Then then);
    void leave(messaging::steps::Disconnect how);
    void write();
    bool isWritable() const;
    /// The properties that carry a reason string, if the client takes them. `always`: also if it has not
    /// asked.
    std::string reasonProperties(const std::string& why, bool always) const;
    std::string name() const;
    void note(std::string_view kind, const std::string& reason, bool isFault = true);
    /// Tells the operator that a message, a will or a subscription of this client is refused.
    void report(std::string_view what, const Refusal& refusal);
    static Refusal refusalOf(const front::Failure& failure);

    // --- ConnectionOpening.cpp ---
    void handle(const Connect& packet);
    void authenticated(const front::Client& client, messaging::steps::Connect connect,
                       std::optional<replica::Draft> will);
    std::string terms(Duration keep) const;
    std::optional<Refusal> checkTopic(std::string_view topic) const;

    // --- ConnectionPackets.cpp ---
    void handle(const Publish& packet);
    void handle(const Ack& packet);
    void handle(const Subscribe& packet);
    void handle(const Unsubscribe& packet);
    void handle(const Ping& packet);
    void handle(const Disconnect& packet);
    /// None: the connection is closed.
    std::optional<std::string_view> topicOf(const Publish& packet);
    bool isUnstored(const Publish& packet) const;
    /// Whether the packet cannot be handled yet. The connection is served again when it can.
    bool mustWait(const Packet& packet);
    void relay(const Publish& packet, std::string_view topic);
    void answerPublish(std::uint8_t qos, std::uint16_t packetId, const std::optional<Refusal>& refusal);
    void release(std::uint16_t packetId);
    /// Starts receiving the messages of a subscription that the session has accepted.
    void enter(const messaging::Subscription& subscription);
    /// False: there is no such subscription.
    bool drop(const std::string& name);
    void subscribe(const Subscribe::Entry& entry, std::uint32_t id, const std::shared_ptr<Grants>& grants);

    // --- ConnectionDelivery.cpp ---
    /// False: the client takes no more now.
    bool deliver();
    bool pass(const Outgoing& outgoing);
    bool passCopies(const Outgoing& merged);
    void sendDue();
    /// Offers the topics under $SYS that `filter` matches, to follow the message `after`.
    void offerSystemTopics(std::string_view filter, Seq after, bool asRetained);
    Outbox::Sent send(Outbox::Delivery& delivery);
    bool send(const Outgoing& outgoing, std::uint16_t packetId, bool again);
    void save(bool lazily);
    void takeJobs(std::size_t room);
    void settle(const Job& job, replica::SettleAction action) const;
    /// The jobs of its shared subscriptions that the client has not acknowledged.
    std::vector<Job> jobs() const;

    Broker& broker_;
    const front::Connection carrier_;
    Framing framing_;
    http::StreamWriter* writer_ = nullptr; ///< null: the socket is gone
    bool inputEnded_ = false;
    bool isDraining_ = false; ///< further input is dropped
    bool isShutDown_ = false;
    bool isPausing_ = false; ///< until the next sweep
    bool isHeldUp_ = false;  ///< its next packet must wait
    bool isBlocked_ = false; ///< it waits for the client to read
    http::InputBuffer input_;
    std::size_t bytesToSkip_ = 0; ///< of a packet that is too large
    std::string out_;
    State state_ = State::Fresh;
    Instant heard_;
    Instant informed_; ///< when it last got the topics under $SYS
    Instant extended_; ///< when the leases of its jobs were last extended

    // From its CONNECT.
    Version version_ = Version::Unknown;
    std::string clientId_;
    std::string user_;
    std::string address_; ///< which the socket forgets when it closes
    std::unique_ptr<Opening> opening_;
    bool hasAssignedId_ = false;
    bool isBridge_ = false;
    bool wantsReasons_ = true;
    std::uint16_t askedKeepAlive_ = 0;
    std::uint16_t keepAlive_ = 0;
    std::uint16_t clientAliasesMax_ = 0;
    std::uint32_t clientReceiveMax_ = UINT16_MAX;
    std::uint32_t clientPacketMax_ = UINT32_MAX;
    Duration expiry_{};
    std::unique_ptr<front::Session> session_; ///< from State::Joining on
    Seq connectedAt_;

    std::deque<Awaited> awaited_; ///< the first is a step
    std::size_t awaitedBytes_ = 0;
    std::set<std::uint16_t> unreleased_; ///< packet ids of QoS 2
    std::size_t subscribing_ = 0;        ///< unconfirmed subscriptions; delivery waits for their start seqs
    std::map<std::uint32_t, std::string> topicsByAlias_;
    std::map<std::string, std::uint16_t, std::less<>> aliasesByTopic_;
    Inflow inflow_;
    Outbox outbox_;
    Shares shares_;
};

} // namespace dsmsg::mqtt
