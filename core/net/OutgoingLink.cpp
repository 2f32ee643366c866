// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/PeerLinks.h"

#include <algorithm>
#include <array>

#include <QLoggingCategory>
#include <QNetworkProxy>
#include <QScopedValueRollback>
#include <QUrl>

#include "core/base/PartialChain.h"
#include "core/net/LinkSocket.h"
#include "core/net/Reset.h"
#include "core/net/Urls.h"

Q_DECLARE_LOGGING_CATEGORY(lcPeers)

namespace dsmsg::net {

namespace {

constexpr std::uint64_t unansweredPingsMax = 5;
/// Replaces unansweredPingsMax while dialling a host that has another address to try.
constexpr std::uint64_t unansweredPingsAtOneOfMany = 2;
constexpr Milliseconds lookupTimeMax{2'000};
/// Older ones are not waited for: what is that late says nothing about the time.
constexpr std::size_t openProbesMax = 8;
/// A link that stays up for less than this is flapping, and is logged as one long outage.
constexpr Duration steadyAfter = std::chrono::seconds(10);

} // namespace

OutgoingLink::OutgoingLink(PeerHub& hub, std::string url)
    : hub_(hub)
    , url_(std::move(url))
    , addresses_(QUrl(QString::fromStdString(url_)).host(QUrl::FullyEncoded).toStdString(), hub.lookup_)
    , backoff_(hub.timings_.backoffMin)
{
    problem_ = "not connected yet";
    retryTimer_.setSingleShot(true);
    connect(&retryTimer_, &QTimer::timeout, this, &OutgoingLink::dial);
    connect(&pingTimer_, &QTimer::timeout, this, &OutgoingLink::heartbeat);
    pingTimer_.start(hub_.timings_.ping);
    probeTimer_.setSingleShot(true);
    connect(&probeTimer_, &QTimer::timeout, this, [this] {
        awaitNextProbe();
        if (state_ == State::Up)
            probe();
    });
    awaitNextProbe();
    retryTimer_.start(0);
}

OutgoingLink::~OutgoingLink()
{
    discardSocket();
}

void OutgoingLink::dial()
{
    discardSocket();
    state_ = State::Connecting;
    // A host that drops packets never refuses the connection, so heartbeat() times the dial out.
    pingsSent_ = 0;
    pingsAnswered_ = 0;
    encrypted_ = hub_.encrypts() && !std::exchange(triesClear_, false);
    showsOld_ = std::exchange(triesOld_, false);
    if (std::exchange(triesNext_, false))
        return connectTo(addresses_.current());
    addresses_.refresh(lookupTimeMax, [this] {
        if (state_ != State::Connecting || socket_)
            return;
        if (addresses_.current().empty())
            fail("Host not found");
        else
            connectTo(addresses_.current());
    });
}

void OutgoingLink::connectTo(const std::string& address)
{
    socket_ = std::make_unique<QWebSocket>();
    socket_->setMaxAllowedIncomingFrameSize(frameBytesMax);
    socket_->setMaxAllowedIncomingMessageSize(frameBytesMax);
    connect(socket_.get(), &QWebSocket::connected, this, &OutgoingLink::connected);
    connect(socket_.get(), &QWebSocket::binaryMessageReceived, this, &OutgoingLink::frameArrived);
    connect(socket_.get(), &QWebSocket::bytesWritten, this, &OutgoingLink::writeBulk);
    connect(socket_.get(), &QWebSocket::sslErrors, this,
            [this](const QList<QSslError>& errors) { acceptPartialChain(*socket_, errors); });
    // Of a dial that fails Qt tells this first and the error only then.
    connect(socket_.get(), &QWebSocket::disconnected, this, [this] {
        // With TLS, the socket still has the error of openAt()'s first dial here; the real error follows.
        if (state_ == State::Connecting &&
            socket_->error() == QAbstractSocket::UnsupportedSocketOperationError)
            return;
        fail(state_ == State::Connecting ? socket_->errorString().toStdString()
                                         : "the connection was closed");
    });
    QUrl target(QString::fromStdString(url_));
    target.setScheme(encrypted_ ? QStringLiteral("wss") : QStringLiteral("ws"));
    if (encrypted_)
        socket_->setSslConfiguration(hub_.self_.tls->forClient());
    target.setPath(QStringLiteral("/peer"));
    openAt(*socket_, target, QHostAddress(QString::fromStdString(address)));
    connect(socket_.get(), failureSignal, this, [this] { fail(socket_->errorString().toStdString()); });
}

void OutgoingLink::connected()
{
    setLowDelay(*socket_);
    if (const auto* secure = socket_->findChild<QSslSocket*>())
        connect(secure, &QSslSocket::encryptedBytesWritten, this, &OutgoingLink::writeBulk);
    state_ = State::Greeting;
}

void OutgoingLink::frameArrived(const QByteArray& data)
{
    const QScopedValueRollback reading(isReading_, true);
    const Instant now = hub_.clock_.now();
    if (hub_.cuts(Way::In, name()))
        return;
    auto frame = decode({data.constData(), static_cast<std::size_t>(data.size())});
    if (!frame)
        return fail(frame.error().text);
    if (const auto* challenge = std::get_if<Challenge>(&*frame))
        onChallenge(*challenge);
    else if (const auto* hello = std::get_if<Hello>(&*frame))
        onHello(*hello);
    else if (const auto* pong = std::get_if<Pong>(&*frame))
        onPong(*pong);
    else if (std::holds_alternative<TimeReply>(*frame) && state_ == State::Up)
        hub_.arrived(peer_->server, name(), std::move(*frame), now);
    else if (const auto* goodbye = std::get_if<Goodbye>(&*frame))
        onGoodbye(*goodbye);
    else
        fail("it sent a frame that only the node that opens a link may send");
}

void OutgoingLink::onChallenge(const Challenge& challenge)
{
    Hello hello = hub_.self_.hello;
    nonce_ = hub_.newNonce();
    hello.nonce = nonce_;
    hello.proof =
        PeerHub::proofFor(showsOld_ ? hub_.self_.oldSecret : hub_.self_.secret, challenge.nonce, hello.url);
    write(hello);
}

void OutgoingLink::onHello(const Hello& hello)
{
    const bool first = state_ != State::Up;
    if (first && hub_.secretOf(hello, nonce_) == nullptr)
        return fail("its cluster secret differs. Give both nodes the same --cluster-secret-file");
    answeredLevel = hello.level();
    if (const std::string why = hub_.objection(hello, url_); !why.empty()) {
        if (hub_.objection(hello, {}) == why)
            hub_.refuseLinksFrom(hello, why);
        write(Goodbye{why});
        return fail(why);
    }
    const bool news = first || !peer_ || peer_->cluster != hello.cluster;
    peer_ = hello;
    state_ = State::Up;
    backoff_ = hub_.timings_.backoffMin;
    problem_.clear();
    hub_.signOfLife(url_);
    if (first)
        upSince_ = hub_.clock_.now();
    if (std::exchange(outageSaid_, false))
        qCInfo(lcPeers, "Link to %s (%s) is up%s.", hello.nodeId.c_str(), url_.c_str(),
               encrypted_ ? ", encrypted" : "");
    hub_.warnOfDifferences(hello);
    if (news && hub_.callbacks_.identified)
        hub_.callbacks_.identified({hello.url, hello.nodeId, hello.server, hello.cluster, hello.level(),
                                    hello.syncs(), hello.quorum});
    if (first && state_ == State::Up)
        probe();
}

void OutgoingLink::onGoodbye(const Goodbye& goodbye)
{
    triesOld_ = state_ == State::Greeting && !showsOld_ && !hub_.self_.oldSecret.empty() &&
                goodbye.reason == otherSecret;
    fail("it refuses this node: " + goodbye.reason);
}

void OutgoingLink::probe()
{
    probes_.emplace_back(++probesSent_, hub_.clock_.now());
    if (probes_.size() > openProbesMax)
        probes_.pop_front();
    hub_.give(peer_->server, name(), TimeProbe{probesSent_});
    if (hub_.callbacks_.timeAsked)
        hub_.callbacks_.timeAsked(peer_->server);
}

std::optional<Instant> OutgoingLink::probedAt(std::uint64_t number)
{
    const auto found = std::ranges::find(probes_, number, &std::pair<std::uint64_t, Instant>::first);
    if (found == probes_.end())
        return std::nullopt;
    const Instant at = found->second;
    probes_.erase(found);
    return at;
}

void OutgoingLink::awaitNextProbe()
{
    const auto interval = hub_.timings_.probe.count();
    probeTimer_.start(Milliseconds(hub_.random_.between(interval * 7 / 8, interval * 9 / 8 + 1)));
}

void OutgoingLink::onPong(const Pong& pong)
{
    if (pong.number <= pingsAnswered_ || pong.number > pingsSent_)
        return;
    pingsAnswered_ = pong.number;
    if (pong.number == pingsSent_)
        roundTrip_ = hub_.clock_.now() - pingedAt_;
    hub_.signOfLife(url_);
}

void OutgoingLink::heartbeat()
{
    if (state_ == State::Waiting)
        return;
    const bool oneOfMany = state_ == State::Connecting && addresses_.hasNext();
    if (pingsSent_ - pingsAnswered_ >= (oneOfMany ? unansweredPingsAtOneOfMany : unansweredPingsMax))
        return fail("it does not answer");
    ++pingsSent_;
    pingedAt_ = hub_.clock_.now();
    if (state_ == State::Up)
        write(Ping{pingsSent_});
}

void OutgoingLink::send(const Frame& frame)
{
    if (BulkQueue::isBulk(frame)) {
        bulk_.add(frame);
        writeBulk();
    } else if (unsent(*socket_) < backlogBytesMax) {
        write(frame);
    }
}

/// Writes only while less than one part is unsent, so that a heartbeat or a vote waits for about one part.
/// Returns to the event loop after a few frames.
void OutgoingLink::writeBulk()
{
    constexpr int framesPerTurn = 4;
    if (hub_.cuts(Way::Out, name()))
        return bulk_.clear(); // the whole queue: a frame with missing parts is useless
    const auto ready = [this] {
        return state_ == State::Up && !bulk_.empty() &&
               unsent(*socket_) < static_cast<qint64>(BulkQueue::partBytes);
    };
    for (int frames = 0; frames < framesPerTurn && ready(); ++frames) {
        const ScatteredBytes frame = bulk_.next();
        if (frame.empty())
            complainOfSize();
        else
            transmit(*socket_, End::Client, frame, isReading_);
    }
    if (ready() && !std::exchange(bulkPosted_, true))
        QMetaObject::invokeMethod(
            this,
            [this] {
                bulkPosted_ = false;
                writeBulk();
            },
            Qt::QueuedConnection);
}

/// Warns of a message that is too large to send. Rate-limited, because Raft keeps resending it.
void OutgoingLink::complainOfSize()
{
    if (!hub_.troubles_.met(url_ + " does not accept that size", hub_.clock_.now()))
        return;
    qCWarning(
        lcPeers,
        "%s lacks a message of more than %zu MiB, which an earlier version accepted and which is too large to be sent to a peer. Remove that "
        "message (dsmsg retention); then the node gets what follows it.",
        peer_->nodeId.c_str(), payloadBytesMax >> 20);
}

void OutgoingLink::write(const Frame& frame)
{
    if (!hub_.cuts(Way::Out, name()))
        transmit(*socket_, End::Client, ScatteredBytes(frame), isReading_);
}

void OutgoingLink::startOver()
{
    if (state_ == State::Greeting)
        fail("the greeting was lost");
    hurry();
}

void OutgoingLink::hurry()
{
    if (state_ == State::Connecting && pingsSent_ > 0)
        return dial(); // the pending dial may go to the peer's old address
    if (state_ == State::Waiting && retryTimer_.remainingTime() > 1)
        retryTimer_.start(1);
}

/// Whether plaintext might work: the host was reached, but the TLS handshake failed. The peer may not have
/// its certificate yet.
bool OutgoingLink::mayTryClear() const
{
    constexpr std::array reached{QAbstractSocket::SslHandshakeFailedError, QAbstractSocket::SslInternalError,
                                 QAbstractSocket::RemoteHostClosedError};
    return state_ == State::Connecting && encrypted_ && !hub_.self_.tls->required() && socket_ &&
           std::ranges::count(reached, socket_->error()) > 0;
}

void OutgoingLink::fail(const std::string& why)
{
    if (state_ == State::Waiting)
        return;
    const bool wasUp = state_ == State::Up;
    const bool clearMightWork = mayTryClear();
    triesClear_ = clearMightWork && (hub_.self_.fallsBackToClear || isLoopbackUrl(url_));
    if (triesClear_ && hub_.troubles_.met(url_ + " without TLS", hub_.clock_.now()))
        qCWarning(lcPeers, "The link to %s is not encrypted: %s.", url_.c_str(), why.c_str());
    if (triesOld_)
        triesClear_ = !encrypted_;
    triesNext_ = triesClear_ || triesOld_ || (state_ == State::Connecting && addresses_.moveOn());
    state_ = State::Waiting;
    bulk_.clear();
    // Whatever this socket still has to say came too late; it is aborted when the next one is dialled.
    if (socket_)
        socket_->disconnect(this);
    if (triesNext_)
        return retryTimer_.start(0);
    problem_ = why;
    if (!encrypted_ && why.starts_with("QWebSocketPrivate::processHandshake"))
        problem_ += " If it requires TLS, start this node with --tls-cert, --tls-key and --tls-ca";
    if (clearMightWork)
        problem_ += ". If it has no certificate yet, start this node with --tls optional";
    const Instant now = hub_.clock_.now();
    if (wasUp && now - upSince_ >= steadyAfter)
        problems_ = {}; // a new outage
    if (wasUp)
        downSince_ = now;
    // A lasting outage is logged even if its reason is not new, or the log would end with "is up".
    const bool stays = !outageSaid_ && now - downSince_ >= steadyAfter;
    if (problems_.met(problem_, now) || stays) {
        qCWarning(lcPeers, "No link to %s: %s.", url_.c_str(), problem_.c_str());
        outageSaid_ = true;
    }
    // Jitter, so that nodes that lost each other at once do not dial in step.
    const auto jitter = hub_.random_.below(static_cast<std::uint64_t>(backoff_.count()) + 1);
    retryTimer_.start(backoff_ / 2 + Milliseconds(jitter / 2));
    backoff_ = std::min(backoff_ * 2, hub_.timings_.backoffMax);
    if (!wasUp)
        return;
    // Queued: a write that fails inside send() must not call back into its caller.
    QMetaObject::invokeMethod(
        this,
        [this, server = peer_->server] {
            if (hub_.callbacks_.disconnected)
                hub_.callbacks_.disconnected(server);
        },
        Qt::QueuedConnection);
}

void OutgoingLink::resetWhenClosed() const
{
    if (socket_)
        net::resetWhenClosed(*socket_);
}

void OutgoingLink::discardSocket()
{
    if (!socket_)
        return;
    socket_->disconnect(this);
    socket_->abort();
    // It may be the sender of the signal that brought us here.
    socket_.release()->deleteLater();
}

} // namespace dsmsg::net
