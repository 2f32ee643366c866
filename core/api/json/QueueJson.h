// SPDX-License-Identifier: GPL-3.0-or-later
//
// The JSON that the routes of queues and those of endpoints share.
#pragma once

#include <array>

#include "core/api/json/ArgumentReader.h"
#include "core/base/JsonWriter.h"
#include "core/http/Query.h"
#include "core/queues/QueueRequests.h"

namespace dsmsg::api {

/// The names of the values of messaging::JobStatus, in their order.
inline constexpr std::array<std::string_view, messaging::allStatuses> statusNames{
    "ready", "delayed", "blocked", "leased", "dead", "cancelled", "done", "failed", "purged"};

std::optional<Refusal> readJobName(const http::Query& query, queues::JobName& name);
std::optional<Refusal> readJobName(const JsonValue& id, const JsonValue& idSpace, const JsonValue& seq,
                                   const HttpLimits& limits, queues::JobName& name);

// These write members into an object that is open.
/// A failed job has the state "done" and a flag.
void writeState(JsonWriter& json, messaging::JobStatus status);
void writeCounts(JsonWriter& json, const queues::QueueSummary& queue);
/// Writes the health of an endpoint. `queue` must be the queue of an endpoint.
void writeHealth(JsonWriter& json, const queues::QueueSummary& queue);
/// Writes the array `name`, and whether it has more under `moreName`.
void writeRelatives(JsonWriter& json, std::string_view name, std::string_view moreName,
                    const queues::Relatives& page);
void writeAttempt(JsonWriter& json, const messaging::Attempt& attempt);
/// What a deliverer needs to post the job of an endpoint.
void writeDestination(JsonWriter& json, const queues::LeasedMessage& leased, UnixTime now);

/// Renders an answer with a count of jobs in the member `name`. A null `name` leaves the count out.
struct CountedAs
{
    const char* name;
    Response operator()(const queues::JobCount& count) const;
};

} // namespace dsmsg::api
