// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/PeerLinks.h"

#include <algorithm>

#include <QLoggingCategory>
#include <QNetworkRequest>
#include <QScopedValueRollback>

#include "core/net/Arrival.h"
#include "core/net/LinkSocket.h"
#include "core/net/Reset.h"
#include "core/net/SocketNotes.h"

Q_DECLARE_LOGGING_CATEGORY(lcPeers)

namespace dsmsg::net {

namespace {

constexpr Milliseconds refusalTime{1'000}; ///< to read why

bool comesFromThisMachine(const QWebSocket& link)
{
    const auto* tcp = link.findChild<QTcpSocket*>();
    return tcp != nullptr && arrivalOf(*tcp) == Arrival::Loopback &&
           std::ranges::none_of(link.request().rawHeaderList(), [](const QByteArray& name) {
               return isForwardingHeader(name.toLower().toStdString());
           });
}

} // namespace

IncomingLink::IncomingLink(PeerHub& hub, std::unique_ptr<QWebSocket> socket)
    : hub_(hub)
    , socket_(std::move(socket))
    , nonce_(hub.newNonce())
{
    socket_->setParent(nullptr);
    socket_->setMaxAllowedIncomingFrameSize(frameBytesMax);
    socket_->setMaxAllowedIncomingMessageSize(frameBytesMax);
    connect(socket_.get(), &QWebSocket::binaryMessageReceived, this, &IncomingLink::frameArrived);
    // Queued: a write that fails closes the socket at once, while the hub may be walking over its links.
    const auto closed = [this] { hub_.incomingClosed(this); };
    connect(socket_.get(), &QWebSocket::disconnected, this, closed, Qt::QueuedConnection);
    connect(socket_.get(), failureSignal, this, closed, Qt::QueuedConnection);
    connect(&silenceTimer_, &QTimer::timeout, this, &IncomingLink::checkSilence);
    silenceTimer_.start(hub_.timings_.silenceMax);
    send(Challenge{nonce_});
}

IncomingLink::~IncomingLink()
{
    socket_->disconnect(this);
    socket_->abort();
    socket_.release()->deleteLater();
}

void IncomingLink::resetWhenClosed() const
{
    net::resetWhenClosed(*socket_);
}

void IncomingLink::send(const Frame& frame)
{
    if (unsent(*socket_) < backlogBytesMax && !(peer_ && hub_.cuts(Way::Out, name())))
        transmit(*socket_, End::Server, ScatteredBytes(frame), isReading_);
}

void IncomingLink::checkSilence()
{
    if (refused_)
        hub_.incomingClosed(this);
    else if (!std::exchange(heard_, false))
        refuse(peer_ ? "nothing was heard from it for too long" : "no hello came in time");
}

void IncomingLink::frameArrived(const QByteArray& data)
{
    const QScopedValueRollback reading(isReading_, true);
    const Instant now = hub_.clock_.now();
    if (peer_ && hub_.cuts(Way::In, name()))
        return partial_.clear(); // the remaining parts cannot complete the frame
    if (refused_)
        return;
    heard_ = true;
    auto frame = decode({data.constData(), static_cast<std::size_t>(data.size())});
    if (!frame)
        return refuse(frame.error().text);
    if (const auto* hello = std::get_if<Hello>(&*frame))
        return onHello(*hello);
    if (!peer_)
        return refuse("the first frame must be a hello");
    hub_.signOfLife(peer_->url);
    if (const auto* part = std::get_if<Part>(&*frame))
        onPart(*part, now);
    else
        take(std::move(*frame), now);
}

void IncomingLink::onPart(const Part& part, Instant now)
{
    if (part.offset == 0)
        partial_.clear();
    if (part.offset != partial_.size())
        return; // an injected fault dropped an earlier part; Raft resends the whole frame
    if (partial_.size() + part.bytes.size() > frameBytesMax)
        return refuse("it sent a frame above the maximum message size");
    // Doubling would copy a large frame again just when it is decoded. Untouched capacity costs no memory.
    if (partial_.size() + part.bytes.size() > std::size_t{4} << 20)
        partial_.reserve(frameBytesMax);
    partial_ += part.bytes;
    if (!part.last)
        return;
    auto frame = decode(std::exchange(partial_, {}));
    if (!frame || !BulkQueue::isBulk(*frame))
        return refuse("it sent a malformed frame in parts");
    take(std::move(*frame), now);
}

void IncomingLink::take(Frame frame, Instant now)
{
    if (const auto* ping = std::get_if<Ping>(&frame))
        send(Pong{ping->number});
    else if (std::holds_alternative<raft::Message>(frame) || std::holds_alternative<TimeProbe>(frame) ||
             std::holds_alternative<OpaqueFrame>(frame))
        hub_.arrived(peer_->server, name(), std::move(frame), now);
    else if (const auto* mark = std::get_if<StateMark>(&frame); mark != nullptr && hub_.callbacks_.marked)
        hub_.callbacks_.marked(peer_->server, *mark);
    else if (const auto* goodbye = std::get_if<Goodbye>(&frame);
             goodbye != nullptr && hub_.troubles_.met(peer_->url + goodbye->reason, now))
        qCWarning(lcPeers, "Node %s (%s) refuses this node: %s.", peer_->nodeId.c_str(), peer_->url.c_str(),
                  goodbye->reason.c_str());
}

void IncomingLink::onHello(const Hello& hello)
{
    if (hub_.cuts(Way::In, {hello.url, hello.nodeId}))
        return;
    const std::string* secret = hub_.secretOf(hello, nonce_);
    if (!peer_ && secret == nullptr)
        return refuse(std::string(otherSecret));
    // Before objection(), which tells the id of the cluster.
    if (!peer_ && isStranger(hello))
        return refuse(
            "a node of another machine needs the cluster secret or a certificate. Give all nodes the "
            "same --cluster-secret-file, or certificates of one --tls-ca, or --allow-anonymous");
    if (const std::string why = hub_.objection(hello, {}); !why.empty()) {
        if (why.starts_with(otherCluster)) {
            hub_.foreignCaller_ = hello.url;
            hub_.foreignCallAt_ = hub_.clock_.now();
        }
        return refuse(why);
    }
    if (const std::string why = peer_ ? "" : unproved(hello); !why.empty())
        return refuse(why);
    const bool first = !peer_;
    peer_ = hello;
    hub_.signOfLife(hello.url);
    if (!first || secret == nullptr)
        return;
    Hello own = hub_.self_.hello;
    own.proof = PeerHub::proofFor(*secret, hello.nonce, own.url);
    send(own);
    hub_.incomingHello(hello);
}

/// Whether the peer is of another machine, and has proved nothing.
bool IncomingLink::isStranger(const Hello& hello) const
{
    const Self& self = hub_.self_;
    if (!self.secret.empty() || self.allowsAnonymous || comesFromThisMachine(*socket_))
        return false;
    return !hub_.encrypts() || !self.tls->objection(socket_->findChild<QSslSocket*>(), hello.url).empty();
}

/// Why the peer is refused for failing to authenticate by TLS. Empty if it authenticated, or need not.
std::string IncomingLink::unproved(const Hello& hello) const
{
    if (!hub_.encrypts())
        return {};
    const std::string why = hub_.self_.tls->objection(socket_->findChild<QSslSocket*>(), hello.url);
    if (why.empty() || hub_.self_.tls->required())
        return why;
    if (hub_.troubles_.met(hello.url + why, hub_.clock_.now()))
        qCWarning(lcPeers, "Node %s (%s) would be refused with --tls required: %s.", hello.nodeId.c_str(),
                  hello.url.c_str(), why.c_str());
    return {};
}

void IncomingLink::announce()
{
    if (peer_)
        send(hub_.self_.hello);
}

void IncomingLink::refuse(const std::string& why)
{
    refused_ = true;
    send(Goodbye{why});
    socket_->close();
    silenceTimer_.start(refusalTime);
}

} // namespace dsmsg::net
