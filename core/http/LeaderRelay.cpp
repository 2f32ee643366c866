// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/LeaderRelay.h"

#include <QPointer>
#include <QTimer>

#include "core/base/Cbor.h"

namespace dsmsg::http {

namespace {

constexpr std::size_t pathsAtLimit = 4;
constexpr std::chrono::seconds patience{5};
constexpr std::chrono::milliseconds pause{50};

std::string encode(const Request& request)
{
    CborWriter out(request.body.size() + 256);
    out.unsignedInteger(static_cast<std::uint64_t>(request.method));
    for (const std::string_view text :
         {std::string_view(request.path), std::string_view(request.rawPath), std::string_view(request.query),
          request.header("content-type"), request.body})
        out.bytes(text);
    return out.take();
}

std::string encode(const messaging::Credential& credential)
{
    CborWriter out(64);
    out.unsignedInteger(static_cast<std::uint64_t>(credential.kind));
    out.bytes(*credential.secretHash);
    return out.take();
}

/// `data` must outlive the request. A node of an earlier version sends no credential: it has judged itself.
std::optional<Request> decodeRequest(std::string_view data, messaging::Credential& credential)
{
    CborReader in(data);
    Request request;
    const std::uint64_t method = in.unsignedInteger();
    request.method = method > std::uint64_t(Method::Put) ? Method::Other : static_cast<Method>(method);
    request.path = in.bytes();
    request.rawPath = in.bytes();
    request.query = in.bytes();
    request.headers.emplace_back("content-type", in.bytes());
    request.body = in.bytes();
    using Kind = messaging::Credential::Kind;
    credential.kind = Kind::Vouched;
    if (!in.finished()) {
        const std::uint64_t kind = in.unsignedInteger();
        credential = {kind > std::uint64_t(Kind::Vouched) ? Kind::None : static_cast<Kind>(kind),
                      std::string(in.bytes())};
    }
    return in.finished() ? std::optional(std::move(request)) : std::nullopt;
}

std::string encode(const Response& response)
{
    CborWriter out(response.body.size() + 32);
    out.unsignedInteger(static_cast<std::uint64_t>(response.status));
    out.bytes(response.body);
    return out.take();
}

std::optional<Response> decodeResponse(std::string_view data)
{
    CborReader in(data);
    Response response;
    response.status = static_cast<int>(in.unsignedInteger());
    response.body = in.bytes();
    if (response.status == 503)
        response.retryAfter = retryAfterSeconds;
    return in.finished() ? std::optional(std::move(response)) : std::nullopt;
}

} // namespace

LeaderRelay::LeaderRelay(node::Gateway& gateway, AnswerSink& sink, const HttpLimits& limits,
                         Departures& departures, Dispatch dispatch)
    : gateway_(gateway)
    , sink_(sink)
    , limits_(limits)
    , departures_(departures)
    , dispatch_(std::move(dispatch))
{
    gateway_.setRequestReceiver([self = QPointer<LeaderRelay>(this)](
                                    const std::string& request, std::function<void(std::string)> answer) {
        if (self)
            self->serve(request, std::move(answer));
    });
}

void LeaderRelay::serve(std::string_view data, std::function<void(std::string)> answer)
{
    messaging::Credential credential;
    const auto request = decodeRequest(data, credential);
    if (!request)
        return answer(encode(refusalResponse({400, "a node sent a request that is damaged"})));
    const auto open = std::make_shared<Open>();
    open->peer = std::move(answer);
    dispatch_(*request, {noConnection, open_.add(open)}, credential);
}

void LeaderRelay::carry(const Request& request, By by, ReplyTo to, const Visitor& visitor)
{
    // The idle workers of one queue leave room for its settlements, and for other queues.
    const std::size_t perPath = limits_.pendingQueriesMax + limits_.waitersMax;
    const auto others = byPath_.find(request.path);
    if ((others != byPath_.end() && others->second >= perPath) || open_.size() >= pathsAtLimit * perPath ||
        bytes_ + request.body.size() > limits_.pendingSubmissionBytesMax)
        return sink_.answer(to, refusalResponse({503, "too many orders wait on this node; retry later"}));
    ++byPath_[request.path];
    const auto open = std::make_shared<Open>();
    open->request = request;
    open->body = request.body;
    open->request.body = open->body;
    open->to = to;
    open->left = departures_.watch(to.connection);
    open->by = by;
    open->credential = visitor.credential();
    open->judged = visitor.kind() != Visitor::Kind::Guest;
    open->since = std::chrono::steady_clock::now();
    open->deadline = open->since + patience;
    open->query = request.query;
    bytes_ += open->body.size();
    tryHere(open_.add(open));
}

void LeaderRelay::tryHere(std::uint64_t place)
{
    if (const auto* found = open_.find(place)) {
        const auto open = *found; // it may be answered, and gone, within the call
        dispatch_(open->request, {noConnection, place}, open->credential);
    }
}

void LeaderRelay::answered(std::uint64_t place, Response response)
{
    const auto* found = open_.find(place);
    if (found == nullptr)
        return;
    const auto open = *found;
    if (open->peer) {
        open_.take(place);
        open->peer(encode(response));
    } else if (response.status == waitsOn) {
        waitOn(place);
    } else if (response.status == 307) {
        open->redirect = std::move(response);
        gateway_.ask(node::AskLeader{encode(open->request), encode(open->credential), open->judged},
                     [self = QPointer<LeaderRelay>(this), place](const Result<std::string>& answer) {
                         if (self)
                             self->told(place, answer);
                     });
    } else if (response.status == 503 && open->by == By::Leader) {
        tryAgain(place, std::move(response));
    } else {
        finish(place, std::move(response));
    }
}

void LeaderRelay::told(std::uint64_t place, const Result<std::string>& answer)
{
    const auto* found = open_.find(place);
    if (found == nullptr)
        return;
    const bool repeatable = (*found)->by == By::Leader;
    if (!answer && answer.error().kind == Error::Kind::Refused)
        return finish(place, (*found)->redirect);
    if (!answer) {
        const bool left = answer.error().kind != Error::Kind::NotFound;
        Response response = refusalResponse({503, answer.error().text});
        return left && !repeatable ? finish(place, std::move(response))
                                   : tryAgain(place, std::move(response));
    }
    auto response = decodeResponse(*answer);
    if (!response)
        response = refusalResponse({503, "the leader's answer is damaged"});
    if (response->status == waitsOn)
        waitOn(place);
    else if (response->status == 307)
        tryAgain(place, refusalResponse({503, "the leader changes; try again in a moment"}));
    else if (response->status == 503 && repeatable)
        tryAgain(place, std::move(*response));
    else
        finish(place, std::move(*response));
}

void LeaderRelay::tryAgain(std::uint64_t place, Response otherwise)
{
    if (std::chrono::steady_clock::now() >= (*open_.find(place))->deadline)
        return finish(place, std::move(otherwise));
    QTimer::singleShot(pause, this, [this, place] { tryHere(place); });
}

Departures::Flag LeaderRelay::watch(std::uint64_t place, const VisitorPtr& visitor)
{
    const auto* found = open_.find(place);
    if (found == nullptr)
        return nullptr;
    const Open& open = **found;
    return open.left && open.left->load() ? open.left : departures_.watch(open.to.connection, visitor);
}

void LeaderRelay::waitOn(std::uint64_t place)
{
    const auto open = *open_.find(place);
    if (open->left->load())
        return finish(place, {});
    const auto now = std::chrono::steady_clock::now();
    const std::chrono::duration<double> waited = now - open->since;
    open->deadline = now + patience;
    open->request.query =
        open->query + (open->query.empty() ? "" : "&") + "waited=" + std::to_string(waited.count());
    tryHere(place);
}

void LeaderRelay::finish(std::uint64_t place, Response response)
{
    const auto open = open_.take(place);
    bytes_ -= (*open)->body.size();
    if (--byPath_[(*open)->request.path] == 0)
        byPath_.erase((*open)->request.path);
    sink_.answer((*open)->to, std::move(response));
}

} // namespace dsmsg::http

#include "moc_LeaderRelay.cpp"
