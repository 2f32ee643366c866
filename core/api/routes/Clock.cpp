// SPDX-License-Identifier: GPL-3.0-or-later
//
// Time and delivery side by side: all figures, and those that a dashboard draws.
#include "core/api/json/OrderingJson.h"
#include "core/api/json/TimeJson.h"
#include "core/api/routes/Handlers.h"

namespace dsmsg::api {

namespace {

/// Asks the node for its time status, then for its ordering status.
template <class Render>
void askBoth(const Caller& caller, Render render)
{
    caller.client.ask(replica::GetTime{}, caller.then([caller, render](const replica::TimeStatus& time) {
        caller.ask(node::GetOrdering{}, [render, time](const Result<node::OrderingStatus>& ordering) {
            if (!ordering)
                return refusalResponse({503, ordering.error().text});
            Response response;
            JsonWriter json(response.body);
            render(json, time, *ordering);
            return response;
        });
    }));
}

void writeSynchronization(JsonWriter& json, const replica::TimeStatus& time)
{
    json.key("synchronization")
        .beginObject()
        .field("is_synchronized", time.synchronized)
        .field("success_rate", time.successRate())
        .field("attempts", time.attempts)
        .field("successful", time.successes)
        .field("current_offset", time.clockOffset)
        .field("accuracy", time.bound)
        .field("peer_count", time.peers.size())
        .endObject();
}

void writeSkew(JsonWriter& json, const replica::TimeStatus& time)
{
    const timesync::OffsetFigures skew = time.skew.value_or(timesync::OffsetFigures{});
    json.key("clock_skew")
        .beginObject()
        .field("current_skew", time.clockOffset)
        .field("drift_rate", driftRate(time.drift))
        .field("measurements", skew.measurements)
        .field("std_deviation", skew.deviation)
        .field("acceptable", time.skewAcceptable())
        .field("recommended_sync_interval", time.recommendedSyncInterval().count())
        .endObject();
}

void writeClock(JsonWriter& json, const replica::TimeStatus& time, const node::OrderingStatus& ordering)
{
    json.beginObject()
        .field("current_time", time.localTime)
        .field("timestamp", time.localTime)
        .field("node_id", time.nodeId)
        .field("synchronized_time", time.clusterTime)
        .key("time_synchronization");
    writeTimeSync(json, time);
    json.key("clock_skew_analysis");
    writeSkewAnalysis(json, time);
    json.key("timestamp_correction")
        .beginObject()
        .field("corrections_applied", time.corrections.applied)
        .field("average_correction_magnitude", time.corrections.averageMagnitude)
        .field("max_correction_magnitude", time.corrections.greatestMagnitude)
        .field("current_method", api::toString(time.corrections.method))
        .endObject()
        .key("message_ordering");
    writeOrdering(json, ordering);
    json.endObject();
}

void writeStatistics(JsonWriter& json, const replica::TimeStatus& time, const node::OrderingStatus& ordering)
{
    json.beginObject().field("timestamp", time.localTime).field("node_id", time.nodeId);
    writeSynchronization(json, time);
    writeSkew(json, time);
    json.key("timestamp_correction")
        .beginObject()
        .field("corrections_applied", time.corrections.applied)
        .field("average_magnitude", time.corrections.averageMagnitude)
        .field("max_magnitude", time.corrections.greatestMagnitude)
        .field("method", api::toString(time.corrections.method))
        .endObject()
        .key("message_ordering")
        .beginObject()
        .field("buffer_size", ordering.held)
        .field("utilization", share(ordering.held, ordering.heldMax))
        .field("reordered", ordering.delivery.reordered)
        .field("delivered", ordering.delivery.last)
        .field("reorder_rate", share(ordering.delivery.reordered, ordering.delivery.last.value))
        .field("average_age", ordering.averageAge)
        .endObject()
        .endObject();
}

} // namespace

void showClock(const Request&, const Caller& caller)
{
    askBoth(caller, writeClock);
}

void showTimeStatistics(const Request&, const Caller& caller)
{
    askBoth(caller,
            [](JsonWriter& json, const replica::TimeStatus& time, const node::OrderingStatus& ordering) {
                json.beginObject().field("status", "ok").key("statistics");
                writeStatistics(json, time, ordering);
                json.endObject();
            });
}

} // namespace dsmsg::api
