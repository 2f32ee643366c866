// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/openapi/Schemas.h"

#include "core/api/json/RecordJson.h"
#include "core/api/json/RequestTables.h"
#include "core/api/openapi/schemas/Cluster.h"
#include "core/api/openapi/schemas/Common.h"
#include "core/api/openapi/schemas/Consuming.h"
#include "core/api/openapi/schemas/Endpoints.h"
#include "core/api/openapi/schemas/Messages.h"
#include "core/api/openapi/schemas/Observing.h"
#include "core/api/openapi/schemas/Time.h"
#include "core/messaging/Orders.h"

namespace dsmsg::api::openapi {

namespace {

struct Forms
{
    std::string_view given;
    std::string_view shown;
};

// A property of another C++ type does not compile without a line here.
// clang-format off
Forms formsOf(std::string messaging::Properties::*) { return {"text", "text"}; }
Forms formsOf(std::optional<Duration> messaging::Properties::*) { return {"num", "num"}; }
Forms formsOf(std::optional<UnixTime> messaging::Properties::*) { return {"num", "num"}; }
Forms formsOf(std::optional<std::int8_t> messaging::Properties::*) { return {"int", "int"}; }
Forms formsOf(bool messaging::Properties::*) { return {"bool", "bool"}; }
Forms formsOf(Boxed<messaging::JobOptions> messaging::Properties::*) { return {"JobOptions", "ShownJobOptions"}; }
Forms formsOf(messaging::Headers messaging::Properties::*) { return {"GivenHeaders|null", "Headers"}; } // ogen cannot leave out a bare GivenHeaders
// clang-format on

Type propertiesAs(std::string_view Forms::*form)
{
    Type object{Type::Kind::Object};
    messaging::forEachProperty([&](const messaging::Property& property, auto member) {
        if (form == &Forms::shown ? property.isShown() : !property.name.empty())
            object.members.push_back(
                {property.name, Presence::Optional, readType(formsOf(member).*form), property.description});
    });
    return object;
}

/// The notation for each alternative of messaging::FieldValue. Clients see none of the last three.
constexpr std::array<std::string_view, std::variant_size_v<messaging::FieldValue>> fieldTypes{
    "bool",      "int",   "int",    "int",       "num",    "num|null", "num", "num|null", "text",
    "text|null", "num[]", "text[]", "text|null", "text[]", "int|null", "any", "any",      "any"};

Type typeOf(const messaging::Field& field, const messaging::FieldValue& value, messaging::Use use)
{
    Type type = readType(fieldTypes[value.index()]);
    const std::vector<std::string_view> choices = choicesOf(field.form);
    // An answer has whatever text the node has stored, so its schema does not list the choices.
    if (!choices.empty() && (use == messaging::Use::Give || std::holds_alternative<bool*>(value))) {
        type = {Type::Kind::Choice};
        for (const std::string_view choice : choices)
            type.parts.push_back({Type::Kind::Literal, choice});
    } else if (field.form.isNullIfUnset) {
        type = {Type::Kind::Choice, {}, {type, readType("null")}};
    }
    return type;
}

/// The members of a record that clients give or see.
Type recordAs(messaging::Use use, const messaging::Table& table, std::span<const std::string_view> needed)
{
    const bool isGiven = use == messaging::Use::Give;
    const messaging::RecordView record(table, table.defaults());
    Type object{Type::Kind::Object};
    for (const messaging::Field& field : table.fields) {
        if (!(isGiven ? field.isGiven() : field.isShown()))
            continue;
        const auto [outer, name] = splitName(field);
        const bool mayLack =
            isGiven ? std::ranges::count(needed, name) == 0
                    : std::holds_alternative<std::optional<messaging::TopicFilter>*>(record[field]);
        const Presence presence = mayLack ? Presence::Optional : Presence::Always;
        if (!outer.empty() && (object.members.empty() || object.members.back().name != outer))
            object.members.push_back(
                {outer, presence, {isGiven ? Type::Kind::ExactObject : Type::Kind::Object}});
        (outer.empty() ? object : object.members.back().type)
            .members.push_back({name, presence, typeOf(field, record[field], use), field.description});
    }
    return object;
}

struct RecordSchema
{
    std::string_view name;
    messaging::Use use;
    const messaging::Table& table;
    std::array<std::string_view, 2> needed{};
};

void addRecords(Definitions& definitions)
{
    using enum messaging::Use;
    using namespace messaging;
    static constexpr RecordSchema records[]{
        {"QueueSettings", See, QueueRule::table},
        {"GivenQueueSettings", Give, QueueRule::table},
        {"JobOptions", Give, JobOptions::table},
        {"ShownJobOptions", Give, JobOptions::table}, // as they were given
        {"ShownGroup", See, Group::table},
        {"GivenGroup", Give, Group::table, {"group"}},
        {"AttemptFacts", See, Attempt::table},
        {"QueueOptions", Give, requests::queueChange},
        {"ShownRule", See, RetentionRule::table},
        {"GivenRule", Give, RetentionRule::table},
        {"ShownTerms", See, Token::table},
        {"GivenTerms", Give, Token::table, {"allow"}},
        {"TokenCreationOptions", Give, requests::tokenCreation, {"name"}},
        {"TokenChangeOptions", Give, requests::tokenChange},
        {"RotationOptions", Give, requests::tokenRotation},
        {"ShownHook", See, Hook::table},
        {"GivenHook", Give, Hook::table, {"secret"}},
        {"HookCreationOptions", Give, requests::hookCreation, {"name", "from"}},
        {"HookChangeOptions", Give, requests::hookChange},
        {"ShownSchedule", See, Schedule::table},
        {"GivenSchedule", Give, Schedule::table},
        {"ScheduleOptions", Give, requests::scheduleChange, {"name"}},
        {"ShownBridge", See, Bridge::table},
        {"GivenBridge", Give, Bridge::table, {"direction"}},
        {"ShownAnswer", See, HttpAnswer::table},
        {"GivenAnswer", Give, HttpAnswer::table},
        {"ShownEndpoint", See, Endpoint::table},
        {"GivenEndpoint", Give, Endpoint::table, {"url"}},
        {"ShownEndpointRule", See, requests::endpointRule},
        {"GivenEndpointRule", Give, requests::endpointRule, {"filters"}},
        {"EndpointCreationOptions", Give, requests::endpointCreation, {"name"}},
        {"EndpointChangeOptions", Give, requests::endpointChange},
        {"EndpointHealth", See, EndpointHealth::table},
    };
    for (const RecordSchema& record : records)
        definitions[record.name] = recordAs(record.use, record.table, record.needed);
    // Generated clients know the limits of a token under this type name, so it must stay.
    Member& limits = *std::ranges::find(definitions["GivenTerms"].members, "limits", &Member::name);
    definitions["LimitsRequest"] = std::exchange(limits.type, readType("LimitsRequest|null"));
}

} // namespace

Definitions allSchemas()
{
    Definitions definitions{{"GivenProperties", propertiesAs(&Forms::given)},
                            {"ShownProperties", propertiesAs(&Forms::shown)}};
    for (const std::string_view text :
         {schemas::common, schemas::messages, schemas::consuming, schemas::endpoints, schemas::cluster,
          schemas::observing, schemas::time})
        readDefinitions(text, definitions);
    addRecords(definitions);
    return definitions;
}

} // namespace dsmsg::api::openapi
