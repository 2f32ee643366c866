// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/Acceptor.h"

#include <QLoggingCategory>
#include <QNetworkProxy>
#include <QTcpSocket>
#include <QThread>
#include <algorithm>
#include <cerrno>
#include <string_view>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "core/base/EpollDispatcher.h"
#include "core/net/MaybeTls.h"
#include "core/net/ProxyHeader.h"
#include "core/net/SocketNotes.h"

namespace dsmsg::net {

namespace {

Q_LOGGING_CATEGORY(lcAcceptor, "dsmsg.net.acceptor")

constexpr std::size_t reservedDescriptors = 128;
constexpr std::size_t connectionsMin = 64;
constexpr int acceptsPerTurn = 256;
constexpr std::chrono::milliseconds pauseWhenExhausted{200};

/// How many refused clients may still read their refusal; each costs a descriptor of the reserve.
constexpr std::size_t refusedMax = 32;
constexpr std::chrono::milliseconds refusedTimeMax{1000};

/// The 503 answer of API.md, with the usual CORS headers. An EventSource gets a 200 instead, because it
/// reconnects only after that status.
std::string tooMany(const QByteArray& request)
{
    const bool eventSource = request.contains("text/event-stream") && request.contains("no-cache");
    const std::string reason = "too many connections to this node; retry later";
    const std::string body = eventSource ? "retry: 3000\n: " + reason + "\n\n"
                                         : R"({"status":"error","code":"unavailable","reason":")" + reason +
                                               R"(","outcome":"rejected"})";
    return std::string(eventSource ? "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream"
                                   : "HTTP/1.1 503 Service Unavailable\r\nContent-Type: application/json") +
           "\r\nContent-Length: " + std::to_string(body.size()) +
           "\r\nAccess-Control-Allow-Origin: *\r\nAccess-Control-Allow-Methods: GET,POST,OPTIONS\r\n"
           "Access-Control-Allow-Headers: Authorization,*\r\nAccess-Control-Expose-Headers: *\r\n"
           "Access-Control-Max-Age: 86400\r\n"
           "Retry-After: 1\r\nConnection: close\r\n\r\n" +
           body;
}

/// The answer to a plaintext client when the node requires TLS.
std::string httpsOnly(const QByteArray& /*request*/)
{
    const std::string body = R"({"status":"error","code":"tls_required","reason":"this node takes TLS only; )"
                             R"(write https:// instead of http://","outcome":"rejected"})";
    return "HTTP/1.1 400 Bad Request\r\nContent-Type: application/json\r\nContent-Length: " +
           std::to_string(body.size()) + "\r\nConnection: close\r\n\r\n" + body;
}

constexpr char mqttConnect = 0x10; // no HTTP method begins with it
constexpr std::string_view peerLine = "GET /peer";

/// Whether `head` begins with a request for /peer, or may still turn out to.
enum class PeerMatch
{
    No,
    Perhaps,
    Yes
};

PeerMatch matchPeer(std::string_view head)
{
    if (head.size() <= peerLine.size())
        return peerLine.starts_with(head) ? PeerMatch::Perhaps : PeerMatch::No;
    const char next = head[peerLine.size()];
    return head.starts_with(peerLine) && (next == ' ' || next == '?') ? PeerMatch::Yes : PeerMatch::No;
}

bool hasUpgradeHeader(std::string_view head)
{
    constexpr std::string_view name = "\r\nupgrade:";
    const auto same = [](char a, char b) { return (a >= 'A' && a <= 'Z' ? a + ('a' - 'A') : a) == b; };
    return std::search(head.begin(), head.end(), name.begin(), name.end(), same) != head.end();
}

/// The name of the child that a socket has while it counts as pending.
constexpr QLatin1String pendingMark("pending");

Acceptor::Destination clearingPending(Acceptor::Destination destination)
{
    return {destination.receiver, [take = std::move(destination.take)](QTcpSocket* socket) {
                delete socket->findChild<QObject*>(pendingMark, Qt::FindDirectChildrenOnly);
                take(socket);
            }};
}

} // namespace

std::size_t connectionsForOpenFileLimit()
{
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0)
        return connectionsMin;
    const std::size_t files = limit.rlim_cur;
    return files > reservedDescriptors + connectionsMin ? files - reservedDescriptors : connectionsMin;
}

