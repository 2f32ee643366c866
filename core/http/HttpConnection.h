// SPDX-License-Identifier: GPL-3.0-or-later
//
// One client: its socket, the request being read, and the answers it still waits for, kept in the order of
// the requests whatever order they come in. Everything a client could make grow or last is bounded by
// HttpLimits.
#pragma once

#include <QHostAddress>
#include <QObject>
#include <chrono>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "core/front/shares/BufferBudget.h"
#include "core/front/shares/FairAdmission.h"
#include "core/http/HttpLimits.h"
#include "core/http/InputBuffer.h"
#include "core/http/Request.h"
#include "core/http/RequestFramer.h"
#include "core/http/Response.h"
#include "core/http/ResponseStream.h"
#include "core/net/clients/ClientSocket.h"

namespace dsmsg::http {

class HttpConnection;

/// What a connection asks of the front. Outlives its connections.
class ConnectionOwner
{
public:
    virtual ~ConnectionOwner() = default;
    /// A complete request; may answer within the call. `head` and `body` are valid during the call.
    virtual void requested(HttpConnection& connection, std::uint64_t number, std::string_view head,
                           std::string_view body) = 0;
    /// Appends the bytes of an answer.
    virtual void format(std::string& out, const Response& response, const Framing& framing) = 0;
    /// The client is gone; the connection is to be deleted, but not within the call.
    virtual void closed(HttpConnection& connection) = 0;
    virtual front::FairAdmission& admission() = 0;
    /// For the bodies that are being read, or wait for admission.
    virtual front::BufferBudget& bodyBudget() = 0;
    /// The account of the last request with this RequestFramer::credential(); 0: none is known.
    virtual std::uint64_t accountOf(std::size_t credential) const = 0;
    /// The answer to a request that has waited too long for its admission.
    virtual Response overloaded() const = 0;
};

class HttpConnection final : public front::Admittee, private StreamWriter, private net::ClientSocket::Listener
{
public:
    using Now = std::chrono::steady_clock::time_point;

    /// `clock` is the node's, and outlives this: requests are stamped by it, deadlines are not.
    HttpConnection(std::uint64_t id, std::unique_ptr<net::ClientSocket> socket, net::ClientOrigin origin,
                   const HttpLimits& limits, ConnectionOwner& owner, const Clock& clock, Now now);

    std::uint64_t id() const { return id_; }
    /// When the last bytes were read, on the node's boot-time clock: those that completed the request that
    /// requested() hands over.
    Instant arrived() const { return arrived_; }
    /// Whether the request passed to requested() asks for an upgrade to a WebSocket.
    bool asksForWebSocket() const { return framer_.asksForWebSocket(); }
    /// A hash of the Authorization header of the request passed to requested(); 0: it has none.
    std::size_t credential() const { return framer_.credential(); }
    /// Reads what is there. Call this once, before any function that reads or writes. `isStopping`: the node
    /// stops, so the first request is the last one.
    void start(bool isStopping);
    /// Ignored when the request is unknown or answered already.
    void answer(std::uint64_t number, Response response);
    /// The request `number` waits for an event, and meanwhile does not count as load on the node.
    void idles(std::uint64_t number);
    /// `endWait` answers the request `number` early, when the node stops.
    void onStop(std::uint64_t number, std::function<void()> endWait);
    /// The waiting request may now be admitted.
    void enter() override;
    /// Ends what has lasted too long.
    void expire(Now now);
    /// The node stops: the next request is the last one.
    void beginStop();
    /// Calls what onStop() has named.
    void endWaits();
    /// Reads no further request.
    void endRequests();
    /// Answers the requests that only read or wait.
    void refuseDispensable(const Response& refusal);
    /// Answers all requests that are left.
    void refuseAll(const Response& refusal);
    /// Whether a request was read, at least in part, whose answer the client does not have yet.
    bool owesAnswer() const;
    /// Closes now, whatever is pending.
    void abort() override;
    /// The same for the end of the node: a stream whose client has everything ends as if by itself.
    void shutDown();
    /// Closes with a TCP reset, as the kernel does for a killed process.
    void reset();
    /// Gives up the socket. Its new owner reads `head`, that of the one unanswered request, as if it had just
    /// arrived. False: the client has left, waits for other answers too, or its socket cannot be passed on.
    bool passOn(std::string head, const net::Acceptor::Destination& destination);
    /// A request was malformed, too large or too slow: it is the last one.
    bool refused() const { return refused_; }
    /// The account of the last request that was carried out.
    std::uint64_t account() const { return owner_.accountOf(lastCredential_); }
    /// The bytes of complete answers that the client has not read.
    std::size_t heldBytes() const { return heldBytes_ + unsent(); }
    /// Whether the client uses TLS.
    bool secure() const { return origin_.secure; }
    /// Whether the client's certificate proves that it is another node.
    bool isNode() const { return origin_.isNode; }
    net::Arrival arrival() const { return origin_.arrival; }
    bool isAtMqttPort() const { return origin_.isAtMqttPort; }
    const Constant<std::string>& certifiedName() const { return origin_.certifiedName; }
    const QHostAddress& address() const { return origin_.address; }
    std::string_view protocol() const { return stream_ ? stream_->protocol() : "http"; }
    bool streams() const { return state_ == State::Streaming; }

private:
    /// A request whose answer is not yet written.
    struct Exchange
    {
        Framing framing;
        std::optional<std::string> answer;      ///< complete bytes, waiting for the answers before it
        std::string body;                       ///< the body of a long answer, written after `answer`
        std::shared_ptr<ResponseStream> stream; ///< set if a stream follows `answer`
        std::size_t cost = 0;                   ///< see FairAdmission; 0 once it is answered
        Now since{};                            ///< when it was admitted
        front::FairAdmission::Party party{};
        bool isDispensable = false; ///< it only reads, or waits for an event
        std::function<void()> endWait{};
        std::optional<front::BufferBudget::Share> bodyShare{}; ///< bounds the large requests that idle
    };
    enum class State : std::uint8_t
    {
        Open,
        Finishing, ///< no more requests; closes after the last answer
        Streaming, ///< stream_ writes until it ends or the client leaves
        Lingering, ///< everything is written and our side is shut down; reads and drops until the client
                   ///< closes
        Closed,
    };

