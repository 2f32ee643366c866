// SPDX-License-Identifier: GPL-3.0-or-later
//
// GET /settings tells `dsmsg apply` which settings each kind of thing has. The answer is made from the tables
// of the records, so a new row there is a new key of that command's file.
#include <array>

#include "core/api/json/OkJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/json/RequestTables.h"
#include "core/api/routes/Handlers.h"

namespace dsmsg::api {

namespace {

/// A record with the defaults of a kind. The records of one kind stand together.
struct SettingsPart
{
    std::string_view kind;
    messaging::RecordView record;
    std::string_view others{}; ///< JSON members with the types of the settings that no table has
};

/// For each alternative of messaging::FieldValue. With ?, null resets the setting; without, it is ignored.
constexpr std::array<std::string_view, std::variant_size_v<messaging::FieldValue>> settingTypes{
    "flag",  "number",    "number", "number", "duration", "duration?", "time", "time?", "text",
    "text?", "durations", "texts",  "text?",  "texts",    "number?",   "any",  "any",   "any"};

void writeSettingTypes(JsonWriter& json, messaging::RecordView record, const std::string& prefix)
{
    for (const messaging::Field& field : record.fields()) {
        // A text that is given and never shown is a secret. The recipient of a rule is shown by its route.
        const bool isSecret = !field.isShown() && std::holds_alternative<std::string*>(record[field]);
        if (field.isGiven())
            json.field(prefix + std::string(field.name),
                       isSecret ? "secret" : settingTypes.at(record[field].index()));
    }
}

void writeSettingKinds(JsonWriter& json, std::span<const SettingsPart> parts, std::string_view member)
{
    json.key(member).beginObject();
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const SettingsPart& part = parts[i];
        if (i == 0 || parts[i - 1].kind != part.kind)
            json.key(part.kind).beginObject();
        if (member == "defaults") {
            writeMembers(json, part.record);
        } else {
            writeSettingTypes(json, part.record, {});
            if (part.kind == "schedule")
                writeSettingTypes(json, messaging::JobOptions(), "message.job.");
            if (!part.others.empty())
                json.raw(part.others);
        }
        if (i + 1 == parts.size() || parts[i + 1].kind != part.kind)
            json.endObject();
    }
    json.endObject();
}

messaging::RecordView defaultsIn(const messaging::Table& table)
{
    return {table, table.defaults()};
}

Response settingsResponse(std::optional<std::uint64_t> spareQueues)
{
    using namespace messaging;
    const QueueRule ofEndpoint = usualEndpointRule({});
    const Schedule schedule{{}, "UTC"};
    const Hook hook{.from = {}, .secret = {}, .isExclusive = true};
    const std::array<SettingsPart, 9> parts{{
        {"queue", defaultsIn(QueueRule::table)},
        {"group", defaultsIn(Group::table)},
        {"schedule", schedule,
         R"("message.recipient":"text","message.payload":"json","message.sender":"text","message.key":"text",)"
         R"("message.priority":"number","message.group":"text","message.headers":"json","message.ttl":"duration")"},
        {"hook", hook, R"("from":"text","to":"text")"},
        {"endpoint", defaultsIn(Endpoint::table), R"("headers":"secrets")"},
        {"endpoint", {requests::endpointRule, &ofEndpoint}},
        {"rule", defaultsIn(RetentionRule::table), R"("filter":"text?")"},
        {"room", defaultsIn(Room::table)},
        {"token", defaultsIn(Token::table), R"("secret":"secret")"},
    }};
    OkJson json;
    writeSettingKinds(json, parts, "types");
    writeSettingKinds(json, parts, "defaults");
    json.field("spare_queues", spareQueues);
    return json.finish();
}

} // namespace

void describeSettings(const Request&, const Caller& caller)
{
    const messaging::TokenPtr& token = caller.client.principal().token();
    const std::uint64_t most = token ? token->limits.queues : 0;
    if (most == 0)
        return caller.answer(settingsResponse(std::nullopt));
    caller.client.findOwned([caller, most](const front::Outcome<replica::FindOwners::Answer>& outcome) {
        if (const auto* failure = std::get_if<front::Failure>(&outcome))
            return caller.refuse(refusalOf(*failure));
        const auto& page = std::get<0>(outcome);
        const std::uint64_t owned =
            page ? page->owners.front().owner.charged(messaging::Possession::Queue) : 0;
        caller.answer(settingsResponse(most - std::min(most, owned)));
    });
}

} // namespace dsmsg::api
