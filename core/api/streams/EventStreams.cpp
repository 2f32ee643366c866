// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/streams/EventStreams.h"

#include "core/api/Caller.h"
#include "core/api/FeedPosition.h"
#include "core/api/Names.h"
#include "core/api/json/FilterReader.h"

namespace dsmsg::api {

std::optional<Refusal> readFeedWish(const std::string& rawQuery, std::string_view lastEventId,
                                    const HttpLimits& limits, front::FeedWish& wish)
{
    const auto query = Query::parse(rawQuery, limits.queryPairsMax);
    if (!query)
        return Refusal{400, query.error().text};
    const std::string_view order = query->find("order").value_or("seq");
    if (order == "delivery")
        wish.order = front::FeedOrder::Delivery;
    else if (order != "seq")
        return Refusal{400, "order must be seq or delivery"};
    if (const auto sender = query->find("sender"))
        wish.sender = std::string(*sender);
    if (const auto recipient = query->find("recipient"))
        wish.recipient = std::string(*recipient);
    if (auto refusal = readFilter(*query, wish.filters))
        return refusal;
    const auto cluster = query->find("cluster_id");
    if (auto refusal = readClusterId(cluster, wish.cluster))
        return refusal;
    wish.hearsOfEnd = cluster.has_value();
    // A browser that connects again sends the header beside the address it was first given.
    if (!lastEventId.empty())
        return readFeedPosition(lastEventId, "Last-Event-ID", wish);
    if (const auto after = query->find("after"))
        return readFeedPosition(*after, "after", wish);
    return std::nullopt;
}

EventStreams::EventStreams(const HttpLimits& limits)
    : limits_(limits)
{
    connect(&heart_, &QTimer::timeout, this, &EventStreams::beat);
    // Often, so that the streams do not all beat at once.
    heart_.setInterval(limits_.heartbeatTime / 8);
}

void EventStreams::open(const Request& request, const Caller& caller)
{
    front::FeedWish wish;
    if (const auto refusal = readFeedWish(request.query, request.header("last-event-id"), limits_, wish))
        return caller.refuse(*refusal);
    wish.isLocal = caller.readsLocally();
    auto stream = std::make_shared<EventStream>(EventStream::Parts{streams_, output_, limits_}, wish.order);
    if (const auto failure = stream->subscribe(caller.client, wish)) {
        Response refused = refusalResponse(refusalOf(*failure));
        if (const front::Feed& feed = caller.services.front.feed();
            feed.subscriberCount() >= limits_.subscribersMax)
            refused.resumeFrom = feedPositionText(wish.order, wish.after.value_or(feed.end(wish.order)));
        return caller.answer(std::move(refused));
    }
    if (!heart_.isActive())
        heart_.start();
    Response response;
    response.contentType = "text/event-stream";
    response.clusterId = node::clusterIdText(caller.client.cluster());
    response.stream = std::move(stream);
    caller.answer(std::move(response));
}

void EventStreams::beat()
{
    if (streams_.empty())
        return heart_.stop();
    const auto now = std::chrono::steady_clock::now();
    const std::vector<EventStream*> all(streams_.begin(), streams_.end());
    for (EventStream* stream : all) {
        if (streams_.contains(stream)) // writing to one can end it
            stream->beat(now, limits_.heartbeatTime * 7 / 8);
    }
}

} // namespace dsmsg::api

#include "moc_EventStreams.cpp"
