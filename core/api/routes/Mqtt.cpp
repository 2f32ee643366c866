// SPDX-License-Identifier: GPL-3.0-or-later
//
// The HTTP routes for MQTT: its WebSocket, the retained messages, and the connected clients (MQTT.md).
#include "core/api/json/FilterReader.h"
#include "core/api/json/MessageJson.h"
#include "core/api/json/OkJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Paging.h"
#include "core/http/Server.h"
#include "core/http/ws/Upgrade.h"
#include "core/mqtt/Server.h"

namespace dsmsg::api {

namespace {

/// Renders a page of retained messages. Its cursor may be any bytes, so it is written in hex.
Response retainedResponse(const Caller& caller, const messaging::RetainedPage& page)
{
    OkJson json;
    json.key("messages").beginArray();
    std::optional<std::string> next = page.next;
    for (const Seq seq : page.seqs) {
        const auto read = caller.reader().bySeq(seq);
        if (!read)
            return refusalResponse(readRefusal(read.error()));
        const std::optional<messaging::StoredMessage>& stored = *read;
        if (!stored || stored->expired)
            continue;
        if (json.bytesWritten() >= listedBytesMax) {
            next = stored->message.recipient;
            break;
        }
        writeMessage<JsonWriter>(json, *stored);
    }
    json.endArray().field("next", next ? std::optional(QByteArray::fromStdString(*next).toHex().toStdString())
                                       : std::nullopt);
    return json.finish();
}

void writeClient(JsonWriter& json, const front::ConnectionView& connection,
                 const std::optional<mqtt::ClientView>& session, const mqtt::Broker& broker)
{
    constexpr std::size_t subscriptionsMax = 20;
    json.beginObject()
        .field("protocol", connection.protocol)
        .field("address", connection.address)
        .field("tls", connection.secure);
    if (session) {
        json.field("client_id", session->id)
            .field("token", session->token.empty() ? std::nullopt : std::optional(session->token))
            .field("version", session->version == mqtt::Version::V5     ? "5"
                              : session->version == mqtt::Version::V311 ? "3.1.1"
                                                                        : "3.1")
            .field("websocket", session->overWebSocket)
            .field("lasting", session->lasts)
            .field("filters", session->filters)
            .field("cursor", session->cursor);
        json.key("subscriptions").beginArray();
        for (const std::string& name : broker.subscriptionsOf(connection.id, subscriptionsMax))
            json.value(name);
        json.endArray();
    }
    json.endObject();
}

} // namespace

void openMqtt(const Request& request, const Caller& caller)
{
    auto terms = http::upgradeTerms(request, {http::mqttSubprotocol, http::mqtt31Subprotocol});
    if (const Refusal* refusal = std::get_if<Refusal>(&terms)) {
        Response response = refusalResponse(*refusal);
        response.offersWebSocket = refusal->status == 426;
        return caller.answer(std::move(response));
    }
    Response response{.status = 101};
    response.stream =
        caller.services.broker.open(caller.client.carrier(), mqtt::Carrier::WebSocket,
                                    request.isForeignPage ? request.header("origin") : std::string_view());
    response.webSocket = std::get<http::WebSocketTerms>(std::move(terms));
    caller.answer(std::move(response));
}

/// The cursor of a page reveals a topic, so the client must be able to read all that the filter matches.
void listRetained(const Request& request, const Caller& caller)
{
    std::size_t limit = 0;
    const auto query = readPageQuery(request, caller, limit);
    if (!query)
        return;
    std::vector<messaging::TopicFilter> filters{messaging::TopicFilter::all()};
    auto refusal = readFilter(*query, filters);
    if (const auto failure = refusal ? std::nullopt : caller.client.admitFilter(filters.front(), true))
        refusal = refusalOf(*failure);
    if (refusal)
        return caller.refuse(*refusal);
    const QByteArray from =
        QByteArray::fromHex(QByteArray::fromStdString(std::string(query->find("from").value_or(""))));
    caller.ask(replica::FindRetained{filters.front(), from.toStdString(), limit},
               [caller](const messaging::RetainedPage& page) { return retainedResponse(caller, page); });
}

void listClients(const Request& request, const Caller& caller)
{
    std::size_t limit = 0;
    const auto query = readPageQuery(request, caller, limit);
    if (!query)
        return;
    const std::string_view search = query->find("search").value_or("");
    const auto after = decodeCounter(query->find("after").value_or("0"));
    if (!after)
        return caller.refuse({400, "after must be the value of next from the previous page"});
    OkJson json;
    json.field("node_id", caller.services.nodeId).key("clients").beginArray();
    std::map<std::string_view, std::uint64_t> counts{
        {"http", 0}, {"events", 0}, {"websocket", 0}, {"mqtt", 0}};
    std::size_t matching = 0;
    std::size_t following = 0;
    front::ConnectionId last = 0;
    std::vector<front::ConnectionView> connections = caller.services.server->connections();
    std::ranges::move(caller.services.mqttServer.connections(), std::back_inserter(connections));
    std::ranges::sort(connections, {}, &front::ConnectionView::id); // the oldest first
    for (const front::ConnectionView& connection : connections) {
        ++counts[connection.protocol];
        const auto session = caller.services.broker.view(connection.id);
        const bool matches = connection.address.contains(search) || connection.protocol == search ||
                             (session && session->id.contains(search));
        matching += matches ? 1 : 0;
        if (!matches || connection.id <= *after || following++ >= limit)
            continue;
        writeClient(json, connection, session, caller.services.broker);
        last = connection.id;
    }
    json.endArray().field("next", following > limit ? std::optional(std::to_string(last)) : std::nullopt);
    json.field("matching", matching).key("counts").beginObject();
    for (const auto& [protocol, count] : counts)
        json.field(protocol, count);
    json.endObject();
    caller.answer(json.finish());
}

} // namespace dsmsg::api
