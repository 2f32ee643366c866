// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/concerns/ConcernOutput.h"

#include "core/base/JsonWriter.h"

namespace dsmsg::api {

std::string concernsJson(const std::string& nodeId, const Concerns& concerns)
{
    const auto orNull = [](const std::string& text) {
        return text.empty() ? std::nullopt : std::optional(text);
    };
    std::string body;
    JsonWriter json(body);
    json.beginObject().field("status", "ok").field("node_id", nodeId);
    json.field("leads", concerns.leads).field("problem", orNull(concerns.problem));
    json.key("concerns").beginArray();
    concerns.forEachNamed([&](const Concern& one, std::size_t omitted) {
        const Concern::Words& words = one.words();
        json.beginObject().field("kind", words.name).field("severity", words.severity);
        json.field("subject", words.subject).field("name", orNull(one.name));
        json.field("count", one.count).field("seconds", one.time).field("text", one.text());
        json.field("reason", orNull(one.reason))
            .field("advice", one.advice.empty() ? std::string(words.advice) : one.advice);
        json.field("omitted", omitted).endObject();
    });
    json.endArray().endObject();
    return body;
}

void writeConcerns(PrometheusText& text, const Concerns& concerns)
{
    text.family(PrometheusText::Type::Gauge, "dsmsg_concern",
                "What is wrong, as GET /concerns lists it. The value is its count.");
    concerns.forEachNamed([&](const Concern& one, std::size_t) {
        const Concern::Words& words = one.words();
        // Devices are not named: the label would start a new alert whenever another device is the worst.
        const std::string_view name = words.subject == "device" ? std::string_view() : one.name;
        text.sample(one.count, {{"kind", words.name}, {"severity", words.severity}, {"name", name}});
    });
}

} // namespace dsmsg::api
