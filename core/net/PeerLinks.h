// SPDX-License-Identifier: GPL-3.0-or-later
//
// The two ends of a peer link, an implementation file each. Only they and PeerHub include this.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include <QObject>
#include <QTimer>

#include "core/base/HostAddresses.h"
#include "core/net/BulkQueue.h"
#include "core/net/PeerHub.h"

class QWebSocket;

namespace dsmsg::net {

/// The refusal of a hello that is signed with another secret. Never reword it: dialling nodes compare it.
inline constexpr std::string_view otherSecret =
    "the cluster secret differs. Give both nodes the same --cluster-secret-file";

/// The refusal of a node of another cluster. All versions use this text.
inline constexpr std::string_view otherCluster = "it belongs to another cluster";

/// The link that this node dials and sends on. Goes on dialling, with back-off, until it is destroyed.
class OutgoingLink : public QObject
{
    Q_OBJECT
public:
    OutgoingLink(PeerHub& hub, std::string url);
    ~OutgoingLink() override;

    const std::string& url() const { return url_; }
    bool up() const { return state_ == State::Up; }
    const std::optional<Hello>& peer() const { return peer_; } ///< as last heard; kept while the link is down
    PeerName name() const { return {url_, peer_ ? peer_->nodeId : std::string{}}; }
    const std::string& problem() const { return problem_; }
    Duration roundTrip() const { return roundTrip_; }

    void send(const Frame& frame);
    /// Whether the bulk queue is full, so that further bulk frames are dropped.
    bool full() const { return bulk_.full(); }
    /// The peer has just reached us, so it is worth dialling at once.
    void hurry();
    /// Asks for the peer's time. The link is up.
    void probe();
    /// When the probe left; none: it is not open, or not any more. Each is told once.
    std::optional<Instant> probedAt(std::uint64_t number);
    /// Dials at once, and anew where a fault swallowed the greeting.
    void startOver();
    void resetWhenClosed() const;

    std::optional<UnixTime> lastSign; ///< of the peer behind this URL, whichever link it came by
    std::optional<Instant> lastSignAt;
    std::uint8_t answeredLevel = UINT8_MAX; ///< of the last hello, also of a refused one

private:
    enum class State
    {
        Waiting,
        Connecting,
        Greeting,
        Up
    };

    void dial();
    void connectTo(const std::string& address);
    void connected();
    void frameArrived(const QByteArray& data);
    void onChallenge(const Challenge& challenge);
    void onHello(const Hello& hello);
    void onPong(const Pong& pong);
    void onGoodbye(const Goodbye& goodbye);
    void heartbeat();
    void awaitNextProbe();
    void write(const Frame& frame); ///< unless a fault cuts the link
    void writeBulk();
    void complainOfSize();
    void fail(const std::string& why);
    void discardSocket();
    bool mayTryClear() const;

    PeerHub& hub_;
    const std::string url_;
    State state_ = State::Waiting;
    HostAddresses addresses_;
    bool triesNext_ = false;  ///< the next dial reuses the addresses of the last lookup
    bool encrypted_ = false;  ///< the current dial or link uses TLS
    bool triesClear_ = false; ///< the next dial goes to the same address, without TLS
    bool showsOld_ = false;   ///< the current dial or link proves the old secret
    bool triesOld_ = false;   ///< the next dial repeats the last one with the old secret
    std::unique_ptr<QWebSocket> socket_;
    bool isReading_ = false; ///< inside frameArrived()
    BulkQueue bulk_;
    bool bulkPosted_ = false; ///< a call of writeBulk() is queued
    QTimer retryTimer_;
    QTimer pingTimer_;
    QTimer probeTimer_;
    Milliseconds backoff_;
    std::optional<Hello> peer_;
    std::string problem_;
    LogThrottle problems_;    ///< for warnings that could repeat with every attempt
    bool outageSaid_ = false; ///< an outage was logged, and its end was not
    Instant upSince_;
    Instant downSince_;
    std::string nonce_;
    std::uint64_t pingsSent_ = 0;
    std::uint64_t pingsAnswered_ = 0;
    Instant pingedAt_;
    Duration roundTrip_{};
    std::uint64_t probesSent_ = 0;
    std::deque<std::pair<std::uint64_t, Instant>> probes_; ///< open, oldest first
};

/// An accepted link: messages come in, pongs, times and refusals go out.
class IncomingLink : public QObject
{
    Q_OBJECT
public:
    IncomingLink(PeerHub& hub, std::unique_ptr<QWebSocket> socket);
    ~IncomingLink() override;

    void resetWhenClosed() const;
    void announce(); ///< sends our hello again: the cluster id changed
    ServerId peerServer() const { return peer_ ? peer_->server : ServerId{}; }

    PeerName name() const { return {peer_->url, peer_->nodeId}; } ///< after the hello
    void send(const Frame& frame);
    void refuse(const std::string& why);

private:
    void frameArrived(const QByteArray& data);
    void take(Frame frame, Instant now);
    void onPart(const Part& part, Instant now);
    void onHello(const Hello& hello);
    std::string unproved(const Hello& hello) const;
    bool isStranger(const Hello& hello) const;
    void checkSilence();

    PeerHub& hub_;
    std::unique_ptr<QWebSocket> socket_;
    bool isReading_ = false; ///< inside frameArrived()
    QTimer silenceTimer_;
    bool heard_ = false; ///< since the timer fired last
    bool refused_ = false;
    std::string nonce_;
    std::optional<Hello> peer_;
    std::string partial_; ///< the parts received so far of an incomplete frame
};

} // namespace dsmsg::net
