// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/OwnerJson.h"

#include "core/messaging/jobs/Endpoint.h"

namespace dsmsg::api {

void writeOwned(JsonWriter& json, const messaging::OwnerReport& report)
{
    using messaging::Possession;
    json.key("owns").beginObject();
    for (std::size_t kind = 0; kind < messaging::possessionCount; ++kind)
        json.field(messaging::possessionNames[kind], report.owner.owns[kind]);
    json.endObject().key("things").beginArray();
    for (const messaging::Thing& thing : report.things) {
        json.beginObject().field("kind", messaging::possessionNames[static_cast<std::size_t>(thing.kind)]);
        if (const auto [queue, name] = thing.scheduleNames(); thing.kind == Possession::Schedule)
            json.field("name", name).field("queue", queue);
        else
            json.field("name", thing.kind == Possession::Endpoint ? messaging::endpointNameOf(thing.name)
                                                                  : std::string_view(thing.name));
        json.endObject();
    }
    json.endArray();
    for (const auto& [key, names] :
         {std::pair("own_names", &report.owner.names), std::pair("shared_names", &report.sharedNames)}) {
        json.key(std::string_view(key)).beginArray();
        for (const messaging::Grant& grant : *names)
            json.value(grant.names);
        json.endArray();
    }
}

void writeLeaver(JsonWriter& json, const messaging::OwnerReport& report)
{
    const messaging::Owner& owner = report.owner;
    const char* state = owner.isPurged ? "purging" : !owner.heir.empty() ? "handing_over" : "orphaned";
    json.field("id", owner.number)
        .field("name", owner.name)
        .field("revoked", owner.left)
        .field("state", state);
    writeOwned(json, report);
}

} // namespace dsmsg::api
