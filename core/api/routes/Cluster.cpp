// SPDX-License-Identifier: GPL-3.0-or-later
#include <QByteArray>
#include <array>
#include <charconv>

#include "core/api/QueryFlag.h"
#include "core/api/json/ArgumentReader.h"
#include "core/api/json/MemberChanges.h"
#include "core/api/json/OkJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"
#include "core/base/Json.h"
#include "core/state/snapshots/Snapshot.h"

namespace dsmsg::api {

namespace {

Response membersResponse(const raft::Configuration& configuration)
{
    OkJson json;
    writeMembers(json, configuration);
    return json.finish();
}

/// Checks a request that steers the members, and reads its parameter `force`.
std::optional<Refusal> readForce(const Request& request, const Caller& caller, bool& isForced)
{
    if (auto refusal = changeRefusal(request, caller))
        return refusal;
    return readQueryFlag(*Query::parse(request.query, caller.limits().queryPairsMax), "force", isForced);
}

} // namespace

void listMembers(const Request&, const Caller& caller)
{
    caller.client.describeNode(
        caller.answerWith([](const front::NodeInfo& node) { return membersResponse(node.members); }));
}

void changeMembers(const Request& request, const Caller& caller)
{
    replica::ChangeMembers change;
    if (const auto refusal = readForce(request, caller, change.isForced))
        return caller.refuse(*refusal);
    if (const auto refusal = readMemberChanges(request.body, caller.limits(), change))
        return caller.refuse(*refusal);
    caller.administer(request, std::move(change), membersResponse);
}

void removeMember(const Request& request, const Caller& caller)
{
    bool isForced = false;
    if (const auto refusal = readForce(request, caller, isForced))
        return caller.refuse(*refusal);
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const auto id = query->find("id");
    if (!id)
        return caller.refuse({400, "name the member: DELETE /cluster/members?id=n3"});
    const raft::MemberChange change{raft::MemberChange::Kind::Remove,
                                    {{}, std::string(*id), {}, raft::MemberRole::Voter, {}}};
    caller.administer(request, replica::ChangeMembers{{change}, {}, isForced}, membersResponse);
}

/// Transfers leadership to the node of that id, or to the most advanced voter.
void transferLeadership(const Request& request, const Caller& caller)
{
    constexpr std::array<std::string_view, 1> names{"to"};
    std::array<JsonValue, 1> values;
    const std::string_view body = request.body.empty() ? "{}" : request.body;
    bool isForced = false;
    if (const auto refusal = readForce(request, caller, isForced))
        return caller.refuse(*refusal);
    if (const auto refusal = readArguments(body, caller.limits(), names, values))
        return caller.refuse(*refusal);
    const auto successor = values[0].missing()                  ? std::optional(std::string())
                           : values[0].kind == JsonKind::String ? decodeString(values[0].raw)
                                                                : std::nullopt;
    if (!successor)
        return caller.refuse({400, "to must be the id of a node"});
    caller.administer(request, replica::TransferLeadership{*successor, isForced}, membersResponse);
}

/// Makes this node's state durable, and discards the log before it.
void compactLog(const Request& request, const Caller& caller)
{
    if (const auto refused = steeringRefusal(request, caller.services.allowedOrigins))
        return caller.refuse(*refused);
    caller.ask(replica::CompactLog{}, [](const Result<LogIndex>& first) {
        if (!first)
            return errorResponse(first.error());
        OkJson json;
        json.field("first_log_index", *first);
        return json.finish();
    });
}

/// The next piece of this node's applied state (state/snapshots/Snapshot.h), for a backup.
void readState(const Request& request, const Caller& caller)
{
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const std::string_view text = query ? query->find("after").value_or("0") : "?";
    const auto after = decodeCounter(text);
    if (!after)
        return caller.refuse({400, "after must be a seq"});
    const auto reading = decodeCounter(query->find("reading").value_or("0"));
    if (!reading)
        return caller.refuse({400, "reading must be a whole number"});
    const node::ReadState piece{Seq(*after), *reading, !caller.readsLocally()};
    caller.ask(piece, [](const Result<std::string>& chunk) {
        if (!chunk)
            return errorResponse(chunk.error());
        OkJson json;
        const QByteArray bytes =
            QByteArray::fromRawData(chunk->data(), static_cast<qsizetype>(chunk->size()));
        json.field("chunk", bytes.toBase64().toStdString());
        return json.finish();
    });
}

} // namespace dsmsg::api