    bool takesBytes() const override;
    void bytesArrived(std::string_view bytes) override;
    void readable() override;
    void written() override;
    bool readSome();
    void received(std::string_view bytes);
    bool takesRequests() const;
    void process();
    bool full() const;
    bool beginTurn();
    std::uint64_t takeRequest();
    void carryOut();
    void endRequest();
    void dropExchanges();
    void noteHeadProgress();
    std::uint64_t open(Framing framing);
    void refuse(const Refusal& refusal);
    void refuseIf(const Response& refusal, bool (*applies)(const Exchange&));
    void writeReady();
    bool writeFirst();
    void writeOn();
    void writeOnLater();
    void beginStream(std::shared_ptr<ResponseStream> stream);
    void write(std::string_view bytes) override;
    std::size_t unsent() const override;
    void rest(std::size_t refused) override;
    void hold(bool held) override;
    void finish() override;
    void continueIfExpected();
    void finishIfDone();
    void linger();
    void hear();
    void dropInput();
    void resumeLater();
    void disconnected() override;
    Framing framingOfRequest() const;

    const std::uint64_t id_;
    const std::unique_ptr<net::ClientSocket> socket_;
    const net::ClientOrigin origin_;
    const HttpLimits& limits_;
    ConnectionOwner& owner_;
    const Clock& clock_;
    std::size_t lastCredential_ = 0;
    front::FairAdmission::Party party_; ///< the party whose request is being admitted
    Instant arrived_;
    InputBuffer input_;
    RequestFramer framer_;
    front::BufferBudget::Share bodyShare_;
    std::deque<Exchange> exchanges_;
    std::string body_;                       ///< of a long answer that is being written
    std::size_t written_ = 0;                ///< of body_
    std::shared_ptr<ResponseStream> stream_; ///< begun, perhaps ended
    std::uint64_t firstNumber_ = 1;          ///< of exchanges_.front()
    State state_ = State::Open;
    std::size_t heldBytes_ = 0; ///< of answers that wait for the ones before them, or to be written
    bool paused_ = false;       ///< full() stopped the reading
    bool refused_ = false;      ///< the client may still be sending what nobody will read
    bool isStopping_ = false;
    bool resting_ = false;
    bool held_ = false;
    bool resumePosted_ = false;
    bool writePosted_ = false;
    bool continueSent_ = false;
    bool upgrading_ = false; ///< further bytes may be of another protocol, and are not read before the answer
    bool inBody_ = false;
    Now lastActivity_;
    std::optional<Now> awaitsTurn_;   ///< since when a request awaits admission; reading is paused
    std::optional<Now> requestSince_; ///< when the head, later the body, of the current request began
};

} // namespace dsmsg::http
