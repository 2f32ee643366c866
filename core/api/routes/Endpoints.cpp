// SPDX-License-Identifier: GPL-3.0-or-later
//
// The routes that list, create, change and remove endpoints (ENDPOINTS.md). Each is a request about a queue.
#include <functional>

#include "core/api/json/OkJson.h"
#include "core/api/json/QueueJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/json/RequestTables.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Queue.h"
#include "core/api/routes/Steering.h"
#include "core/base/NewSecret.h"
#include "core/signing/Kind.h"

namespace dsmsg::api {

namespace {

using messaging::Endpoint;
using messaging::queueOfEndpoint;

void writeEndpoint(JsonWriter& json, const std::string& queue, const messaging::QueueRule& rule, UnixTime now)
{
    const Endpoint endpoint = Endpoint::decoded(rule.endpoint);
    writeMembers(json.field("name", messaging::endpointNameOf(queue)).field("queue", queue), endpoint);
    json.key("header_names").beginArray();
    for (std::size_t i = 0; i < endpoint.headers.size(); i += 2)
        json.value(endpoint.headers[i]);
    json.endArray().field("overlap_ends",
                          endpoint.previousEnds > now ? std::optional(endpoint.previousEnds) : std::nullopt);
    writeMembers(json, {requests::endpointRule, &rule});
}

void writeEndpointStatus(JsonWriter& json, const queues::QueueSummary& queue, UnixTime now)
{
    writeEndpoint(json, queue.queue, queue.rule, now);
    writeCounts(json, queue);
    writeHealth(json, queue);
}

std::optional<Refusal> readFixedHeaders(const JsonValue& json, std::vector<std::string>& headers)
{
    bool isSound = json.kind == JsonKind::Object;
    if (isSound) {
        forEachMember(json.raw, [&](std::string_view name, const JsonValue& value) {
            const auto text = value.kind == JsonKind::String ? decodeString(value.raw) : std::nullopt;
            headers.push_back(decodeString(name).value_or(""));
            headers.push_back(text.value_or(""));
            return isSound = text && headers.size() <= 2 * messaging::headersMax;
        });
    }
    if (isSound)
        return std::nullopt;
    return Refusal{400, "headers must be an object of at most " + std::to_string(messaging::headersMax) +
                            R"( strings, such as {"Authorization":"Bearer 123"})"};
}

/// Reads the settings of an endpoint from the body. `further`: the members that only the calling route has.
std::optional<Refusal> readEndpoint(const Request& request, const Caller& caller, const Target& further,
                                    messaging::Patch<messaging::QueueRule>& rule,
                                    messaging::Patch<Endpoint>& settings)
{
    constexpr std::string_view other = "headers";
    JsonValue headers;
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal =
            readRecords(request.body, caller.limits(),
                        {further, targetOf(settings), {{requests::endpointRule, &rule.values}, &rule.given}},
                        {&other, 1}, {&headers, 1});
    if (refusal || headers.missing())
        return refusal;
    settings.give(settings.values.headers);
    return readFixedHeaders(headers, settings.values.headers);
}

/// Applies the change, and answers with the endpoint. Only a POST, which makes a secret, shows the secret.
void setEndpoint(const Request& request, const Caller& caller, queues::ChangeQueue change)
{
    const auto show = [&clock = caller.services.clock, queue = change.queue,
                       showsSecret = request.method == Method::Post](const messaging::QueueRule& rule) {
        OkJson json;
        writeEndpoint(json, queue, rule, clock.wall());
        const Endpoint endpoint = Endpoint::decoded(rule.endpoint);
        if (showsSecret)
            json.field("secret", endpoint.secret);
        const signing::Kind* const kind = signing::kindNamed(endpoint.sign);
        const std::string_view warning =
            kind != nullptr ? signing::weaknessOfSecret(*kind, endpoint.secret) : "";
        if (!warning.empty())
            json.field("warning", warning);
        return json.finish();
    };
    caller.administer(request, std::move(change), show);
}

/// Asks the leader for a report on endpoints. `write` turns it into the members of the answer.
void inspectEndpoints(const Request& request, const Caller& caller, queues::ShowQueues asked,
                      const std::function<void(JsonWriter&, const queues::QueueReport&)>& write)
{
    asked.onlyEndpoints = true;
    caller.administer(request, std::move(asked), [write](const queues::QueueReport& report) {
        OkJson json;
        write(json, report);
        return json.finish();
    });
}

} // namespace

void listEndpoints(const Request& request, const Caller& caller)
{
    const auto query = Query::parse(request.query, caller.limits().queryPairsMax);
    if (!query)
        return caller.refuse({400, query.error().text});
    queues::ShowQueues asked;
    if (const auto refusal = readListing(request, caller.limits(), asked))
        return caller.refuse(*refusal);
    if (!asked.search.empty() && query->find("prefix"))
        return caller.refuse({400, "give prefix or search, but not both"});
    if (asked.search.empty())
        asked.search = queueOfEndpoint(query->find("prefix").value_or(""));
    asked.after = queueOfEndpoint(asked.after);
    const bool isByName = asked.sort == queues::ShowQueues::Sort::Name;
    inspectEndpoints(request, caller, std::move(asked),
                     [isByName](JsonWriter& json, const queues::QueueReport& report) {
                         std::optional<std::string_view> last;
                         json.key("endpoints").beginArray();
                         for (const queues::QueueSummary& queue : report.queues) {
                             writeEndpointStatus(json.beginObject(), queue, report.at);
                             json.endObject();
                             last = messaging::endpointNameOf(queue.queue);
                         }
                         json.endArray()
                             .field("count", report.matching)
                             .field("next", report.more && isByName ? last : std::nullopt);
                     });
}

void showEndpoint(const Request& request, const Caller& caller)
{
    inspectEndpoints(request, caller, {queueOfEndpoint(request.segment)},
                     [](JsonWriter& json, const queues::QueueReport& report) {
                         writeEndpointStatus(json, report.queues.front(), report.at);
                     });
}

void showEndpointSecret(const Request& request, const Caller& caller)
{
    inspectEndpoints(request, caller, {queueOfEndpoint(request.segment)},
                     [](JsonWriter& json, const queues::QueueReport& report) {
                         json.field("secret", Endpoint::decoded(report.queues.front().rule.endpoint).secret);
                     });
}

void createEndpoint(const Request& request, const Caller& caller)
{
    queues::ChangeQueue change;
    queues::EndpointChange& endpoint = change.endpoint.emplace();
    auto refusal = readEndpoint(request, caller, {{requests::endpointCreation, &change}}, change.rule,
                                endpoint.settings);
    if (!refusal)
        refusal = checkPlainName(change.queue);
    if (refusal)
        return caller.refuse(*refusal);
    change.queue = queueOfEndpoint(change.queue);
    endpoint.firstSecret = newWebhookSecret();
    setEndpoint(request, caller, std::move(change));
}

void changeEndpoint(const Request& request, const Caller& caller)
{
    queues::ChangeQueue change{queueOfEndpoint(request.segment)};
    queues::EndpointChange& endpoint = change.endpoint.emplace();
    if (const auto refusal = readEndpoint(request, caller, {{requests::endpointChange, &endpoint}},
                                          change.rule, endpoint.settings))
        return caller.refuse(*refusal);
    setEndpoint(request, caller, std::move(change));
}

void rotateEndpoint(const Request& request, const Caller& caller)
{
    constexpr std::array<std::string_view, 2> names{"secret", "overlap"};
    std::array<JsonValue, names.size()> values;
    queues::ChangeQueue change{queueOfEndpoint(request.segment)};
    queues::EndpointChange& endpoint = change.endpoint.emplace();
    endpoint.settings.set(&Endpoint::secret, newWebhookSecret());
    const std::string_view body = request.body.empty() ? "{}" : request.body;
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readArguments(body, caller.limits(), names, values);
    if (!refusal)
        refusal = readRecords(body, caller.limits(),
                              {{{requests::endpointChange, &endpoint}}, targetOf(endpoint.settings)});
    if (refusal)
        return caller.refuse(*refusal);
    setEndpoint(request, caller, std::move(change));
}

void removeEndpoint(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    caller.administer(request,
                      queues::PurgeQueue{queueOfEndpoint(request.segment), queues::PurgeQueue::What::Queue},
                      CountedAs{nullptr});
}

} // namespace dsmsg::api
