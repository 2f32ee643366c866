// SPDX-License-Identifier: GPL-3.0-or-later
//
// One MQTT client, from its CONNECT to its end. Whatever changes the cluster is a step, and is answered when
// the step is applied; answers leave in the order of their packets. The connection outlives its socket until
// it has read all that the client sent.
#pragma once

#include <set>

#include "core/mqtt/Broker.h"
#include "core/mqtt/Deliverer.h"
#include "core/mqtt/codec/Decoder.h"

namespace dsmsg::mqtt {

class Connection final : public http::ResponseStream,
                         public front::SessionListener,
                         public std::enable_shared_from_this<Connection>
{
public:
    Connection(Broker& broker, front::Connection carrier, Carrier kind, std::string_view foreignOrigin);

    front::ConnectionId id() const { return carrier_.id; }
    /// The cluster has registered this connection, or is about to.
    bool hasJoined() const { return state_ == State::Joining || state_ == State::Connected; }
    bool isPausing() const { return isPausing_; }
    ClientView view() const;
    std::vector<std::string> subscriptions(std::size_t most) const { return deliverer_.subscriptions(most); }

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
    void withheld(std::string_view topic, std::string_view share) override;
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
    /// Handles the client's packets, and writes the output. `mayRead`: it may read one page from the disk.
    Inflow::Need serve(bool mayRead);
    /// Asks for its lost messages or its next retained ones, and calls `done` after the answer or a failure.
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
        bool isUnfit = false; ///< the message is too large or invalid, so a repeat is refused, too
    };
    using Confirmation = front::Confirmation;
    /// The parts of CONNECT that are kept while the login is checked.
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

    // --- Connection.cpp ---
    std::size_t packetBytesMax() const;
    bool takesPackets() const;
    void readPackets();
    void leave(messaging::steps::Disconnect how);
    void write();
    void noteEnd();
    /// Tells the operator that a message, a will or a subscription of this client is refused.
    void report(std::string_view what, const Refusal& refusal);
    static Refusal refusalOf(const front::Failure& failure);

    // --- ConnectionOpening.cpp ---
    void handle(const Connect& packet);
    void authenticated(const front::Client& client, messaging::steps::Connect connect,
                       std::optional<replica::Draft> will);
    std::optional<Refusal> checkTopic(std::string_view topic) const;

    // --- ConnectionPackets.cpp ---
    void handle(const Publish& packet);
    void handle(const Ack& packet);
    void handle(const Subscribe& packet);
    void handle(const Unsubscribe& packet);
    void handle(const Ping& packet);
    void handle(const Disconnect& packet);
    /// Resolves a topic alias. None: the alias is invalid, and the connection was closed.
    std::optional<std::string_view> topicOf(const Publish& packet);
    bool isUnstored(const Publish& packet) const;
    /// Whether the packet cannot be handled yet. The connection is served again when it can.
    bool mustWait(const Packet& packet);
    void relay(const Publish& packet, std::string_view topic);
    void answerPublish(std::uint8_t qos, std::uint16_t packetId, const std::optional<Refusal>& refusal);
    void release(std::uint16_t packetId);
    void subscribe(const Subscribe::Entry& entry, std::uint32_t id, const std::shared_ptr<Grants>& grants);

    // --- ConnectionDelivery.cpp ---
    void lookUpLosses(Inflow& lane, replica::FindLosses request, std::function<void()> done);
    void reportLosses(const std::vector<std::string>& topics);
    void reportOverflow(std::uint64_t messages);
    void takeJobs(std::size_t room);

    Broker& broker_;
    const front::Connection carrier_;
    const std::string foreignOrigin_; ///< see Broker::open()
    const char* loginFlaw_ = nullptr; ///< see front::Login
    Framing framing_;
    bool inputEnded_ = false;
    bool wasBlockedAtEnd_ = false; ///< the socket has ended while the client did not read
    bool hasMissedUnstored_ = false;
    bool hasNotedReach_ = false;
    bool isDraining_ = false; ///< further input is dropped
    bool isShutDown_ = false;
    bool isPausing_ = false; ///< rate limit, failed lookup or no buffer; until the next sweep
    bool isHeldUp_ = false;  ///< its next packet must wait
    bool isBlocked_ = false; ///< it waits for the client to read
    http::InputBuffer input_;
    front::BufferBudget::Share inputShare_; ///< for the whole packet that is being read
    std::size_t bytesToSkip_ = 0; ///< of a packet that is too large
    Output output_;
    State state_ = State::Fresh;
    Instant heard_;

    ClientInfo client_;
    std::unique_ptr<Opening> opening_;
    std::unique_ptr<front::Session> session_; ///< from State::Joining on
    Seq connectedAt_;

    PendingSteps steps_;
    std::set<std::uint16_t> unreleased_; ///< ids of received QoS 2 packets that await their PUBREL
    std::map<std::uint32_t, std::string> topicsByAlias_;
    Deliverer deliverer_;
};

} // namespace dsmsg::mqtt
