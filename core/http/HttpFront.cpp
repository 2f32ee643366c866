// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/HttpFront.h"

#include <QDateTime>
#include <QLocale>
#include <QLoggingCategory>
#include <QPointer>
#include <algorithm>

#include "core/base/PlainText.h"
#include "core/http/BatchWrites.h"
#include "core/http/BodyCoding.h"
#include "core/http/EventStreams.h"
#include "core/http/LeaderRelay.h"
#include "core/http/Observers.h"
#include "core/http/OutcomeJson.h"
#include "core/http/ReportingReader.h"
#include "core/http/SingleWrites.h"
#include "core/http/SubmissionQueue.h"
#include "core/http/ws/WebSocketFront.h"
#include "core/net/Reset.h"

namespace dsmsg::http {

namespace {

Q_LOGGING_CATEGORY(lcAccess, "dsmsg.access")

constexpr std::chrono::milliseconds refusalTime{1000};

/// Deadlines are looked at this often: fine enough for the shortest of them, at most once a second.
std::chrono::milliseconds sweepInterval(const HttpLimits& limits)
{
    const Milliseconds shortest =
        std::min({limits.headerTimeMax, limits.bodyTimeMax, limits.idleTimeMax, limits.lingerTimeMax});
    return std::clamp<std::chrono::milliseconds>(shortest / 4, std::chrono::milliseconds(10),
                                                 std::chrono::seconds(1));
}

/// RFC 9110 section 5.6.7.
std::string httpDate(UnixTime time)
{
    const auto seconds = std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
    const QDateTime utc = QDateTime::fromSecsSinceEpoch(seconds).toUTC();
    return QLocale::c().toString(utc, QStringLiteral("ddd, dd MMM yyyy HH:mm:ss 'GMT'")).toStdString();
}

} // namespace

HttpFront::HttpFront(Parts parts)
    : gateway_(parts.gateway)
    , clock_(parts.clock)
    , limits_(parts.limits)
    , nodeId_(std::move(parts.nodeId))
    , peers_(std::move(parts.peers))
    , advertiseUrl_(parts.forwards ? std::move(parts.advertiseUrl) : std::string())
    , allowedOrigins_(std::move(parts.allowedOrigins))
    , origins_(allowedOrigins_, std::move(parts.ownHosts))
    , submissions_(std::make_unique<SubmissionQueue>(gateway_, limits_, parts.forwards))
    , queries_(gateway_, sink_, limits_)
    , reader_(std::make_unique<ReportingReader>(std::move(parts.reader), gateway_))
    , door_(gateway_, *reader_, clock_, parts.secrets)
    , audit_(*submissions_, nodeId_,
             [this](ReplyTo to) {
                 const auto found = connections_.find(to.connection);
                 return found == connections_.end() ? std::string() : found->second->address();
             })
    , lags_(*reader_)
    , feed_(*reader_, gateway_, limits_)
    , polls_(feed_, limits_)
    , answers_(limits_, {[this] { return unsentBytes(); }, [this] { return submissions_->waiting() > 0; }})
    , singleWrites_(std::make_unique<SingleWrites>(*submissions_, sink_))
    , batchWrites_(std::make_unique<BatchWrites>(*submissions_, sink_, limits_))
    , events_(std::make_unique<EventStreams>(feed_, sink_, limits_))
    , observers_(std::make_unique<Observers>(Observers::Parts{gateway_, sink_, limits_, figuresSource_}))
    , webSockets_(std::make_unique<WebSocketFront>(
          WebSocketFront::Parts{gateway_, *submissions_, feed_, sink_, limits_}))
    , relay_(std::make_unique<LeaderRelay>(
          gateway_, sink_, limits_, departures_,
          [this](const Request& request, ReplyTo to, const messaging::Credential& credential) {
              router_.dispatch(request, to, door_.recognize(credential));
          }))
    , services_{gateway_,      queries_,        lags_,         polls_,       answers_,       sink_,
                limits_,       allowedOrigins_, clock_,        nodeId_,      figuresSource_, *singleWrites_,
                *batchWrites_, *events_,        *observers_,   *webSockets_, *relay_,        door_,
                audit_,        departures_,     parts.forwards}
    , router_(services_)
{
    gateway_.setAccessReceiver([self = QPointer<HttpFront>(this)] {
        if (self)
            self->accessChanged();
    });
    date_ = httpDate(clock_.wall());
    connect(&sweeper_, &QTimer::timeout, this, &HttpFront::sweep);
    sweeper_.start(sweepInterval(limits_));
}

HttpFront::~HttpFront()
{
    closeAll();
    // Before the members they refer to: a connection's destructor still touches its owner's limits.
    const auto left = findChildren<HttpConnection*>();
    for (HttpConnection* connection : left)
        delete connection;
}

void HttpFront::setAcceptor(std::shared_ptr<const net::AcceptorCounters> counters, std::size_t connectionsMax)
{
    accepting_ = std::move(counters);
    connectionsMax_ = connectionsMax;
}

FrontFigures HttpFront::figures() const
{
    FrontFigures figures;
    figures.http = counters_;
    figures.http.unauthorized = door_.rejected();
    figures.connections = {accepting_ ? accepting_->open.load() : connections_.size(), connectionsMax_,
                           accepting_ ? accepting_->refused.load() : 0};
    figures.submissions = {submissions_->waiting(), limits_.pendingSubmissionsMax, submissions_->refused()};
    figures.submissionBytes = {submissions_->waitingBytes(), limits_.pendingSubmissionBytesMax, 0};
    figures.queries = {queries_.open(), limits_.pendingQueriesMax, queries_.refused()};
    figures.subscribers = {feed_.subscriberCount(), limits_.subscribersMax, feed_.refused()};
    figures.longPolls = {polls_.waiting(), limits_.waitersMax, polls_.refused()};
    figures.observers = {observers_->count(), limits_.observersMax, observers_->refused()};
    return figures;
}

void HttpFront::adopt(QTcpSocket* socket)
{
    const std::uint64_t id = ++lastConnection_;
    auto* connection =
        new HttpConnection(id, socket, limits_, *this, clock_, std::chrono::steady_clock::now());
    connection->setParent(this);
    connections_.emplace(id, connection);
    ++counters_.connections;
    connection->start();
}

void HttpFront::closeAll()
{
    webSockets_->closeAll();
    const auto all = std::exchange(connections_, {});
    for (const auto& [id, connection] : all)
        connection->shutDown();
}

void HttpFront::resetAll()
{
    net::resetWhenClosed(*this);
    const auto all = std::exchange(connections_, {});
    for (const auto& [id, connection] : all)
        connection->abort();
}

void HttpFront::requested(HttpConnection& connection, std::uint64_t number, std::string_view head,
                          std::string_view body)
{
    const ReplyTo to{connection.id(), number};
    Request* request = parser_.parse(head);
    if (!request) {
        ++counters_.refused;
        answer(to, refusalResponse({400, "the request line or a header is malformed"}));
        return;
    }
    std::string plain;
    auto refusal = decodeBody(request->header("content-encoding"), limits_.bodyBytesMax, body, plain);
    if (!refusal && isMarked(body) && !router_.takesAnyBody(*request))
        refusal = decodeText(body, plain);
    if (refusal) {
        ++counters_.refused;
        return answer(to, refusalResponse(*refusal));
    }
    ++counters_.requests;
    if (!request->header("origin").empty())
        takeLetThrough(*request);
    if (const auto stranger = origins_.refusal(*request, feed_.cluster())) {
        Response response = refusalResponse(*stranger);
        response.hiddenFromPages = true;
        return answer(to, std::move(response));
    }
    request->body = body;
    request->seesPeers =
        !connection.secure() && (advertiseUrl_.empty() || isAddress(request->header("host"), advertiseUrl_));
    request->asksForWebSocket = connection.asksForWebSocket();
    if (request->asksForWebSocket && request->path == "/peer")
        return passToPeers(connection, to, head);
    request->arrived = connection.arrived();
    const bool waits = door_.knowledge() == replica::TokenKnowledge::Awaited && !router_.isPublic(*request);
    if (!waits || !lobby_.hold(*request, to))
        serve(connection, *request, to);
}

void HttpFront::serve(HttpConnection& connection, Request& request, ReplyTo to)
{
    const VisitorPtr visitor = door_.meet(request, connection.isNode());
    connection.setVisitor(to.request, visitor);
    // Whoever tries one token after the other waits for each answer, and a new token arrives meanwhile.
    const bool waits = door_.wasRejected(*visitor) && !router_.isPublic(request);
    const std::weak_ptr held = waits ? lobby_.hold(request, to, visitor) : nullptr;
    if (held.expired())
        return router_.dispatch(request, to, visitor);
    QTimer::singleShot(refusalTime, Qt::PreciseTimer, this, [this, held] {
        const Lobby::HeldPtr own = held.lock();
        for (const Lobby::HeldPtr& one : lobby_.release([&](const auto& any) { return &any == own.get(); }))
            turnAway(one);
    });
}

/// Clients take 401 as final, so a node that cannot have heard of a new token sends them to another one.
void HttpFront::turnAway(const Lobby::HeldPtr& held)
{
    const auto found = connections_.find(held->to.connection);
    if (found != connections_.end() && troubles_.met("rejected", clock_.now()))
        qCWarning(lcAccess, "A request from %s showed a token that is not valid here.",
                  found->second->address().c_str());
    queries_.askThen(held->to, node::GetStatus{}, [this, held](const node::NodeStatus& status) {
        if (!status.leaderId.empty())
            return router_.dispatch(held->request, held->to, held->stranger);
        answer(held->to,
               rejectedResponse({503, "this token is not valid here, and this node reaches no leader "
                                      "who might know it; check the token, or ask another node"}));
    });
}

/// Who gets messages as they come hears nothing more once they may not.
void HttpFront::accessChanged()
{
    door_.changed();
    endUnwelcome();
    if (door_.knowledge() == replica::TokenKnowledge::Awaited)
        return;
    const auto canBeServed = [this](const Lobby::Held& held) {
        return !held.stranger || door_.access().authenticate(held.stranger->credential(), clock_.wall()).ok();
    };
    for (const Lobby::HeldPtr& held : lobby_.release(canBeServed)) {
        if (const auto found = connections_.find(held->to.connection); found != connections_.end())
            serve(*found->second, held->request, held->to);
    }
}

void HttpFront::endUnwelcome()
{
    const auto isUnwelcome = [this](const Visitor& visitor) { return !door_.isWelcome(visitor); };
    departures_.dismiss(isUnwelcome);
    std::vector<HttpConnection*> unwelcome;
    for (const auto& [id, connection] : connections_) {
        if ((connection->streams() || polls_.waitsFor(id)) && connection->anyVisitor(isUnwelcome))
            unwelcome.push_back(connection);
    }
    for (HttpConnection* connection : unwelcome)
        connection->abort();
}

/// The acceptor sees to the links of other nodes, but for those that come on a connection that was used
/// before: a proxy between the nodes reuses them.
void HttpFront::passToPeers(HttpConnection& connection, ReplyTo to, std::string_view head)
{
    std::string whole(head.substr(0, head.size() - 2)); // without what the framer keeps to itself
    whole += "Connection: Upgrade\r\nUpgrade: websocket\r\n\r\n";
    QMetaObject::invokeMethod(
        &connection,
        [this, &connection, to, whole = std::move(whole)] {
            if (QTcpSocket* socket = connection.release(whole))
                net::Acceptor::pass(socket, peers_);
            else
                answer(to, refusalResponse(
                               {503, "a link between nodes needs a connection without earlier requests; "
                                     "with TLS, one from node to node"}));
        },
        Qt::QueuedConnection);
}

void HttpFront::format(std::string& out, const Response& response, const Framing& framing)
{
    if (response.location.empty() || (framing.origin.empty() && !framing.secure))
        return appendResponse(out, response, framing, origins_, date_);
    Response redirect = response;
    if (framing.secure && redirect.location.starts_with("http:"))
        redirect.location.insert(4, "s");
    if (!framing.origin.empty())
        redirect.location = locationForPage(std::move(redirect.location), feed_.cluster());
    appendResponse(out, redirect, framing, origins_, date_);
}

void HttpFront::answer(ReplyTo to, Response response)
{
    if (to.connection == LeaderRelay::noConnection)
        return relay_->answered(to.request, std::move(response));
    if (audit_.expects())
        audit_.answered(to, response.status);
    const auto found = connections_.find(to.connection);
    if (found == connections_.end()) {
        ++counters_.answersDropped;
        return;
    }
    found->second->answer(to.request, std::move(response));
}

void HttpFront::closed(HttpConnection& connection)
{
    connections_.erase(connection.id());
    counters_.refused += connection.refused() ? 1U : 0U;
    polls_.forget(connection.id());
    answers_.forget(connection.id());
    departures_.left(connection.id());
    connection.deleteLater();
}

std::size_t HttpFront::unsentBytes() const
{
    std::size_t bytes = 0;
    for (const auto& [id, connection] : connections_)
        bytes += connection->heldBytes();
    return bytes;
}

void HttpFront::sweep()
{
    date_ = httpDate(clock_.wall());
    const auto now = std::chrono::steady_clock::now();
    std::vector<HttpConnection*> all;
    all.reserve(connections_.size());
    for (const auto& [id, connection] : connections_)
        all.push_back(connection);
    for (HttpConnection* connection : all)
        connection->expire(now);
    endUnwelcome(); // a token may have ended
}

} // namespace dsmsg::http

#include "moc_HttpFront.cpp"
