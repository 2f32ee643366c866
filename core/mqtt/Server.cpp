// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/mqtt/Server.h"

#include <QTcpSocket>

namespace dsmsg::mqtt {

/// Joins one socket to the stream that speaks MQTT over it.
class Server::Link final : public QObject, private http::StreamWriter, private net::ClientSocket::Listener
{
public:
    using Steady = std::chrono::steady_clock;

    Link(Server& server, QTcpSocket* socket)
        : QObject(&server)
        , id(server.front_.connected())
        , origin(net::ClientOrigin::of(*socket))
        , server_(server)
        , socket_(server.sockets_.adopt(socket))
        , stream_(server.broker_.open({.transport = server,
                                       .id = id,
                                       .certifiedName = origin.certifiedName,
                                       .arrival = origin.arrival},
                                      Carrier::Tcp))
    {
    }

    void start()
    {
        stream_->begin(*this);
        socket_->start(*this);
        socket_->setStallTime(server_.timeouts_.stall);
    }
    void expire(Steady::time_point now)
    {
        // Input extends the linger: a client that still sends has not yet read why it is closed.
        const bool isStalled = now - active_ > server_.timeouts_.stall;
        if (state_ == State::Lingering
                ? isStalled || now - std::max(active_, dropped_) > server_.timeouts_.linger
                : unsent() != 0 && isStalled)
            abort();
    }
    /// Closes at once. The close is orderly only if no output is left unsent.
    void shutDown()
    {
        socket_->dropInput();
        if (unsent() == 0)
            socket_->close();
        abort();
    }
    void reset()
    {
        socket_->resetWhenClosed();
        abort();
    }
    void abort() override
    {
        socket_->abort();
        disconnected();
    }

    const front::ConnectionId id;
    const net::ClientOrigin origin;

private:
    enum class State : std::uint8_t
    {
        Open,
        Finishing, ///< the last bytes are being written
        Lingering, ///< input is dropped until the client closes, or a reset could overtake the last packet
        Closed
    };

    bool takesBytes() const override { return state_ == State::Open && !isHeld_; }
    void bytesArrived(std::string_view bytes) override
    {
        stream_->received(bytes);
        readable();
    }
    /// Reads one chunk from the socket. False: nothing has arrived.
    bool readSome()
    {
        std::array<char, std::size_t{16} * 1024> chunk; // NOLINT(cppcoreguidelines-pro-type-member-init)
        const std::size_t count = socket_->read(chunk);
        if (count > 0)
            stream_->received({chunk.data(), count});
        return count > 0;
    }
    void readable() override
    {
        while (takesBytes() && readSome()) {
        }
        if (state_ == State::Finishing || state_ == State::Lingering) {
            dropped_ = Steady::now();
            socket_->dropInput();
        }
    }
    void written() override
    {
        active_ = Steady::now();
        if (state_ == State::Open)
            stream_->drained();
        if (state_ != State::Finishing || unsent() != 0)
            return;
        state_ = State::Lingering;
        socket_->endWriting();
        socket_->dropInput();
    }
    void disconnected() override
    {
        const State before = std::exchange(state_, State::Closed);
        if (before == State::Closed)
            return;
        while (before == State::Open &&
               readSome()) { // input that arrived while reading was paused still counts
        }
        stream_->ended();
        server_.links_.erase(id);
        server_.front_.disconnected(id);
        deleteLater();
    }

    void write(std::string_view bytes) override
    {
        if (state_ != State::Open)
            return;
        active_ = unsent() == 0 ? Steady::now() : active_;
        socket_->write(bytes);
        if (unsent() == 0 && state_ == State::Open)
            stream_->drained();
    }
    std::size_t unsent() const override { return socket_->unsent(); }
    void rest(std::size_t /*refused*/) override {} // a connection holds its input instead
    void hold(bool held) override
    {
        if (std::exchange(isHeld_, held) && !held)
            QMetaObject::invokeMethod(this, &Link::readable, Qt::QueuedConnection);
    }
    void finish() override
    {
        state_ = state_ == State::Open ? State::Finishing : state_;
        written();
    }

    Server& server_;
    const std::unique_ptr<net::ClientSocket> socket_;
    const std::shared_ptr<http::ResponseStream> stream_;
    State state_ = State::Open;
    bool isHeld_ = false;
    Steady::time_point dropped_; ///< when input last came after the end
    Steady::time_point active_; ///< when the client last read, or when unsent output began to wait
};

Server::Server(front::Front& front, net::SocketThreads& sockets, Broker& broker, Timeouts timeouts)
    : front_(front)
    , sockets_(sockets)
    , broker_(broker)
    , timeouts_(timeouts)
{
    sweeper_.setInterval(
        std::clamp(std::min(timeouts.stall, timeouts.linger) / 4, Milliseconds(10), Milliseconds(1000)));
    connect(&sweeper_, &QTimer::timeout, this, [this] {
        for (Link* link : links())
            link->expire(Link::Steady::now());
        if (links_.empty())
            sweeper_.stop();
    });
}

Server::~Server()
{
    for (Link* link : links())
        link->shutDown();
}

std::vector<Server::Link*> Server::links() const
{
    std::vector<Link*> all;
    std::ranges::transform(links_, std::back_inserter(all), [](const auto& entry) { return entry.second; });
    return all;
}

void Server::adopt(QTcpSocket* socket)
{
    auto* link = new Link(*this, socket);
    links_.emplace(link->id, link);
    if (!sweeper_.isActive())
        sweeper_.start();
    link->start();
}

void Server::resetAll()
{
    for (Link* link : links())
        link->reset();
}

std::vector<front::ConnectionView> Server::connections() const
{
    std::vector<front::ConnectionView> all;
    all.reserve(links_.size());
    for (const auto& [id, link] : links_)
        all.push_back({id, "mqtt", addressOf(id), link->origin.secure});
    return all;
}

std::string Server::addressOf(front::ConnectionId connection) const
{
    const auto found = links_.find(connection);
    return found == links_.end() ? std::string() : found->second->origin.address.toString().toStdString();
}

void Server::disconnect(front::ConnectionId connection)
{
    if (const auto found = links_.find(connection); found != links_.end())
        found->second->shutDown();
}

} // namespace dsmsg::mqtt
