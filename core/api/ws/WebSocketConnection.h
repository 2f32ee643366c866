// SPDX-License-Identifier: GPL-3.0-or-later
//
// One client of /ws: its window of unanswered messages, its subscriptions, and what is gathered for it in
// this turn. It is the stream of an HTTP connection that was upgraded, and ends with it. Everything a client
// could make grow is bounded by HttpLimits; a client that does not read what it asked for is cut off.
#pragma once

#include <QObject>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/api/Names.h"
#include "core/api/ws/ClientFrame.h"
#include "core/api/ws/ServerFrames.h"
#include "core/api/ws/Subscription.h"
#include "core/front/SubmissionQueue.h"
#include "core/http/ResponseStream.h"
#include "core/http/ws/WireReader.h"

namespace dsmsg::api {

class WebSocketConnection;

/// What a connection asks of its front. Outlives its connections.
class WebSocketOwner
{
public:
    virtual ~WebSocketOwner() = default;
    virtual void opened(WebSocketConnection& connection) = 0;
    /// Submits a message, or refuses it. The result goes to WebSocketConnection::settled(), perhaps at once.
    virtual std::optional<Refusal> publish(WebSocketConnection& connection, std::uint64_t ref,
                                           replica::Draft&& draft, replica::AckLevel ack) = 0;
    /// The client is gone. The connection is deleted in a later turn, by its HTTP connection.
    virtual void closed(WebSocketConnection& connection) = 0;
};

class WebSocketConnection final : public QObject, public http::ResponseStream, private Subscription::Wire
{
    Q_OBJECT

public:
    using Now = std::chrono::steady_clock::time_point;
    struct Parts
    {
        WebSocketOwner& owner;
        const HttpLimits& limits;
        front::Client client;
    };

    /// `hello` is the first frame. All parts outlive this.
    WebSocketConnection(std::uint64_t id, std::unique_ptr<ServerFrames> frames, std::string hello,
                        Parts parts);

    std::string_view protocol() const override { return "websocket"; }
    void begin(http::StreamWriter& writer) override;
    void received(std::string_view bytes) override;
    void drained() override;
    void ended() override;

    std::uint64_t id() const { return id_; }
    const front::Client& client() const { return parts_.client; }
    /// One message has its outcome.
    void settled(const front::Settled& one);
    /// Pings who is quiet, ends who has been quiet for too long.
    void keepAlive(Now now);
    /// Closes the WebSocket because the node is shutting down.
    void goAway();
    std::size_t unanswered() const { return unanswered_; }

private:
    void take(const http::WireReader::Piece& piece);
    void takeMessage(std::string_view message, bool binary);
    std::optional<front::Failure> pace(std::size_t messages);
    void take(PubFrame& frame);
    void take(SubFrame& frame);
    void subscribe(const SubFrame& frame, const front::Outcome<front::Done>& fresh);
    void take(const UnsubFrame& frame);
    void take(const CreditFrame& frame);
    void take(const BadFrame& frame);
    void publish(std::uint64_t ref, replica::Draft&& draft, replica::AckLevel ack);
    void resultAdded();
    void flushResults();
    void transmit(const std::string& frame);
    void transmit(http::WireKind kind, std::string_view payload);
    void close(http::CloseCode code, std::string_view reason) { close(http::closePayload(code, reason)); }
    void close(const std::string& payload);

    bool takesMore(std::size_t gathered) const override;
    std::size_t unsent() const override { return writer_ != nullptr ? writer_->unsent() : 0; }
    void send(const std::string& frame) override;
    void ended(std::uint64_t sub, const front::Failure& why) override;

    const std::uint64_t id_;
    const Parts parts_;
    const std::unique_ptr<ServerFrames> frames_;
    const std::string hello_;
    http::WireReader reader_;
    http::StreamWriter* writer_ = nullptr;                                 ///< between begin() and ended()
    std::map<std::uint64_t, std::unique_ptr<Subscription>> subscriptions_; ///< by the client's number
    std::string results_;                                                  ///< of this turn
    /// A `sub` waits until the node is up to date. Later frames wait for it, or a subscription from now on
    /// could miss the messages that they publish.
    bool isSubscribing_ = false;
    std::optional<std::string> unread_; ///< what came after that `sub`; set while the connection is held
    std::size_t unanswered_ = 0;
    std::size_t unansweredBytes_ = 0; ///< of payload
    std::size_t deliveryBytes_ = 0;   ///< of the last frame with messages, which may exceed the write buffer
    bool flushPosted_ = false;
    mutable bool full_ = false; ///< takesMore() said no since the last bytes were taken
    bool closing_ = false;      ///< the close frame is out: nothing more is read or sent
    Now heard_;
    Now pinged_;
    std::optional<Now> messageSince_; ///< when the message began that is being read
};

} // namespace dsmsg::api
