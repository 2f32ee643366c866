// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/mqtt/Broker.h"

#include <QLoggingCategory>
#include <QPointer>

#include "core/base/Utf8Prefix.h"
#include "core/mqtt/Connection.h"

namespace dsmsg::mqtt {

namespace {

Q_LOGGING_CATEGORY(lcMqtt, "dsmsg.mqtt")

constexpr Milliseconds sweepInterval{100};
constexpr std::uint64_t sweepsPerSave = 10;
/// The bytes of new messages offered in one round. A connection buffers two rounds before it reads the disk.
constexpr std::size_t roundBytes = std::size_t{96} * 1024;
constexpr std::size_t lookUpsMax = 64;
constexpr Milliseconds acknowledgementTimeMax{500}; ///< how long a stop awaits clients' acknowledgements
constexpr Milliseconds drainTimeMax{3000};

} // namespace

Broker::Broker(front::Front& front, Settings settings)
    : front_(front)
    , settings_(std::move(settings))
{
    front_.sessions().setPacer({[this] { return offeredBytes_ < roundBytes; }, [this] { tailMoved(); }});
    sweeper_.setInterval(sweepInterval);
    connect(&sweeper_, &QTimer::timeout, this, &Broker::sweep);
}

Broker::~Broker() = default;

std::shared_ptr<http::ResponseStream> Broker::open(const front::Connection& connection, Carrier carrier,
                                                   std::string_view foreignOrigin)
{
    return std::make_shared<Connection>(*this, connection, carrier, foreignOrigin);
}

void Broker::turnedAway(const std::string& address, std::string_view sent, const std::string& why,
                        bool isFault)
{
    ClientInfo client;
    client.address = address;
    const Decoded decoded = decode(sent, Version::Unknown, sent.size());
    if (const auto* connect = std::get_if<Connect>(std::get_if<Packet>(&decoded.content)))
        client.clientId = utf8Prefix(connect->client, front_.limits().nameBytesMax);
    counts_.refusedClients += isFault ? 1U : 0U;
    note(client, "refused", why, isFault);
}

void Broker::note(const ClientInfo& client, std::string_view kind, std::string_view reason, bool isFault,
                  std::string_view topic)
{
    constexpr std::size_t reasonBytesMax = 2048; // room for the longest topic
    // Some programs give their token as the user name.
    incidents_.add({client.hasAssignedId ? "" : client.clientId,
                    kind,
                    client.user.starts_with("dsmsg_") ? "dsmsg_..." : client.user,
                    client.address,
                    std::string(utf8Prefix(reason, reasonBytesMax)),
                    front_.clock().wall(),
                    front_.clock().now(),
                    isFault ? 1U : 0U,
                    1,
                    {},
                    std::string(topic)});
}

void Broker::skip(const ClientInfo& client, const std::string& kind, const std::string& predicate)
{
    note(client, Incident::skipped, "it" + predicate, false);
    warn(kind, client.name() + predicate + ".");
}

Broker::ConnectionPtr Broker::find(front::ConnectionId connection) const
{
    const auto found = connections_.find(connection);
    return found == connections_.end() ? nullptr : found->second;
}

std::vector<Broker::ConnectionPtr> Broker::all() const
{
    std::vector<ConnectionPtr> all;
    all.reserve(connections_.size());
    for (const auto& [id, connection] : connections_)
        all.push_back(connection);
    return all;
}

void Broker::drain(std::function<void()> done)
{
    drainsSince_ = front_.clock().now();
    if (connections_.empty())
        return done();
    drained_ = std::move(done);
    front_.sessions().announceStop();
}

/// Draining ends one sweep after the last client is closed, so that its last packets have left.
void Broker::sweepDraining(Duration since)
{
    if (drained_ && (connections_.empty() || since >= drainTimeMax))
        std::exchange(drained_, {})();
    for (const ConnectionPtr& connection :
         front_.sessions().isAnnouncingStop() ? std::vector<ConnectionPtr>() : all())
        connection->drain(since < acknowledgementTimeMax);
}

void Broker::closeAll()
{
    for (const ConnectionPtr& connection : all())
        connection->shutDown();
}

bool Broker::dismiss(const std::string& clientId)
{
    const ConnectionPtr connection = find(front_.sessions().connectionOf(clientId));
    if (connection)
        connection->close(Reason::AdministrativeAction, "an administrator has disconnected it");
    return bool(connection);
}

BrokerCounts Broker::counts() const
{
    BrokerCounts counts = counts_;
    counts.clients = front_.sessions().opened();
    counts.subscriptions = front_.sessions().subscriptions();
    return counts;
}

std::optional<ClientView> Broker::view(front::ConnectionId connection) const
{
    const ConnectionPtr found = find(connection);
    return found && found->hasJoined() ? std::optional(found->view()) : std::nullopt;
}

std::vector<std::string> Broker::subscriptionsOf(front::ConnectionId connection, std::size_t most) const
{
    const ConnectionPtr found = find(connection);
    return found ? found->subscriptions(most) : std::vector<std::string>();
}

void Broker::warn(const std::string& kind, const std::string& text)
{
    if (warnings_.met(kind, front_.clock().now()))
        qCWarning(lcMqtt, "%s", text.c_str());
}

void Broker::sweep()
{
    const Instant now = front_.clock().now();
    if (drainsSince_)
        return sweepDraining(now - *drainsSince_);
    // A connection is swept once in sweepsPerSave sweeps; a pausing one is swept every time.
    const std::uint64_t phase = ++sweeps_ % sweepsPerSave;
    std::vector<ConnectionPtr> due;
    for (const auto& [id, connection] : connections_) {
        if (id % sweepsPerSave == phase || connection->isPausing())
            due.push_back(connection);
    }
    for (const ConnectionPtr& connection : due)
        connection->sweep(now);
    if (connections_.empty())
        sweeper_.stop();
}

// --- the tail ---

const ItemPtr& Broker::prepared(const messaging::StoredMessage& message)
{
    if (std::exchange(preparedNumber_, 0) != 0 || !prepared_ || prepared_->seq != message.seq) {
        prepared_ = largeItems_.of(message);
        offeredBytes_ += prepared_->bytes();
    }
    return prepared_;
}

const ItemPtr& Broker::prepared(const front::UnstoredMessage& message)
{
    if (std::exchange(preparedNumber_, message.number) != message.number || !prepared_) {
        prepared_ = std::make_shared<const Item>(message);
        offeredBytes_ += prepared_->bytes();
        turnSoon();
    }
    return prepared_;
}

void Broker::awaitTail(Connection& connection)
{
    if (!std::exchange(connection.queued.forTail, true))
        awaitingTail_.push_back(connection.id());
}

void Broker::tailMoved()
{
    prepared_.reset();
    for (const front::ConnectionId id : std::exchange(awaitingTail_, {})) {
        if (const ConnectionPtr connection = find(id)) {
            connection->queued.forTail = false;
            serveSoon(*connection);
        }
    }
}

// --- turns ---

void Broker::serveSoon(Connection& connection)
{
    if (std::exchange(connection.queued.forRound, true))
        return;
    nextRound_.push_back(connection.id());
    turnSoon();
}

void Broker::turnSoon()
{
    if (!std::exchange(turnPosted_, true))
        QMetaObject::invokeMethod(this, &Broker::turn, Qt::QueuedConnection);
}

void Broker::serve(front::ConnectionId id, bool mayRead)
{
    const ConnectionPtr connection = find(id);
    if (!connection)
        return;
    Connection::Queued& queued = connection->queued;
    (mayRead ? queued.forDisk : queued.forRound) = false;
    const Inflow::Need need = connection->serve(mayRead);
    if (need == Inflow::Need::Disk && !std::exchange(queued.forDisk, true))
        reading_.push_back(id);
    if (need == Inflow::Need::LookUp && !std::exchange(queued.forLookUp, true))
        lookingUp_.push_back(id);
    if (need == Inflow::Need::Tail)
        awaitTail(*connection);
}

void Broker::turn()
{
    const auto end = std::chrono::steady_clock::now() + front_.limits().feedTurnMax;
    const auto serveSome = [&](std::deque<front::ConnectionId>& waiting, bool mayRead) {
        for (bool hasTime = true; hasTime && !waiting.empty();
             hasTime = std::chrono::steady_clock::now() < end) {
            const front::ConnectionId id = waiting.front();
            waiting.pop_front();
            serve(id, mayRead);
        }
    };
    if (round_.empty()) {
        round_.swap(nextRound_);
        if (std::exchange(offeredBytes_, 0) >= roundBytes)
            front_.sessions().resume();
    }
    serveSome(round_, false);
    serveSome(reading_, true);
    lookUpRetained();
    turnPosted_ = false;
    if (!round_.empty() || !nextRound_.empty() || !reading_.empty() || offeredBytes_ >= roundBytes)
        turnSoon();
}

void Broker::lookUpRetained()
{
    for (; lookUps_ < lookUpsMax && !lookingUp_.empty(); lookingUp_.pop_front()) {
        const ConnectionPtr connection = find(lookingUp_.front());
        if (!connection)
            continue;
        ++lookUps_;
        connection->lookUp([this, alive = QPointer(this)] {
            if (!alive)
                return;
            --lookUps_;
            turnSoon();
        });
    }
}

} // namespace dsmsg::mqtt
