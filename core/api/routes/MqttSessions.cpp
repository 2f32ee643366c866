// SPDX-License-Identifier: GPL-3.0-or-later
//
// The routes by which an operator sees and ends MQTT sessions and connections (MQTT.md).
#include "core/api/json/OkJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Paging.h"
#include "core/api/routes/Steering.h"
#include "core/mqtt/Broker.h"
#include "core/mqtt/Lanes.h"

namespace dsmsg::api {

namespace {

/// Counting backlogs blocks the other clients. This limits the time of one count, and that of a page.
constexpr Milliseconds backlogTimeMax{20};

/// Counts what the session would get if it resumed now. Shared subscriptions count in their queues.
Result<void> writeBacklog(JsonWriter& json, const replica::SessionPage::Entry& session, const Caller& caller)
{
    const messaging::TokenPtr owner =
        caller.services.front.authenticator().access().named(session.head.owner.token);
    const Seq tail = caller.client.lastSeq();
    const mqtt::Settings& settings = caller.services.broker.settings();
    mqtt::Lanes lanes;
    lanes.begin({session.head.client, tail, 0, settings.urgent}, &session.progress, false);
    for (const messaging::Subscription& subscription : session.subscriptions) {
        if (!subscription.isShared() && subscription.qos > 0)
            lanes.subscribe(subscription);
    }
    std::uint64_t backlog = 0;
    for (const messaging::OpenDelivery& open : session.progress.open)
        backlog += open.qos > 0 ? 1U : 0U;
    std::uint64_t overflow = 0;
    const Instant end = caller.services.clock.now() + backlogTimeMax;
    const mqtt::Inflow* counted = nullptr;
    for (std::uint64_t inLane = 0; !lanes.next(tail).isIdle() && caller.services.clock.now() < end;) {
        mqtt::Inflow& lane = lanes.next(tail);
        inLane = std::exchange(counted, &lane) == &lane ? inLane : 0;
        lane.lossesFound(); // a count needs no search for them
        if (auto read = lane.read(caller.reader(), tail); !read)
            return read;
        for (auto next = lanes.peek(lane); next; lane.pop(), next = lanes.peek(lane)) {
            const mqtt::ItemPtr& item = next->item;
            if (item && (!owner || owner->mayRead(item->topic) ||
                         owner->may(messaging::Act::Read, item->topic, session.head.client)))
                ++(settings.backlogMax > 0 && ++inLane > settings.backlogMax ? overflow : backlog);
        }
    }
    json.field("backlog", backlog)
        .field("overflow", overflow)
        .field("backlog_complete", lanes.next(tail).isIdle());
    return {};
}

Response sessionsResponse(const Caller& caller, const replica::SessionPage& page)
{
    const Instant end = caller.services.clock.now() + backlogTimeMax;
    OkJson json;
    json.key("sessions").beginArray();
    std::optional<std::string> next;
    for (const replica::SessionPage::Entry& session : page.sessions) {
        const messaging::SessionHead& head = session.head;
        const std::string_view owner = head.owner.token;
        const bool isAway = head.link.run == 0;
        json.beginObject()
            .field("id", head.client)
            .field("user",
                   owner.substr(owner.starts_with(messaging::userPrefix) ? messaging::userPrefix.size() : 0))
            .field("connected", !isAway)
            .field("offline_since", isAway ? std::optional(head.offlineSince) : std::nullopt)
            .field("expires", isAway ? std::optional(head.ends()) : std::nullopt);
        if (const auto written = writeBacklog(json, session, caller); !written)
            return refusalResponse(readRefusal(written.error()));
        json.key("filters").beginArray();
        for (const messaging::Subscription& subscription : session.subscriptions)
            json.value(subscription.name);
        json.endArray().endObject();
        next = page.more || &session != &page.sessions.back() ? std::optional(head.client) : std::nullopt;
        if (caller.services.clock.now() >= end)
            break;
    }
    json.endArray().field("next", next);
    return json.finish();
}

constexpr std::array<std::string_view, 1> clientIdName{"id"};
constexpr const char* noClientId = "give the client id as id";

} // namespace

void listSessions(const Request& request, const Caller& caller)
{
    std::size_t limit = 0;
    if (const auto query = readPageQuery(request, caller, limit))
        caller.ask(replica::FindSessions{query->findText("id"), query->findText("after").value_or(""), limit},
                   [caller](const replica::SessionPage& page) { return sessionsResponse(caller, page); });
}

void deleteSession(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    const auto id = Query::parse(request.query, caller.limits().queryPairsMax)->findText("id");
    if (!id)
        return caller.refuse({400, noClientId});
    const auto end = [caller, client = *id](const replica::SessionPage& page) {
        if (page.sessions.empty())
            return caller.refuse(
                {404, "there is no session with this client id; see dsmsg mqtt session list"});
        caller.services.broker.dismiss(client);
        caller.client.withBriefSession(
            client, {}, front::Client::Retain::No,
            caller.then([caller](front::Done) { caller.answer(OkJson().finish()); }));
    };
    caller.client.catchUp(caller.then(
        [caller, id, end](front::Done) { caller.client.ask(replica::FindSessions{id}, caller.then(end)); }));
}

void closeMqttClient(const Request& request, const Caller& caller)
{
    JsonValue given;
    std::string id;
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readArguments(request.body, caller.limits(), clientIdName, {&given, 1});
    if (!refusal)
        refusal = readText("id", given, caller.limits().nameBytesMax, id);
    if (refusal || id.empty())
        return caller.refuse(refusal.value_or(Refusal{400, noClientId}));
    OkJson json;
    json.field("closed", caller.services.broker.dismiss(id));
    caller.answer(json.finish());
}

void listClosedClients(const Request& request, const Caller& caller)
{
    std::size_t limit = 0;
    const auto query = readPageQuery(request, caller, limit);
    if (!query)
        return;
    const auto id = query->find("id");
    const auto offset = decodeCounter(query->find("offset").value_or("0"));
    if (!offset)
        return caller.refuse({400, "offset must be a whole number, 0 or more"});
    std::size_t matching = 0;
    OkJson json;
    json.field("node_id", caller.services.nodeId).key("clients").beginArray();
    for (const mqtt::Incident& one : caller.services.broker.incidents().all()) {
        if (one.client != id.value_or(one.client))
            continue;
        ++matching;
        if (matching <= *offset || matching - *offset > limit)
            continue;
        json.beginObject().field("id", one.client).field("user", one.user).field("address", one.address);
        json.field("at", one.at)
            .field("what", one.isLoss() || one.kind == mqtt::Incident::skipped ? "dropped" : one.kind)
            .field("reason", one.reason);
        json.field("count", one.count).endObject();
    }
    json.endArray().field("matching", matching);
    caller.answer(json.finish());
}

} // namespace dsmsg::api
