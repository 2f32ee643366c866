// SPDX-License-Identifier: GPL-3.0-or-later
//
// Accepts connections on the node's one port and hands each to the thread that serves it. An upgraded
// QWebSocket can not change threads, so what a connection is for is found out here, by peeking at the request
// without consuming it: `GET /peer` with an Upgrade header goes to the peer thread. A client
// that begins with an MQTT CONNECT goes to that protocol, and all others to HTTP. At a port for MQTT, only a
// GET goes to HTTP, for its WebSocket.
// In a thread of its own, so that neither a slow disk nor 256 busy connections delay a peer's
// connection.
//
// Bounds: connections in all (beyond: 503 and closed at once), time to the request line, a pause instead of a
// spin when descriptors run out.
#pragma once

#include <QObject>
#include <QSocketNotifier>
#include <QTcpServer>
#include <QTimer>
#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <unordered_map>
#include <vector>

#include "core/base/Clock.h"
#include "core/base/LogThrottle.h"
#include "core/base/Result.h"
#include "core/net/Handshakes.h"
#include "core/net/TlsIdentity.h"

class QSslSocket;
class QTcpSocket;

namespace dsmsg::net {

/// A connection that was refused before it was handed over, and that may be an MQTT client's.
struct TurnedAway
{
    std::string address;
    std::string sent; ///< its first bytes, if they begin a CONNECT
    std::string why;
    bool isMqtt = false; ///< its port or its first bytes show that
};

struct AcceptorOptions
{
    std::size_t connectionsMax =
        0; ///< open at once, wherever they were handed; 0: from the limit on open files
    Milliseconds headerTimeMax =
        std::chrono::seconds(10);       ///< from accept until the connection is handed over
    std::shared_ptr<TlsIdentity> tls{}; ///< for clients that begin with a handshake; null: TLS is off
    /// Whether a connection from this address may begin with a PROXY header; null: none may.
    std::function<bool(const QHostAddress&)> isTrustedProxy{};
    /// Called in the accept thread or the TLS thread; may be null.
    std::function<void(TurnedAway)> turnedAway{};
};

/// connectionsMax for this process: the limit on open files less a reserve for databases, peers and logs; at
/// least 64.
std::size_t connectionsForOpenFileLimit();

/// Readable from any thread.
struct AcceptorCounters
{
    std::atomic<std::uint64_t> accepted = 0;
    std::atomic<std::uint64_t> refused = 0; ///< over connectionsMax
    std::atomic<std::uint64_t> tooSlow = 0; ///< no request line in time
    std::atomic<std::size_t> open = 0;      ///< accepted sockets that exist, in whichever thread
    std::atomic<std::size_t> pending = 0;   ///< the open sockets that no destination has taken yet
    std::atomic<std::size_t> nodes = 0;     ///< the open sockets whose TLS handshake claims to be a node's
};

class Acceptor final : public QObject
{
    Q_OBJECT

public:
    /// Takes a socket, in the thread of `receiver`, which must outlive the acceptor. The socket has no
    /// parent, lives in that thread already and may hold bytes for which no readyRead will come again.
    struct Destination
    {
        QObject* receiver = nullptr;
        std::function<void(QTcpSocket*)> take;
    };

    /// Listens on `host` with a long backlog. "::" means every address of this machine, IPv4 too. "localhost"
    /// means 127.0.0.1 and ::1, each with a server; the second server is a child of the first. An error names
    /// the address and says what to do.
    static Result<std::unique_ptr<QTcpServer>> listen(const QString& host, std::uint16_t port);

    /// In the accept thread, which needs an event loop. `server` must be listening and live in that thread.
    /// Child servers accept, too. A child on another port than its parent serves only MQTT.
    Acceptor(std::unique_ptr<QTcpServer> server, AcceptorOptions options, Destination http, Destination peer,
             Destination mqtt);
    ~Acceptor() override;

    /// Moves `socket` to the thread of `destination`. Do not call this from a signal of the socket: Qt goes
    /// on using the socket after the signal.
    static void pass(QTcpSocket* socket, const Destination& destination);

    std::uint16_t port() const { return port_; }
    /// Accepts the connections that wait, and no further one.
    void closePorts();
    /// Accepts no more and drops what is not handed over yet. Sockets that were handed over stay open.
    void stop();
    std::shared_ptr<const AcceptorCounters> counters() const { return counters_; }

private:
    static constexpr qint64 headBytesMax = 16 * 1024;
    /// The first byte of a TLS handshake record (RFC 8446, section 5.1). No HTTP method begins with it.
    static constexpr char handshakeByte = 0x16;

    // --- TLS connections (AcceptorTls.cpp) ---
    bool awaitsHandshake(QTcpSocket* socket);
    void beginHandshake(QSslSocket* socket, const QByteArray& hello);
    bool goOnAs(QTcpSocket* old, QTcpSocket* fresh);

    using Now = std::chrono::steady_clock::time_point;

    std::vector<QTcpServer*> servers() const;
    void setAccepting(bool accepting);
    void acceptNew(qintptr listening);
    void admit(QTcpSocket* socket);
    /// Builds the HTTP response that refuses `request`.
    using RefusalWriter = std::string (*)(const QByteArray& request);
    void refuse(QTcpSocket* socket, RefusalWriter refusal);
    void sayRefusal(QTcpSocket* socket, RefusalWriter refusal);
    void report(const QTcpSocket& socket, std::string_view sent, std::string why) const;
    bool passProxyHeader(QTcpSocket* socket);
    void look(QTcpSocket* socket);
    const Destination& protocolOf(const QTcpSocket& socket, char firstByte) const;
    void count(QTcpSocket& socket);
    void handOver(QTcpSocket* socket, const Destination& destination);
    void forget(QTcpSocket* socket);
    void pause(int error);
    void dropSlow();

    std::unique_ptr<QTcpServer> server_; ///< keeps the listening socket; its own accepting is paused
    std::vector<std::unique_ptr<QSocketNotifier>> readable_; ///< one for each of servers()
    const AcceptorOptions options_;
    const Destination http_;
    const Destination peer_;
    const Destination mqtt_;
    const std::uint16_t port_;
    std::shared_ptr<AcceptorCounters> counters_; ///< shared with the sockets, which may outlive the acceptor
    std::unordered_map<QTcpSocket*, Now> waiting_; ///< accepted, and when; children of this object
    QThread handshakeThread_;
    Handshakes* handshakes_ = nullptr; ///< lives and ends with handshakeThread_; null without TLS
    std::size_t refused_ = 0;          ///< refused sockets that still exist
    QTimer sweeper_;
    QTimer resume_;
    LogThrottle troubles_; ///< for warnings that could repeat with every connection
};

} // namespace dsmsg::net
