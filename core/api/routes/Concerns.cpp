// SPDX-License-Identifier: GPL-3.0-or-later
//
// GET /concerns: what is wrong with the work (OPERATIONS.md).
#include "core/api/concerns/Judgement.h"
#include "core/api/routes/Handlers.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

void listConcerns(const Request&, const Caller& caller)
{
    judgeWork(caller, caller.answerWith([caller](const Concerns& concerns) {
        const auto orNull = [](const std::string& text) {
            return text.empty() ? std::nullopt : std::optional(text);
        };
        Response response;
        JsonWriter json(response.body);
        json.beginObject().field("status", "ok").field("node_id", caller.services.nodeId);
        json.field("leads", concerns.leads).field("problem", orNull(concerns.problem));
        json.key("concerns").beginArray();
        concerns.forEachNamed([&](const Concern& one, std::size_t omitted) {
            const Concern::Words& words = one.words();
            json.beginObject().field("kind", words.name).field("severity", words.severity);
            json.field("subject", words.subject).field("name", orNull(one.name));
            json.field("count", one.count).field("seconds", one.time).field("text", one.text());
            json.field("reason", orNull(one.reason)).field("advice", words.advice);
            json.field("omitted", omitted).endObject();
        });
        json.endArray().endObject();
        return response;
    }));
}

} // namespace dsmsg::api