[[gnu::cold]] Acceptor::Acceptor(std::unique_ptr<QTcpServer> server, AcceptorOptions options,
                                 Destination http, Destination peer, Destination mqtt)
    : server_(std::move(server))
    , options_{options.connectionsMax == 0 ? connectionsForOpenFileLimit() : options.connectionsMax,
               options.headerTimeMax, std::move(options.tls), std::move(options.isTrustedProxy),
               std::move(options.turnedAway)}
    , http_(clearingPending(std::move(http)))
    , peer_(clearingPending(std::move(peer)))
    , mqtt_(clearingPending(std::move(mqtt)))
    , port_(server_->serverPort())
    , counters_(std::make_shared<AcceptorCounters>())
{
    DSMSG_ASSERT(server_->isListening(), "the acceptor needs a server that listens");
    // These notifiers accept in place of the servers, whose own accepting is paused: see pause().
    for (QTcpServer* one : servers()) {
        const qintptr listening = one->socketDescriptor();
        readable_.push_back(std::make_unique<QSocketNotifier>(listening, QSocketNotifier::Read));
        connect(readable_.back().get(), &QSocketNotifier::activated, this,
                [this, listening] { acceptNew(listening); });
    }
    if (options_.tls) {
        handshakeThread_.setObjectName(QStringLiteral("dsmsg-tls"));
        handshakeThread_.setEventDispatcher(new EpollDispatcher);
        handshakes_ = Handshakes::in(
            handshakeThread_, options_.headerTimeMax,
            {.done = [this](SecureSocket* socket) { pass(socket, protocolOf(*socket, socket->firstByte())); },
             .tooSlow = [this] { ++counters_->tooSlow; },
             .failed = [this](const SecureSocket& socket,
                              std::string why) { report(socket, {}, std::move(why)); }});
        handshakeThread_.start();
    }
    resume_.setSingleShot(true);
    connect(&resume_, &QTimer::timeout, this, [this] { setAccepting(true); });
    connect(&sweeper_, &QTimer::timeout, this, &Acceptor::dropSlow);
    sweeper_.start(std::clamp<std::chrono::milliseconds>(
        options_.headerTimeMax / 4, std::chrono::milliseconds(10), std::chrono::seconds(1)));
}

Acceptor::~Acceptor()
{
    stop();
}

std::vector<QTcpServer*> Acceptor::servers() const
{
    std::vector<QTcpServer*> all{server_.get()};
    for (QTcpServer* other : server_->findChildren<QTcpServer*>())
        all.push_back(other);
    return all;
}

void Acceptor::setAccepting(bool accepting)
{
    for (const auto& notifier : readable_)
        notifier->setEnabled(accepting);
}

void Acceptor::closePorts()
{
    for (QTcpServer* server : servers()) {
        // Drain the backlog. The bound covers the longest one, and ends the loop if clients keep coming.
        constexpr int waitingMax = 8192;
        for (int taken = 0; taken < waitingMax && server->isListening(); taken += acceptsPerTurn)
            acceptNew(server->socketDescriptor());
    }
    readable_.clear();
    for (QTcpServer* server : servers())
        server->close();
}

void Acceptor::stop()
{
    readable_.clear();
    resume_.stop();
    sweeper_.stop();
    for (QTcpServer* server : servers())
        server->close();
    handshakeThread_.quit();
    handshakeThread_.wait();
    for (const auto& [socket, since] : std::exchange(waiting_, {})) {
        socket->disconnect(this);
        delete socket;
    }
}

