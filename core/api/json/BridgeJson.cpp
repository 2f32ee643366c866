// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/BridgeJson.h"

#include "core/api/json/RecordJson.h"

namespace dsmsg::api {

void writeBridges(JsonWriter& json, const messaging::BridgeRegistry::Bridges& bridges, Seq last, UnixTime now)
{
    json.beginArray();
    for (const auto& [name, bridge] : bridges) {
        writeMembers(json.beginObject().field("name", name), bridge);
        json.field("works", bridge.works(now))
            .field("seq", bridge.hasPosition() ? std::optional(bridge.through) : std::nullopt)
            .field("lag", bridge.lag(last))
            .key("holds")
            .beginArray();
        for (const std::string& names : bridge.holds)
            json.value(names);
        if (bridge.holds.empty())
            json.value("*");
        json.endArray().endObject();
    }
    json.endArray();
}

} // namespace dsmsg::api
