// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/Api.h"

#include "core/api/Consistency.h"
#include "core/api/Parameters.h"
#include "core/api/json/ArgumentReader.h"
#include "core/api/json/OutcomeJson.h"
#include "core/http/Credentials.h"
#include "core/http/MethodName.h"
#include "core/messaging/Lineage.h"
#include "core/node/MembershipStatus.h"

namespace dsmsg::api {

namespace {

std::vector<http::RoutePattern> patternsOf(const front::Front& front)
{
    std::vector<http::RoutePattern> patterns;
    for (std::size_t i = 0; i < allRoutes().size(); ++i) {
        if (const Route& route = allRoutes()[i]; front.offers(route.operation))
            patterns.push_back({i, route.method, route.path});
    }
    return patterns;
}

/// Begins the request's audit entry. A query or body that the route ignores is left out: it may hold secrets.
void beginAudit(const Route& route, const Request& request, front::Client& client)
{
    std::string did = std::string(http::methodName(request.method)) + ' ' + request.path;
    if (route.signature.contains("query") && !request.query.empty())
        did += '?' + request.query;
    client.beginAudit(route.operation, std::move(did), route.readsBody() ? request.body : std::string_view());
}

void handleWhenFresh(const Route& route, const Request& request, const Caller& caller)
{
    caller.client.catchUpToRead(
        caller.barrier,
        caller.then([&route, caller, kept = std::make_shared<const http::KeptRequest>(request)](front::Done) {
            route.handler(kept->request, caller);
        }));
}

/// The route with the request's path and method; null: there is none.
const Route* routeOf(const Request& request)
{
    return request.route && !request.otherMethod ? &allRoutes()[*request.route] : nullptr;
}

} // namespace

[[gnu::cold]] Api::Api(front::Front& front, AnswerBudget& budget, http::ServerSettings settings,
                       mqtt::Settings mqtt)
    : front_(front)
    , limits_(settings.limits)
    , allowedOrigins_(settings.allowedOrigins)
    , answers_(limits_, budget,
               {[this] { return server_->unsentBytes(); },
                [this] { return front_.submissions().waiting() > 0; },
                [this](std::uint64_t account) { return server_->holdsLargeAnswer(account); }})
    , sockets_(settings.socketThreads)
    , broker_(front, std::move(mqtt))
    , mqttServer_(front, sockets_, broker_, {limits_.stallTimeMax, limits_.lingerTimeMax})
    , services_{front_,         answers_,        sink_,          limits_,       allowedOrigins_,
                front_.clock(), front_.nodeId(), figuresSource_, singleWrites_, batchWrites_,
                events_,        observers_,      webSockets_,    tls_,          hookCounts_,
                history_,       broker_,         mqttServer_,    server_}
    , server_(std::make_unique<http::Server>(front_, sockets_, static_cast<Application&>(*this),
                                             patternsOf(front_), std::move(settings)))
{
}

Api::~Api()
{
    broker_.closeAll();
    webSockets_.closeAll();
    server_->closeAll();
}

std::uint64_t Api::requested(const Request& request, ReplyTo to)
{
    const bool isSigned = needsSignature(request);
    front::Proof proof = isSigned ? front::Proof() : http::proofIn(request);
    front::Connection connection{*server_, to.connection, {}, request.fromProxy && !request.asksForWebSocket};
    if (request.fromProxy)
        connection.forwardedFor = request.forwardedFor;
    connection.certifiedName = request.certifiedName;
    connection.isForeignPage = request.isForeignPage;
    connection.arrival = request.arrival;
    front::Client client = front_.authenticate(connection, proof);
    const Route* route = routeOf(request);
    if (route == nullptr || (route->operation.isPublic() && !isSigned) || !front_.isUndecided(client)) {
        const std::uint64_t account = client.account();
        dispatch(request, {services_, to, std::move(client)});
        return account;
    }
    front_.awaitDecision(
        client, std::move(proof), request.body.size(),
        [this, to,
         kept = std::make_shared<const http::KeptRequest>(request)](front::Outcome<front::Client> decision) {
            if (const auto* failure = std::get_if<front::Failure>(&decision))
                return answer(to, rejectedResponse(refusalOf(*failure)));
            dispatch(kept->request, {services_, to, std::get<front::Client>(std::move(decision))});
        });
    return 0;
}

void Api::dispatch(const Request& request, Caller caller)
{
    const Route* route = routeOf(request);
    if (route == nullptr)
        return caller.answer(otherMethod(request));
    if (!request.pathFlaw.empty())
        return caller.refuse({400, request.pathFlaw});

    const front::Operation& operation = route->operation;
    const front::Wording wording{http::methodName(route->method), route->path, statusOf};
    if (const auto failure = caller.client.admit(wording, operation, request.segment)) {
        const bool sends = operation.right == front::Right::Send;
        Response response =
            sends ? rejectedResponse(refusalOf(*failure)) : refusalResponse(refusalOf(*failure));
        response.offersBasic = route->anyBody && http::awaitsChallenge(request);
        return caller.answer(std::move(response));
    }
    if (const auto refusal = operation.isPublic() ? std::nullopt : checkCluster(request, caller))
        return caller.answer(operation.right == front::Right::Send ? rejectedResponse(*refusal)
                                                                   : refusalResponse(*refusal));
    // The leader works on a command's every byte, but only copies a payload.
    if (operation.effect != front::Effect::Flows && request.body.size() > http::commandBytesMax)
        return caller.refuse({413, "the body is larger than " + std::to_string(http::commandBytesMax) +
                                       " bytes, which only messages may be; split the request"});
    if (caller.client.isAudited(operation))
        beginAudit(*route, request, caller.client);
    if (const auto refusal = checkParameters(*route, request, limits_))
        return caller.refuse(*refusal);
    if (route->takesConsistency()) {
        if (const auto refusal = readBarrier(request, limits_, caller.barrier))
            return caller.refuse(*refusal);
    }
    if (route->method == Method::Get && !operation.byLeader && !operation.isPublic() &&
        request.prefersFresh())
        caller.barrier.level = raft::ReadLevel::Acknowledged;
    if (caller.barrier.level || caller.barrier.minSeq)
        return handleWhenFresh(*route, request, caller);
    route->handler(request, caller);
}

/// Refuses a request that is meant for another cluster, with a status after which clients try their next
/// node. A client that does not know the id yet, or knows the one from before a restore, gets it with the
/// answer. So does a page, which sends no header that needs a preflight until it knows that the nodes allow
/// it.
std::optional<Refusal> Api::checkCluster(const Request& request, const Caller& caller)
{
    const std::string_view named = request.header("x-dsmsg-expected-cluster");
    if (named.empty() && request.header("origin").empty())
        return std::nullopt;
    if (!named.empty() && named != "any") {
        ClusterId expected;
        if (!fromHex(named, expected))
            return Refusal{
                400, "X-Dsmsg-Expected-Cluster must be any, or 32 hexadecimal digits as nodes report them"};
        const ClusterId own = caller.client.cluster();
        if (own == expected)
            return std::nullopt;
        if (own.isZero())
            return Refusal{503, "this node belongs to no cluster yet; ask another node, or retry"};
        if (!messaging::sharedWith(expected, own))
            return Refusal{503, "this node belongs to another cluster (" + toHex(own) +
                                    ") than the one that the client has used (" + toHex(expected) +
                                    "), so nothing was done. Remove it from the client's addresses; if the "
                                    "cluster was replaced, restart the client"};
    }
    askingForCluster_.emplace(caller.to.connection, caller.to.request);
    return std::nullopt;
}

/// Answers a request that has no route: OPTIONS, or else with 404 or 405.
Response Api::otherMethod(const Request& request)
{
    std::vector<std::string_view> methods;
    std::string allow;
    for (const Route& route : allRoutes()) {
        if (!request.route || route.path != allRoutes()[*request.route].path)
            continue;
        methods.push_back(http::methodName(route.method));
        allow.append(methods.back()).append(route.method == Method::Get ? ", HEAD, " : ", ");
    }
    if (!methods.empty())
        allow += "OPTIONS";

    if (request.method == Method::Options)
        return Response{.status = 204, .allow = std::move(allow)};
    if (methods.empty())
        return refusalResponse({404, "there is nothing at " + request.path});
    Response response = refusalResponse({405, "use " + inWords(methods) + " here"});
    response.allow = std::move(allow);
    return response;
}

bool Api::takesAnyBody(const Request& request) const
{
    const Route* route = routeOf(request);
    return route != nullptr && route->anyBody;
}

bool Api::needsSignature(const Request& request) const
{
    const Route* route = routeOf(request);
    return route != nullptr && route->operation.right == front::Right::Signature;
}

Response Api::overloaded() const
{
    return rejectedResponse(
        {503, "too many messages from your address are waiting on this node; retry later"});
}

void Api::answer(ReplyTo to, Response response)
{
    if (askingForCluster_.erase({to.connection, to.request}) != 0)
        response.clusterId = node::clusterIdText(front_.feed().cluster());
    const std::size_t bytes = response.body.size();
    server_->answer(to, std::move(response));
    answers_.answered(bytes);
}

void Api::closed(front::ConnectionId connection)
{
    askingForCluster_.erase(askingForCluster_.lower_bound({connection, 0}),
                            askingForCluster_.lower_bound({connection + 1, 0}));
    answers_.forget(connection);
}

void Api::setAcceptor(std::shared_ptr<const net::AcceptorCounters> counters, std::size_t connectionsMax)
{
    accepting_ = std::move(counters);
    connectionsMax_ = connectionsMax;
    front_.setConnectionsMax(connectionsMax);
}

FrontFigures Api::figures() const
{
    const front::SubmissionQueue& submissions = front_.submissions();
    FrontFigures figures;
    figures.http = server_->counters();
    figures.http.unauthorized = front_.authenticator().rejected();
    figures.connections = {accepting_ ? accepting_->open.load() : server_->connectionCount(), connectionsMax_,
                           accepting_ ? accepting_->refused.load() : 0};
    figures.submissions = {submissions.waiting(), limits_.pendingSubmissionsMax, submissions.refused()};
    figures.submissionBytes = {submissions.waitingBytes(), limits_.pendingSubmissionBytesMax, 0};
    figures.queries = {front_.requests().open(), limits_.pendingQueriesMax, front_.requests().refused()};
    figures.subscribers = {front_.feed().subscriberCount(), limits_.subscribersMax, front_.feed().refused()};
    figures.longPolls = {front_.polls().waiting(), limits_.waitersMax, front_.polls().refused()};
    figures.observers = {observers_.count(), limits_.observersMax, observers_.refused()};
    if (rowsRead_ != nullptr) {
        figures.databaseRows = rowsRead_->ofDatabase;
        figures.ledgerRows = rowsRead_->ofLedger;
    }
    return figures;
}

} // namespace dsmsg::api
