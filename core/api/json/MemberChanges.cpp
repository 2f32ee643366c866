// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/MemberChanges.h"

#include <array>
#include <charconv>

#include "core/api/json/ArgumentReader.h"
#include "core/base/Json.h"
#include "core/net/Urls.h"
#include "core/replica/Settings.h"

namespace dsmsg::api {

namespace {

enum Field : std::size_t
{
    Action,
    Id,
    Url,
    Role,
    Incarnation,
    Replaces,
    FieldCount
};
constexpr std::array<std::string_view, FieldCount> fieldNames{"action", "id",          "url",
                                                              "role",   "incarnation", "replaces"};
using Fields = std::array<JsonValue, FieldCount>;

std::optional<Refusal> readMemberText(Field field, const Fields& values, const HttpLimits& limits,
                                      std::string& out)
{
    const JsonValue& value = values[field];
    if (value.missing())
        return std::nullopt;
    auto text = value.kind == JsonKind::String ? decodeString(value.raw) : std::nullopt;
    if (!text || text->size() > limits.nameBytesMax) {
        std::string complaint(fieldNames[field]);
        complaint += " must be a string of at most " + std::to_string(limits.nameBytesMax) + " bytes";
        return Refusal{400, std::move(complaint)};
    }
    out = std::move(*text);
    return std::nullopt;
}

std::optional<Refusal> readKind(const std::string& action, raft::MemberChange::Kind& kind)
{
    using Kind = raft::MemberChange::Kind;
    constexpr std::array<std::pair<std::string_view, Kind>, 4> known{
        {{"add", Kind::Add}, {"remove", Kind::Remove}, {"promote", Kind::Promote}, {"demote", Kind::Demote}}};
    for (const auto& [name, meant] : known) {
        if (action == name || (action.empty() && meant == Kind::Add)) {
            kind = meant;
            return std::nullopt;
        }
    }
    return Refusal{400, "action must be add, remove, promote or demote"};
}

std::optional<Refusal> readRole(const std::string& role, raft::MemberRole& out)
{
    if (role.empty() || role == "voter")
        out = raft::MemberRole::Voter;
    else if (role == "learner")
        out = raft::MemberRole::Learner;
    else
        return Refusal{400, "role must be voter or learner"};
    return std::nullopt;
}

std::optional<Refusal> readIncarnation(const std::string& hex, ServerId& server)
{
    if (hex.empty())
        return std::nullopt;
    const char* end = hex.data() + hex.size();
    const auto parsed = std::from_chars(hex.data(), end, server.value, 16);
    if (parsed.ec != std::errc() || parsed.ptr != end || !server)
        return Refusal{400, "incarnation must be the hexadecimal number that the node shows"};
    return std::nullopt;
}

std::optional<Refusal> readChange(const Fields& values, const HttpLimits& limits, raft::MemberChange& change,
                                  std::string& replaces)
{
    std::string action, role, incarnation;
    for (const auto& [field, target] :
         {std::pair(Action, &action), std::pair(Id, &change.member.id), std::pair(Url, &change.member.url),
          std::pair(Role, &role), std::pair(Incarnation, &incarnation), std::pair(Replaces, &replaces)}) {
        if (auto refusal = readMemberText(field, values, limits, *target))
            return refusal;
    }
    if (auto refusal = readKind(action, change.kind))
        return refusal;
    if (auto refusal = readRole(role, change.member.role))
        return refusal;
    if (auto refusal = readIncarnation(incarnation, change.member.server))
        return refusal;
    if (change.member.id.empty())
        return Refusal{400, "id is missing: name the member"};
    if (change.kind != raft::MemberChange::Kind::Add)
        return std::nullopt;
    const auto url = net::normaliseUrl(change.member.url);
    if (!url)
        return Refusal{400, "url: " + url.error().text};
    change.member.url = *url;
    return std::nullopt;
}

const char* memberRoleName(raft::MemberRole role)
{
    return role == raft::MemberRole::Voter ? "voter" : "learner";
}

} // namespace

std::optional<Refusal> readMemberChanges(std::string_view body, const HttpLimits& limits,
                                         replica::ChangeMembers& change)
{
    constexpr std::array<std::string_view, 1> listName{"changes"};
    std::array<JsonValue, 1> list;
    Fields values;
    if (const auto read = readMembers(body, limits.jsonDepthMax, listName, list); !read)
        return Refusal{400, read.error().text};
    std::optional<Refusal> refusal;
    const auto take = [&](std::string_view object) {
        refusal = readArguments(object, limits, fieldNames, values);
        if (!refusal)
            refusal =
                readChange(values, limits, change.changes.emplace_back(), change.replaced.emplace_back());
        return !refusal;
    };
    if (list[0].missing()) {
        take(body);
        return refusal;
    }
    if (auto unknown = readArguments(body, limits, listName, list))
        return unknown;
    Refusal noList{400, "changes must be an array of objects"};
    if (list[0].kind != JsonKind::Array)
        return noList;
    forEachElement(list[0].raw, [&](const JsonValue& element) {
        refusal = element.kind == JsonKind::Object ? std::nullopt : std::optional(noList);
        return !refusal && take(element.raw);
    });
    if (!refusal && change.changes.empty())
        refusal = Refusal{400, "changes is empty"};
    return refusal;
}

void writeMembers(JsonWriter& json, const raft::Configuration& configuration)
{
    json.key("members").beginArray();
    for (const raft::Member& member : configuration.members) {
        json.beginObject()
            .field("id", member.id)
            .field("url", member.url)
            .field("role", memberRoleName(member.role))
            .field("joining", member.role == raft::MemberRole::Joining)
            .field("incarnation", member.bound() ? std::optional(toHex(member.server)) : std::nullopt)
            .field("replication_mode",
                   member.syncs ? std::optional<std::string>(toString(replica::modeOf(*member.syncs)))
                                : std::nullopt)
            .endObject();
    }
    json.endArray().field("changing", configuration.joint());
}

} // namespace dsmsg::api