void Acceptor::acceptNew(qintptr listening)
{
    for (int i = 0; i < acceptsPerTurn; ++i) {
        const int descriptor =
            ::accept4(static_cast<int>(listening), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
        if (descriptor < 0) {
            if (errno == EAGAIN)
                return;
            if (errno == EINTR || errno == ECONNABORTED)
                continue; // a client that left already says nothing about the next one
            pause(errno);
            return;
        }
        auto* socket = options_.tls ? new QSslSocket : new QTcpSocket;
        if (socket->setSocketDescriptor(descriptor)) {
            admit(socket);
        } else {
            delete socket;
            ::close(descriptor);
        }
    }
}

void Acceptor::admit(QTcpSocket* socket)
{
    ++counters_->accepted;
    socket->setParent(this);
    socket->setProxy(QNetworkProxy::NoProxy);
    if (counters_->open >= options_.connectionsMax) {
        refuse(socket, tooMany);
        return;
    }
    count(*socket);
    if (socket->localPort() != port_)
        socket->setProperty(mqttPortNote, true);
    socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    socket->setReadBufferSize(headBytesMax);
    waiting_.emplace(socket, std::chrono::steady_clock::now());
    connect(socket, &QTcpSocket::readyRead, this, [this, socket] { look(socket); });
    connect(socket, &QTcpSocket::disconnected, this, [this, socket] { forget(socket); });
    if (socket->bytesAvailable() != 0)
        look(socket);
}

/// Says why before it closes. Closing at once would reset the connection and take the answer away again, so a
/// few may linger; in a flood the rest are reset.
void Acceptor::refuse(QTcpSocket* socket, RefusalWriter refusal)
{
    ++counters_->refused;
    if (refused_ >= refusedMax) {
        socket->abort();
        socket->deleteLater();
        return;
    }
    ++refused_;
    connect(socket, &QTcpSocket::readyRead, this, [this, socket, refusal] { sayRefusal(socket, refusal); });
    connect(socket, &QTcpSocket::disconnected, this, [this, socket] {
        --refused_;
        socket->deleteLater();
    });
    QTimer::singleShot(refusedTimeMax, socket, [socket] { socket->abort(); });
    if (socket->bytesAvailable() != 0)
        sayRefusal(socket, refusal);
}

/// Sends the refusal. Called once the request's first bytes are there, which tell the kind of client.
void Acceptor::sayRefusal(QTcpSocket* socket, RefusalWriter refusal)
{
    const QByteArray request = socket->readAll();
    if (request.startsWith(mqttConnect) || isAtMqttPort(*socket))
        report(*socket, {request.constData(), static_cast<std::size_t>(request.size())},
               refusal == tooMany
                   ? "this node has reached --max-connections"
                   : "it does not use TLS; enable TLS on the device, or start the node with --tls "
                     "optional");
    if (request.startsWith(handshakeByte))
        return socket->abort(); // a TLS client cannot read a plaintext answer
    const std::string answer = refusal(request);
    socket->write(answer.data(), static_cast<qint64>(answer.size()));
    socket->flush();
    ::shutdown(static_cast<int>(socket->socketDescriptor()), SHUT_WR);
    disconnect(socket, &QTcpSocket::readyRead, this, nullptr);
    connect(socket, &QTcpSocket::readyRead, socket, [socket] { socket->skip(socket->bytesAvailable()); });
}

void Acceptor::report(const QTcpSocket& socket, std::string_view sent, std::string why) const
{
    if (options_.turnedAway)
        options_.turnedAway({clientAddressOf(socket).toString().toStdString(), std::string(sent),
                             std::move(why), isAtMqttPort(socket) || sent.starts_with(mqttConnect)});
}

void Acceptor::count(QTcpSocket& socket)
{
    ++counters_->open;
    connect(&socket, &QObject::destroyed, [counters = counters_] { --counters->open; });
    ++counters_->pending;
    auto* const mark = new QObject(&socket);
    mark->setObjectName(pendingMark);
    connect(mark, &QObject::destroyed, [counters = counters_] { --counters->pending; });
}

/// Consumes a PROXY header, if there is one. False: more bytes are needed, or the connection was closed.
bool Acceptor::passProxyHeader(QTcpSocket* socket)
{
    using enum ProxyHeader::State;
    // A second header, or one inside TLS, was written by the client.
    if (isEncrypted(*socket) || socket->property(proxiedClientNote).isValid())
        return true;
    const QByteArray head = socket->peek(headBytesMax);
    const ProxyHeader header = readProxyHeader({head.constData(), static_cast<std::size_t>(head.size())});
    if (header.state == Absent)
        return true;
    const bool isTrusted = options_.isTrustedProxy && options_.isTrustedProxy(socket->peerAddress());
    if (header.state == Undecided)
        return !isTrusted;
    if (isTrusted && header.state == Incomplete && head.size() < headBytesMax)
        return false;
    if (isTrusted && header.state == Complete) {
        socket->skip(static_cast<qint64>(header.size)); // after read(), a QSslSocket would miss the handshake
        socket->setProperty(proxiedClientNote, header.client.toString());
        return socket->bytesAvailable() != 0;
    }
    const char* const why =
        isTrusted ? "is malformed or longer than 16 KiB. Let the proxy send version 1 or 2 of the protocol"
                  : "is not trusted. If that is your proxy, name it in --trusted-proxy";
    // A connection that was reset before it was accepted has no address. HAProxy's health checks end so.
    if (!socket->peerAddress().isNull() && troubles_.met(why, SystemClock().now()))
        qCWarning(lcAcceptor, "Closing a connection from %s: its PROXY header %s.",
                  qPrintable(socket->peerAddress().toString()), why);
    // Queued: this may run inside the socket's own readyRead.
    disconnect(socket, &QTcpSocket::readyRead, this, nullptr);
    QMetaObject::invokeMethod(socket, &QTcpSocket::abort, Qt::QueuedConnection);
    return false;
}

void Acceptor::look(QTcpSocket* socket)
{
    if (!passProxyHeader(socket) || awaitsHandshake(socket))
        return;
    if (options_.tls && options_.tls->required() && !isEncrypted(*socket)) {
        // Log the reason for an MQTT device, which cannot read the HTTP refusal.
        if (socket->peek(1).startsWith(mqttConnect) && troubles_.met("MQTT without TLS", SystemClock().now()))
            qCWarning(lcAcceptor,
                      "Closing an MQTT connection from %s: it does not use TLS. Enable TLS on the device, or "
                      "start the node with --tls optional.",
                      qPrintable(socket->peerAddress().toString()));
        socket->disconnect(this);
        waiting_.erase(socket);
        return refuse(socket, httpsOnly);
    }
    const QByteArray head = socket->peek(headBytesMax);
    const std::string_view seen(head.constData(), static_cast<std::size_t>(head.size()));
    const PeerMatch match = isAtMqttPort(*socket) ? PeerMatch::No : matchPeer(seen);
    if (seen.empty() || match == PeerMatch::Perhaps)
        return;
    if (!options_.tls && seen.front() == handshakeByte && !isAtMqttPort(*socket))
        report(*socket, {}, "it begins a TLS handshake, and this node has no --tls-cert");
    bool upgrade = false;
    if (match == PeerMatch::Yes) {
        upgrade = hasUpgradeHeader(seen);
        if (!upgrade && seen.find("\r\n\r\n") == std::string_view::npos && head.size() < headBytesMax)
            return;
    }
    // Queued: this may run inside the socket's own readyRead, which goes on using the socket when we return,
    // and the other thread would use it at the same time.
    QObject::disconnect(socket, &QTcpSocket::readyRead, this, nullptr);
    QMetaObject::invokeMethod(
        this,
        [this, socket, &destination = upgrade ? peer_ : protocolOf(*socket, seen.front())] {
            handOver(socket, destination);
        },
        Qt::QueuedConnection);
}

/// Chooses HTTP or MQTT by the port and the first byte. Also called in the TLS thread.
const Acceptor::Destination& Acceptor::protocolOf(const QTcpSocket& socket, char firstByte) const
{
    if (isAtMqttPort(socket))
        return firstByte == 'G' ? http_ : mqtt_;
    return firstByte == mqttConnect ? mqtt_ : http_;
}

void Acceptor::handOver(QTcpSocket* socket, const Destination& destination)
{
    if (waiting_.erase(socket) == 0)
        return; // it left in the meantime and is being deleted
    socket->disconnect(this);
    // A QSslSocket without encryption still copies all data twice, so a plain socket replaces it.
    if (&destination != &peer_ && qobject_cast<QSslSocket*>(socket) != nullptr && !isEncrypted(*socket)) {
        auto* plain = new QTcpSocket;
        if (goOnAs(socket, plain))
            pass(plain, destination);
        return;
    }
    pass(socket, destination);
}

void Acceptor::pass(QTcpSocket* socket, const Destination& destination)
{
    socket->setReadBufferSize(0);
    socket->setParent(nullptr);
    socket->moveToThread(destination.receiver->thread());
    // A receiver that is destroyed before it takes the socket destroys the call, and with it the socket.
    auto owned = std::make_shared<std::unique_ptr<QTcpSocket>>(socket);
    QMetaObject::invokeMethod(
        destination.receiver, [take = destination.take, owned] { take(owned->release()); },
        Qt::QueuedConnection);
}

void Acceptor::forget(QTcpSocket* socket)
{
    waiting_.erase(socket);
    socket->deleteLater();
}

/// Without descriptors the listening socket stays readable, so that Qt 6.4's server, which takes this for a
/// passing error, retries at once and burns a core (seen with strace). Here it waits a moment.
void Acceptor::pause(int error)
{
    if (troubles_.met("shortage", SystemClock().now()))
        qCWarning(lcAcceptor, "cannot accept connections: %s; they wait. Raise the limit on open files.",
                  qPrintable(qt_error_string(error)));
    setAccepting(false);
    resume_.start(pauseWhenExhausted);
}

void Acceptor::dropSlow()
{
    if (options_.tls)
        options_.tls->refresh();
    const auto now = std::chrono::steady_clock::now();
    std::vector<QTcpSocket*> slow;
    for (const auto& [socket, since] : waiting_)
        if (now - since > options_.headerTimeMax)
            slow.push_back(socket);
    for (QTcpSocket* socket : slow) {
        ++counters_->tooSlow;
        socket->abort();
    }
}

} // namespace dsmsg::net

#include "moc_Acceptor.cpp"
