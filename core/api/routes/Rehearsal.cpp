// SPDX-License-Identifier: GPL-3.0-or-later
//
// POST /settings/check judges a request that would change settings. The request's own handler reads it, and
// the front checks its rights. It then comes here instead of going to the leader. A release before 1.2 has no
// such route, so it cannot mistake a check for a change.
#include <array>
#include <map>

#include "core/api/json/MessageJson.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/json/RequestTables.h"
#include "core/api/routes/Handlers.h"
#include "core/base/Cron.h"
#include "core/http/MethodName.h"
#include "core/queues/dispatch/Scheduler.h"
#include "core/queues/dispatch/kinds/EndpointCeilings.h"
#include "core/replica/Levels.h"

namespace dsmsg::api {

namespace {

/// These handlers change nothing except by a request for the leader.
constexpr std::array rehearsable{changeQueue, changeGroup,    setSchedule,    createHook,
                                 changeHook,  createEndpoint, changeEndpoint, setRetention,
                                 setRoom,     createToken,    changeToken,    rotateToken};

/// The request that is judged, and what the judge must know.
struct Rehearsed
{
    Rehearsed(Caller asking, const Request& request, Handler ofRoute)
        : caller(std::move(asking))
        , kept(request)
        , handler(ofRoute)
    {
    }

    Caller caller;
    http::KeptRequest kept;
    Handler handler;
    raft::Configuration members{};
    bool knowsQueue = false; ///< the two members below are those of the queue that it changes
    messaging::QueueRule rule{};
    bool hasJobs = false;
};

/// The answer to a request that passes. Each function returns why the leader would refuse its request.
class Rehearsal
{
public:
    explicit Rehearsal(const Rehearsed& known)
        : known_(known)
    {
    }

    Response answer(const replica::LeaderRequest& request)
    {
        std::optional<Error> why;
        json_.key("settings").beginObject();
        if (const auto* queue = std::get_if<queues::ChangeQueue>(&request))
            why = queue->endpoint ? judgeEndpoint(*queue) : judgeQueue(*queue);
        else if (const auto* schedule = std::get_if<queues::ChangeSchedule>(&request))
            why = judgeSchedule(*schedule);
        else if (const auto* hook = std::get_if<replica::ChangeHook>(&request))
            why = judgeToken(hook->resolved(access(), now()));
        else if (const auto* amend = std::get_if<replica::AmendToken>(&request))
            why = judgeToken(amend->resolved(access(), now()));
        else if (const auto* creation = std::get_if<replica::ChangeToken>(&request))
            why = judgeNewToken(*creation);
        else if (const auto* rule = std::get_if<replica::SetRetention>(&request))
            writeMembers(json_, rule->rule);
        else if (const auto* room = std::get_if<replica::SetRoom>(&request))
            writeMembers(json_, room->room);
        if (why)
            return why->kind == Error::Kind::Refused ? refusalResponse({409, why->text})
                                                     : errorResponse(*why);
        json_.endObject().key("differing").beginArray();
        for (const std::string_view name : differing_)
            json_.value(name);
        json_.endArray();
        return json_.finish();
    }

private:
    const messaging::Access& access() const { return known_.caller.services.front.authenticator().access(); }
    UnixTime now() const { return known_.caller.services.clock.wall(); }

    /// Writes what `after` shows, and notes its secrets that `before` does not have.
    void show(messaging::RecordView before, messaging::RecordView after)
    {
        writeMembers(json_, after);
        for (const messaging::Field& field : after.fields()) {
            const messaging::FieldValue value = after[field];
            const auto* secret = std::get_if<std::string*>(&value);
            if (field.use == messaging::Use::Give && secret != nullptr &&
                **secret != *std::get<std::string*>(before[field]))
                differing_.push_back(field.name);
        }
    }

    std::optional<Error> judgeQueue(const queues::ChangeQueue& request)
    {
        if (request.group) {
            writeMembers(json_, request.group->values);
            return std::nullopt;
        }
        const messaging::QueueRule rule = request.rule.appliedTo(known_.rule);
        if (rule.filter != known_.rule.filter && known_.hasJobs)
            return Error{Error::Kind::Refused,
                         "the queue has jobs, which a filter change would lose. Settle or purge "
                         "them first"};
        writeMembers(json_, rule);
        return std::nullopt;
    }

    static std::map<std::string, std::string> headersOf(const messaging::Endpoint& endpoint)
    {
        std::map<std::string, std::string> headers;
        for (std::size_t i = 0; i + 1 < endpoint.headers.size(); i += 2)
            headers[endpoint.headers[i]] = endpoint.headers[i + 1];
        return headers;
    }

    std::optional<Error> judgeEndpoint(const queues::ChangeQueue& request)
    {
        const messaging::QueueRule& known = known_.rule;
        const auto before = known.isEndpoint() ? messaging::Endpoint::decoded(known.endpoint)
                                               : messaging::Endpoint{.secret = request.endpoint->firstSecret};
        const auto rule =
            request.rule.appliedTo(known.isEndpoint() ? known : messaging::usualEndpointRule(request.queue));
        const messaging::Endpoint endpoint = request.endpoint->settings.appliedTo(before);
        show(before, endpoint);
        writeMembers(json_, {requests::endpointRule, &rule});
        if (headersOf(before) != headersOf(endpoint))
            differing_.emplace_back("headers");
        return queues::whyNotSetEndpoint(known_.caller.client.principal().token(), known, before, rule,
                                         endpoint);
    }

