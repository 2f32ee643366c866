// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/Router.h"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "core/http/OutcomeJson.h"
#include "core/http/Query.h"
#include "core/http/access/Audit.h"

namespace dsmsg::http {

namespace {

/// What `path` has in place of the {name} in `pattern`; empty: it is another path.
std::string_view segmentIn(std::string_view path, std::string_view pattern)
{
    const std::size_t open = pattern.find('{');
    const std::size_t close = pattern.find('}', open);
    const std::string_view before = pattern.substr(0, open);
    const std::string_view after = pattern.substr(close + 1);
    if (path.size() < before.size() + after.size() || !path.starts_with(before) || !path.ends_with(after))
        return {};
    path.remove_prefix(before.size());
    path.remove_suffix(after.size());
    return path.find('/') == std::string_view::npos ? path : std::string_view();
}

/// A segment is percent-decoded after the path was taken apart: a name with a slash is a name.
bool leadsTo(const Request& request, const Route& route)
{
    return route.path.find('{') == std::string_view::npos ? route.path == request.path
                                                          : !segmentIn(request.rawPath, route.path).empty();
}

bool takes(const Route& route, Method method)
{
    return route.method == method || (route.method == Method::Get && method == Method::Head);
}

std::string_view nameOf(Method method)
{
    switch (method) {
    case Method::Post:
        return "POST";
    case Method::Delete:
        return "DELETE";
    case Method::Put:
        return "PUT";
    default:
        return "GET";
    }
}

/// "GET, POST or DELETE"
std::string inWords(const std::vector<std::string_view>& names)
{
    std::string text;
    for (std::size_t i = 0; i < names.size(); ++i)
        text.append(i == 0 ? "" : i + 1 == names.size() ? " or " : ", ").append(names[i]);
    return text;
}

/// A node whose answer may look like the whole and be old or a part (node/MembershipStatus.h) does not answer
/// reads of messages. It says so with 503, which clients take as "ask another node". What a node says of
/// itself is not held back, nor are changes, which find their way to the leader.
bool readsMessages(const Route& route)
{
    return route.right == Right::Read || route.right == Right::ReadAll ||
           (route.right == Right::Consume && route.method == Method::Get);
}

/// Whoever changes the cluster is noted, but for an open one, where nobody has a name; there it begins with
/// the first token.
bool isNoted(const Route& route, const Visitor& by)
{
    const bool changes =
        route.method != Method::Get &&
        (route.right == Right::Administer || route.right == Right::Join || route.right == Right::Disturb);
    return changes && (by.kind() != Visitor::Kind::Anybody || route.path == "/tokens");
}

} // namespace

bool Router::offers(const Route& route) const
{
    return route.right != Right::Disturb || services_.gateway.takesFaults();
}

const Route* Router::find(const Request& request) const
{
    const auto isMeant = [&](const Route& route) {
        return takes(route, request.method) && leadsTo(request, route) && offers(route);
    };
    const auto found = std::ranges::find_if(allRoutes(), isMeant);
    return found == allRoutes().end() ? nullptr : &*found;
}

bool Router::takesAnyBody(const Request& request) const
{
    const Route* route = find(request);
    return route != nullptr && route->anyBody;
}

bool Router::isPublic(const Request& request) const
{
    const Route* route = find(request);
    return route == nullptr || route->isPublic();
}

void Router::dispatch(const Request& request, ReplyTo to, VisitorPtr visitor) const
{
    const Caller caller{services_, to, std::move(visitor)};
    const Route* route = find(request);
    if (route == nullptr)
        return refuseMethod(request, caller);
    std::optional<Request> named; // copied only where a name is to be added
    if (route->path.find('{') != std::string_view::npos) {
        auto decoded = decodePercent(segmentIn(request.rawPath, route->path));
        if (!decoded)
            return caller.refuse({400, decoded.error().text});
        named = request;
        named->segment = std::move(*decoded);
    }
    if (const auto refusal =
            caller.visitor->refusal(*route, named ? std::string_view(named->segment) : std::string_view()))
        return caller.answer(route->right == Right::Send ? rejectedResponse(*refusal)
                                                         : refusalResponse(*refusal));
    if (readsMessages(*route)) {
        if (const auto membership = services_.gateway.membership(); !membership.mayBeRead())
            return caller.refuse({503, node::readRefusal(membership.kind)});
        services_.gateway.stateRead();
    }
    if (isNoted(*route, *caller.visitor) && to.connection != LeaderRelay::noConnection)
        services_.audit.expect(request, *caller.visitor, to);
    if (route->by != By::ThisNode && caller.passesOn() && to.connection != LeaderRelay::noConnection)
        return services_.relay.carry(request, route->by, to, *caller.visitor);
    route->handler(named ? *named : request, caller);
}

void Router::refuseMethod(const Request& request, const Caller& caller) const
{
    std::vector<std::string_view> methods;
    std::string allow;
    for (const Route& route : allRoutes()) {
        if (!leadsTo(request, route) || !offers(route))
            continue;
        methods.push_back(nameOf(route.method));
        allow.append(methods.back()).append(route.method == Method::Get ? ", HEAD, " : ", ");
    }
    if (!methods.empty())
        allow += "OPTIONS";
    if (request.method == Method::Options)
        return caller.answer(Response{.status = 204, .allow = std::move(allow)});
    if (methods.empty())
        return caller.refuse({404, "there is nothing at " + request.path});
    Response response = refusalResponse({405, "use " + inWords(methods) + " here"});
    response.allow = std::move(allow);
    caller.answer(std::move(response));
}

} // namespace dsmsg::http
