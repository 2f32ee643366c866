// SPDX-License-Identifier: GPL-3.0-or-later
#include <QByteArray>
#include <array>
#include <charconv>

#include "core/base/Json.h"
#include "core/base/JsonWriter.h"
#include "core/http/MemberChanges.h"
#include "core/http/OrderReader.h"
#include "core/http/Query.h"
#include "core/http/routes/Handlers.h"
#include "core/http/routes/LeaderOrder.h"
#include "core/http/routes/Steering.h"
#include "core/messaging/Snapshot.h"

namespace dsmsg::http {

namespace {

Response membersResponse(const raft::Configuration& configuration)
{
    Response response;
    JsonWriter json(response.body);
    json.beginObject().field("status", "ok");
    writeMembers(json, configuration);
    json.endObject();
    return response;
}

} // namespace

void listMembers(const Request&, const Caller& caller)
{
    if (const auto refusal = removedRefusal(caller))
        return caller.refuse(*refusal);
    caller.ask(node::GetStatus{},
               [](const node::NodeStatus& status) { return membersResponse(status.raft.configuration); });
}

void changeMembers(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    // What the body names by id is looked up in the members as they are now.
    caller.gateway().ask(node::GetStatus{}, [caller, request = request, body = std::string(request.body)](
                                                const node::NodeStatus& status) {
        std::vector<raft::MemberChange> changes;
        if (const auto refusal = readMemberChanges(body, caller.limits(), status.raft.configuration, changes))
            return caller.refuse(*refusal);
        giveOrder(request, caller, replica::ChangeMembers{std::move(changes)}, membersResponse);
    });
}

void removeMember(const Request& request, const Caller& caller)
{
    constexpr std::array<std::string_view, 1> parameters{"id"};
    if (const auto refusal = changeRefusal(request, caller, parameters))
        return caller.refuse(*refusal);
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const auto id = query->find("id");
    if (!id)
        return caller.refuse({400, "say which member: DELETE /cluster/members?id=n3"});
    const raft::MemberChange change{raft::MemberChange::Kind::Remove,
                                    {{}, std::string(*id), {}, raft::MemberRole::Voter, {}}};
    giveOrder(request, caller, replica::ChangeMembers{{change}}, membersResponse);
}

/// To the node of that id, or to the most advanced voter.
void transferLeadership(const Request& request, const Caller& caller)
{
    constexpr std::array<std::string_view, 1> names{"to"};
    std::array<JsonValue, 1> values;
    const std::string_view body = request.body.empty() ? "{}" : request.body;
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    if (const auto refusal = readOrder(body, caller.limits(), names, values))
        return caller.refuse(*refusal);
    const auto successor = values[0].missing()                  ? std::optional(std::string())
                           : values[0].kind == JsonKind::String ? decodeString(values[0].raw)
                                                                : std::nullopt;
    if (!successor)
        return caller.refuse({400, "to must be the id of a node"});
    giveOrder(request, caller, replica::TransferLeadership{*successor}, membersResponse);
}

/// This node makes its state durable and forgets the log before it.
void compactLog(const Request& request, const Caller& caller)
{
    if (const auto refused = steeringRefusal(request, caller.services.allowedOrigins))
        return caller.refuse(*refused);
    if (const auto refusal = checkNoArguments(request, caller.limits()))
        return caller.refuse(*refusal);
    caller.ask(replica::CompactLog{}, [](const Result<LogIndex>& first) {
        if (!first)
            return orderFailed(first.error());
        Response response;
        JsonWriter(response.body)
            .beginObject()
            .field("status", "ok")
            .field("first_log_index", *first)
            .endObject();
        return response;
    });
}

/// The next piece of this node's applied state (messaging/Snapshot.h), for a backup.
void readState(const Request& request, const Caller& caller)
{
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const std::string_view text = query ? query->find("after").value_or("0") : "?";
    const auto after = decodeCounter(text);
    if (!after)
        return caller.refuse({400, "after must be a seq"});
    caller.ask(node::ReadState{Seq(*after)}, [](const Result<std::string>& chunk) {
        if (!chunk)
            return orderFailed(chunk.error());
        Response response;
        const QByteArray bytes =
            QByteArray::fromRawData(chunk->data(), static_cast<qsizetype>(chunk->size()));
        JsonWriter(response.body)
            .beginObject()
            .field("status", "ok")
            .field("chunk", bytes.toBase64().toStdString())
            .endObject();
        return response;
    });
}

} // namespace dsmsg::http