    std::optional<Error> judgeSchedule(const queues::ChangeSchedule& request)
    {
        const auto schedule = queues::scheduleOf(*request.schedule);
        if (!schedule)
            return schedule.error();
        writeMembers(json_, *schedule);
        writeTemplate(json_.key("message"), schedule->message);
        // An interval ignores the time zone, but a wrong one is a mistake all the same.
        const auto ticks = Cron::parse(schedule->every > Duration::zero() ? "* * * * *" : schedule->cron,
                                       schedule->timezone);
        return ticks ? std::nullopt : std::optional(ticks.error());
    }

    /// Also for the token of a hook.
    std::optional<Error> judgeToken(const Result<messaging::SetToken>& order)
    {
        if (!order)
            return order.error();
        const messaging::Token& token = *order->token;
        const messaging::TokenPtr known =
            token.hook ? access().hookNamed(token.hookName()) : access().named(token.name);
        if (token.hook) {
            json_.field("to", token.grants.front().names);
            show(*(known ? *known : token).hook, *token.hook);
            return std::nullopt;
        }
        writeMembers(json_, token);
        if (known && known->secretHash != token.secretHash)
            differing_.emplace_back("token");
        return std::nullopt;
    }

    /// Any token may be the first here, because the client may create an administrator before it.
    std::optional<Error> judgeNewToken(const replica::ChangeToken& request)
    {
        return judgeToken(access().open() ? request.order : request.resolved(access(), now()));
    }

    const Rehearsed& known_;
    OkJson json_;
    std::vector<std::string_view> differing_;
};

using RehearsedPtr = std::shared_ptr<Rehearsed>;

void rehearse(const RehearsedPtr& known);

/// Asks the leader for the present state of the queue, and begins again.
void rehearseWithQueue(const RehearsedPtr& known, const std::string& name)
{
    known->caller.client.forwarded().administer(
        queues::ShowQueues{name}, [known](const front::Outcome<queues::QueueReport>& report) {
            if (const auto* failure = std::get_if<front::Failure>(&report))
                return known->caller.refuse(refusalOf(*failure));
            const queues::QueueSummary& queue = std::get<0>(report).queues.front();
            known->knowsQueue = true;
            known->rule = queue.rule;
            known->hasJobs = queue.ready + queue.leased + queue.delayed + queue.dead + queue.blocked > 0;
            rehearse(known);
        });
}

void rehearse(const RehearsedPtr& known)
{
    const Caller& caller = known->caller;
    const auto judge = [known](const replica::LeaderRequest& request) {
        const Need need = replica::needOf(request);
        if (known->members.level != 0 && !replica::isMetBy(need, known->members))
            return known->caller.refuse(
                {409, std::string(need.field) + " needs an upgrade of every node first"});
        const auto* change = std::get_if<queues::ChangeQueue>(&request);
        if (change != nullptr && !known->knowsQueue &&
            (change->endpoint ? change->endpoint->firstSecret.empty() : change->setsFilter()))
            return rehearseWithQueue(known, change->queue);
        known->caller.answer(Rehearsal(*known).answer(request));
    };
    known->handler(known->kept.request, {caller.services, caller.to, caller.client.rehearsing(judge)});
}

/// Turns `request` into the one that its body describes, and finds the handler of that.
std::optional<Refusal> readRehearsed(Request& request, const HttpLimits& limits, Handler& handler)
{
    constexpr std::array<std::string_view, 3> names{"route", "name", "body"};
    std::array<JsonValue, names.size()> values;
    std::string wanted;
    const std::array<std::string*, 2> texts{&wanted, &request.segment};
    auto refusal = readArguments(request.body, limits, names, values);
    for (std::size_t i = 0; i < texts.size() && !refusal; ++i)
        refusal = readText(names.at(i), values.at(i), limits.nameBytesMax, *texts.at(i));
    if (refusal)
        return refusal;
    if (!values.back().missing() && values.back().kind != JsonKind::Object)
        return Refusal{400, "body must be an object: the body of the request to check"};
    request.body = values.back().missing() ? "{}" : values.back().raw;
    for (const Route& route : allRoutes()) {
        if (std::ranges::count(rehearsable, route.handler) > 0 &&
            wanted == std::string(http::methodName(route.method)).append(" ").append(route.path)) {
            request.method = route.method;
            handler = route.handler;
            return std::nullopt;
        }
    }
    return Refusal{400, "route must be one that changes settings, such as \"PUT /queue/{name}\""};
}

} // namespace

void checkSettings(const Request& request, const Caller& caller)
{
    Request rehearsed = request;
    Handler handler = nullptr;
    if (const auto refusal = readRehearsed(rehearsed, caller.limits(), handler))
        return caller.refuse(*refusal);
    const auto known = std::make_shared<Rehearsed>(caller, rehearsed, handler);
    caller.client.catchUp([known](const front::Outcome<front::Done>& outcome) {
        if (const auto* failure = std::get_if<front::Failure>(&outcome))
            return known->caller.refuse(refusalOf(*failure));
        known->caller.client.describeNode([known](const front::Outcome<front::NodeInfo>& node) {
            if (const auto* failure = std::get_if<front::Failure>(&node))
                return known->caller.refuse(refusalOf(*failure));
            known->members = std::get<0>(node).members;
            rehearse(known);
        });
    });
}

} // namespace dsmsg::api
