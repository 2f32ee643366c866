// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/Server.h"

#include <QTcpSocket>
#include <algorithm>

#include "core/base/PlainText.h"
#include "core/http/BodyCoding.h"
#include "core/http/Credentials.h"
#include "core/http/ws/Upgrade.h"

namespace dsmsg::http {

namespace {

/// Deadlines are looked at this often: fine enough for the shortest of them, at most once a second.
std::chrono::milliseconds sweepInterval(const HttpLimits& limits)
{
    const Milliseconds shortest =
        std::min({limits.headerTimeMax, limits.bodyTimeMax, limits.idleTimeMax, limits.lingerTimeMax});
    return std::clamp<std::chrono::milliseconds>(shortest / 4, std::chrono::milliseconds(10),
                                                 std::chrono::seconds(1));
}

constexpr std::string_view mqttPath = "/mqtt";

/// Whether the request opens MQTT over a WebSocket. Brokers differ in their path for this, so any path is
/// accepted, except one that has a route on the main port.
bool asksForMqtt(const HttpConnection& connection, const Request& request)
{
    if (!request.asksForWebSocket || request.method != Method::Get)
        return false;
    const bool isPathFree =
        connection.isAtMqttPort() || request.path == "/" || (!request.route && request.path != "/peer");
    return request.path == mqttPath || (isPathFree && offersMqtt(request));
}

/// A signature covers the path and the query as they were sent, and Qt has normalised their percent-encoding.
/// The request has a route, so its target has a path.
void restoreTarget(Request& request, std::string_view head)
{
    std::string_view target = head.substr(head.find(' ') + 1);
    target = target.substr(0, target.find_first_of(" #"));
    if (!target.starts_with('/')) // the absolute form
        target.remove_prefix(target.find('/', target.find("//") + 2));
    const std::size_t mark = target.find('?');
    request.rawPath = target.substr(0, mark);
    if (mark != std::string_view::npos)
        request.query = target.substr(mark + 1);
}

} // namespace

[[gnu::cold]] Server::Server(front::Front& front, net::SocketThreads& sockets, Application& application,
                             const std::vector<RoutePattern>& routes, ServerSettings settings)
    : front_(front)
    , application_(application)
    , settings_(std::move(settings))
    , origins_(settings_.allowedOrigins, settings_.ownHosts)
    , router_(routes)
    , sockets_(sockets)
{
    date_ = httpDate(front_.clock().wall());
    connect(&sweeper_, &QTimer::timeout, this, &Server::sweep);
    sweeper_.start(sweepInterval(settings_.limits));
}

Server::~Server()
{
    closeAll();
    // Before the members they refer to: a connection's destructor still touches its owner's limits.
    const auto left = children();
    for (QObject* connection : left)
        delete connection;
}

void Server::adopt(QTcpSocket* socket)
{
    const std::uint64_t id = front_.connected();
    net::ClientOrigin origin = net::ClientOrigin::of(*socket);
    auto* connection = new HttpConnection(id, sockets_.adopt(socket), std::move(origin), settings_.limits,
                                          *this, front_.clock(), std::chrono::steady_clock::now());
    connection->setParent(this);
    connections_.emplace(id, connection);
    ++counters_.connections;
    connection->start(finisher_.isActive());
}

/// A client may be writing its next request just now, and closing would leave it in doubt. So requests are
/// still served, with `Connection: close`, until it has been quiet for a moment: a proxy uses up its idle
/// connections one by one. The waits of a proxy end first, because their clients ask again at once.
void Server::finishRequests(Milliseconds longest, std::function<bool()> hasPending,
                            std::function<void()> done)
{
    static constexpr Milliseconds quietBeforeWaitsEnd{200};
    static constexpr Milliseconds quietBeforeClosing{300};
    static constexpr Milliseconds lastRequestsTime{1500};
    constexpr Milliseconds betweenLooks{10};
    for (HttpConnection* connection : allConnections())
        connection->beginStop();
    const auto began = std::chrono::steady_clock::now();
    finisher_.callOnTimeout([this, began, longest, hasPending = std::move(hasPending), done = std::move(done),
                             wasOver = false,
                             closingSince = std::optional<std::chrono::steady_clock::time_point>(),
                             quietSince = began, seen = std::pair<std::size_t, std::uint64_t>()]() mutable {
        if (wasOver) { // the last answers were sent meanwhile
            finisher_.stop();
            return done();
        }
        const auto now = std::chrono::steady_clock::now();
        const decltype(seen) activity{connections_.size(), counters_.requests};
        if (std::exchange(seen, activity) != activity)
            quietSince = now;
        const bool mayGetRequests =
            hasPending() || (!connections_.empty() && now - quietSince < quietBeforeClosing);
        if (!closingSince && now - began < lastRequestsTime && mayGetRequests) {
            if (now - quietSince >= quietBeforeWaitsEnd)
                endWaitsOfProxies();
            return;
        }
        if (!closingSince)
            closingSince = now;
        wasOver = finishLastRequests(now - *closingSince >= longest);
    });
    finisher_.start(betweenLooks);
}

void Server::endWaitsOfProxies()
{
    for (HttpConnection* connection : allConnections()) {
        if (!settings_.proxies.contains(connection->address()))
            continue;
        connection->endWaits();
        front_.polls().end(connection->id());
    }
}

/// Whether no answer is owed any more.
bool Server::finishLastRequests(bool isLate)
{
    const Response refusal = refusalResponse(
        {503, isLate ? "this node is stopping, and does not know whether the request was carried out; repeat "
                       "it at another node"
                     : "this node is stopping; ask another node"});
    endWaitsOfProxies();
    for (HttpConnection* connection : allConnections()) {
        isLate ? connection->refuseAll(refusal) : connection->endRequests();
        if (!settings_.proxies.contains(connection->address()))
            connection->refuseDispensable(refusal);
    }
    // owesAnswer() does not cover messages sent over WebSockets, so check the submissions, too.
    return isLate || (front_.submissions().waiting() == 0 &&
                      std::ranges::none_of(allConnections(), &HttpConnection::owesAnswer));
}

void Server::closeAll()
{
    const auto all = std::exchange(connections_, {});
    for (const auto& [id, connection] : all)
        connection->shutDown();
}

void Server::resetAll()
{
    const auto all = std::exchange(connections_, {});
    for (const auto& [id, connection] : all)
        connection->reset();
}

void Server::requested(HttpConnection& connection, std::uint64_t number, std::string_view head,
                       std::string_view body)
{
    const ReplyTo to{connection.id(), number};
    Request* request = router_.parse(head);
    if (!request) {
        ++counters_.refused;
        answer(to, refusalResponse({400, "the request line or a header is malformed"}));
        return;
    }
    request->asksForWebSocket = connection.asksForWebSocket();
    if (asksForMqtt(connection, *request))
        return upgradeToMqtt(connection, to, *request);
    if (connection.isAtMqttPort()) {
        ++counters_.refused;
        return refusePage(
            to,
            {404,
             "this port serves only MQTT; open a WebSocket with the subprotocol mqtt, or send HTTP to the node's --port"});
    }
    std::string plain;
    auto refusal =
        decodeBody(request->header("content-encoding"), settings_.limits.bodyBytesMax, body, plain);
    if (!refusal && isMarked(body) && !application_.takesAnyBody(*request))
        refusal = decodeText(body, plain);
    if (refusal) {
        ++counters_.refused;
        return answer(to, refusalResponse(*refusal));
    }
    ++counters_.requests;
    if (!request->header("origin").empty())
        takeLetThrough(*request);
    if (const auto stranger = pageRefusal(*request); stranger && !application_.needsSignature(*request))
        return refusePage(to, *stranger);
    if (application_.needsSignature(*request))
        restoreTarget(*request, head);
    request->body = body;
    request->seesPeers = !connection.secure() && (settings_.advertiseUrl.empty() ||
                                                  isAddress(request->header("host"), settings_.advertiseUrl));
    if (request->asksForWebSocket && request->path == "/peer")
        return passToPeers(connection, to, head);
    passToApplication(connection, to, *request);
}

/// `request` is a copy, because the router reuses its object for the next request with the same head.
void Server::upgradeToMqtt(const HttpConnection& connection, ReplyTo to, Request request)
{
    ++counters_.requests;
    takeLetThrough(request);
    // Where CONNECT needs a password, a cross-origin page can do no more than any program. Libraries such as
    // Paho give the dialled address as their origin. Unlike browsers, they send no User-Agent.
    const bool isProgram = request.header("user-agent").empty() &&
                           request.header("origin").ends_with("://" + std::string(request.header("host")));
    const auto stranger = isProgram ? std::nullopt : pageRefusal(request);
    if (stranger && front_.authenticator().isOpen()) {
        application_.refusedMqtt(addressOf(connection.id()), stranger->reason);
        return refusePage(to, *stranger);
    }
    request.isForeignPage = stranger.has_value();
    if (!stranger) // a browser presents its certificate for any page
        request.certifiedName = connection.certifiedName();
    request.path = request.rawPath = mqttPath;
    request.pathFlaw.clear();
    request.route.reset();
    router_.route(request);
    passToApplication(connection, to, request);
}

/// A page that reaches this node by DNS rebinding has no token, so only an open node judges the Host.
std::optional<Refusal> Server::pageRefusal(const Request& request) const
{
    if (request.header("origin").empty())
        return front_.authenticator().isOpen() ? origins_.hostRefusal(request) : std::nullopt;
    return origins_.refusal(request, front_.feed().cluster());
}

void Server::refusePage(ReplyTo to, const Refusal& refusal)
{
    Response response = refusalResponse(refusal);
    response.hiddenFromPages = true;
    answer(to, std::move(response));
}

void Server::passToApplication(const HttpConnection& connection, ReplyTo to, Request& request)
{
    request.arrived = connection.arrived();
    request.fromNode = connection.isNode();
    request.arrival = request.hasForwardingHeader ? net::Arrival::Proxied : connection.arrival();
    request.fromProxy = !settings_.proxies.empty() && settings_.proxies.contains(connection.address());
    request.forwardedFor = request.fromProxy ? settings_.proxies.clientOf(request) : std::string();
    if (!request.query.empty() && !application_.needsSignature(request))
        takeTicket(request);
    const std::size_t credential = connection.credential();
    if (const std::uint64_t account = application_.requested(request, to); account != 0 && credential != 0) {
        if (accounts_.size() >= 2 * messaging::tokensMax)
            accounts_.clear();
        accounts_[credential] = account;
    }
}

std::uint64_t Server::accountOf(std::size_t credential) const
{
    const auto found = accounts_.find(credential);
    return found == accounts_.end() ? 0 : found->second;
}

void Server::idles(ReplyTo to)
{
    if (const auto found = connections_.find(to.connection); found != connections_.end())
        found->second->idles(to.request);
}

void Server::onStop(ReplyTo to, std::function<void()> endWait)
{
    if (const auto found = connections_.find(to.connection); found != connections_.end())
        found->second->onStop(to.request, std::move(endWait));
}

std::string Server::addressOf(front::ConnectionId connection) const
{
    const auto found = connections_.find(connection);
    return found == connections_.end() ? std::string() : found->second->address().toString().toStdString();
}

void Server::disconnect(front::ConnectionId connection)
{
    if (const auto found = connections_.find(connection); found != connections_.end())
        found->second->shutDown();
}

/// Hands over a connection on which another node opens its link. The acceptor does this for new connections,
/// but a proxy between the nodes may reuse one that has served requests before.
void Server::passToPeers(HttpConnection& connection, ReplyTo to, std::string_view head)
{
    std::string whole(head.substr(0, head.size() - 2)); // the framer has cut out the two headers added below
    whole += "Connection: Upgrade\r\nUpgrade: websocket\r\n\r\n";
    QMetaObject::invokeMethod(
        &connection,
        [this, &connection, to, whole = std::move(whole)] {
            if (!connection.passOn(whole, settings_.peers))
                answer(to, refusalResponse({503,
                                            "a link between nodes needs a new connection; with TLS, it needs "
                                            "node-to-node TLS"}));
        },
        Qt::QueuedConnection);
}

void Server::format(std::string& out, const Response& response, const Framing& framing)
{
    if (response.location.empty() || (framing.origin.empty() && !framing.secure))
        return appendResponse(out, response, framing, origins_, date_);
    Response redirect = response;
    if (framing.secure && redirect.location.starts_with("http:"))
        redirect.location.insert(4, "s");
    if (!framing.origin.empty())
        redirect.location = locationForPage(std::move(redirect.location), front_.feed().cluster());
    appendResponse(out, redirect, framing, origins_, date_);
}

void Server::answer(ReplyTo to, Response response)
{
    const auto found = connections_.find(to.connection);
    if (found == connections_.end()) {
        ++counters_.answersDropped;
        return;
    }
    found->second->answer(to.request, std::move(response));
}

void Server::closed(HttpConnection& connection)
{
    connections_.erase(connection.id());
    counters_.refused += connection.refused() ? 1U : 0U;
    front_.disconnected(connection.id());
    application_.closed(connection.id());
    connection.deleteLater();
}

std::size_t Server::unsentBytes() const
{
    std::size_t bytes = 0;
    for (const auto& [id, connection] : connections_)
        bytes += connection->heldBytes();
    return bytes;
}

bool Server::holdsLargeAnswer(std::uint64_t account) const
{
    return std::ranges::any_of(connections_, [&](const auto& entry) {
        const HttpConnection& connection = *entry.second;
        return connection.heldBytes() > front::smallBufferBytesMax && connection.account() == account;
    });
}

std::vector<front::ConnectionView> Server::connections() const
{
    std::vector<front::ConnectionView> all;
    all.reserve(connections_.size());
    for (const auto& [id, connection] : connections_)
        all.push_back({id, connection->protocol(), addressOf(id), connection->secure()});
    return all;
}

/// A copy of the list of connections, safe to iterate although a call to a connection may close it.
std::vector<HttpConnection*> Server::allConnections() const
{
    std::vector<HttpConnection*> all;
    all.reserve(connections_.size());
    for (const auto& [id, connection] : connections_)
        all.push_back(connection);
    return all;
}

void Server::sweep()
{
    date_ = httpDate(front_.clock().wall());
    const auto now = std::chrono::steady_clock::now();
    for (HttpConnection* connection : allConnections())
        connection->expire(now);
}

} // namespace dsmsg::http
