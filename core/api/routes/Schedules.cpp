// SPDX-License-Identifier: GPL-3.0-or-later
//
// The schedules of a queue (QUEUES.md).
#include <array>

#include <QByteArray>

#include "core/api/json/DraftReader.h"
#include "core/api/json/MessageJson.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/json/RequestTables.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Queue.h"
#include "core/api/routes/Steering.h"

namespace dsmsg::api {

namespace {

void writeSchedule(JsonWriter& json, const std::string& name, const messaging::Schedule& schedule)
{
    writeMembers(json.beginObject().field("name", name), schedule);
    writeTemplate(json.key("message"), schedule.message);
    json.endObject();
}

void writeSchedules(JsonWriter& json, const queues::Schedules& all)
{
    for (const messaging::SetSchedule& one : all.schedules) {
        if (one.schedule)
            writeSchedule(json, one.name, *one.schedule);
    }
}

/// Reads the message of a schedule. It has no id and no times, because each tick sets those.
std::optional<Refusal> readTemplate(const JsonValue& value, const std::string& queue,
                                    const HttpLimits& limits, replica::Draft& draft)
{
    constexpr std::array<std::string_view, 9> names{"recipient", "payload", "sender", "key", "priority",
                                                    "group",     "headers", "ttl",    "job"};
    std::array<JsonValue, names.size()> values;
    if (!value.missing() && value.kind != JsonKind::Object)
        return Refusal{400, R"(message must be an object, such as {"payload": "hello"})"};
    const std::string_view json = value.missing() ? "{}" : value.raw;
    auto refusal = readArguments(json, limits, names, values);
    if (!refusal)
        refusal = readDraft(json, DraftForm::Unaddressed, limits, draft);
    if (values[0].missing())
        draft.recipient = queue;
    return refusal;
}

std::optional<Refusal> readSchedule(const Request& request, const Caller& caller,
                                    queues::ChangeSchedule& change)
{
    constexpr std::array<std::string_view, 1> others{"message"};
    JsonValue message;
    messaging::Patch<messaging::Schedule> given{{{}, "UTC"}};
    replica::Draft draft;
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal =
            readRecords(request.body, caller.limits(),
                        {{{requests::scheduleChange, &change}}, targetOf(given)}, others, {&message, 1});
    if (!refusal)
        refusal = readTemplate(message, request.segment, caller.limits(), draft);
    if (refusal)
        return refusal;
    if (change.name.empty() || given.gives(given.values.cron) == given.gives(given.values.every))
        return Refusal{
            400,
            R"(a schedule needs name and cron, such as {"name": "nightly", "cron": "30 2 * * *"}, or every instead of cron)"};
    if (qstricmp(given.values.timezone.c_str(), "UTC") == 0)
        given.values.timezone = "UTC";
    change.queue = request.segment;
    change.schedule = {std::move(given.values), std::move(draft)};
    return std::nullopt;
}

} // namespace

void listSchedules(const Request& request, const Caller& caller)
{
    caller.administer(request, queues::ShowSchedules{request.segment}, [](const queues::Schedules& all) {
        OkJson json;
        json.key("schedules").beginArray();
        writeSchedules(json, all);
        json.endArray();
        return json.finish();
    });
}

void setSchedule(const Request& request, const Caller& caller)
{
    queues::ChangeSchedule change;
    if (const auto refusal = readSchedule(request, caller, change))
        return caller.refuse(*refusal);
    caller.administer(request, std::move(change), [](const queues::Schedules& set) {
        OkJson json;
        writeSchedules(json.key("schedule"), set);
        return json.finish();
    });
}

void removeSchedule(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    const std::string name(query ? query->find("name").value_or("") : "");
    if (name.empty())
        return caller.refuse({400, "name the schedule to remove: ?name=NAME"});
    caller.administer(request, queues::ChangeSchedule{request.segment, name, std::nullopt},
                      [](const queues::Schedules& removed) {
                          OkJson json;
                          json.field("removed", removed.schedules.size());
                          return json.finish();
                      });
}

} // namespace dsmsg::api
