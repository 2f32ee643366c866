// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "core/api/PageReader.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/OrderingJson.h"
#include "core/api/routes/Handlers.h"

namespace dsmsg::api {

namespace {

/// Named in an answer; the count is always whole, GET /messages?order=delivery has the rest.
constexpr std::uint32_t namedMax = 1000;
constexpr std::size_t readBytesMax = 8u << 20; // payloads, which are read only to name their messages

Response forced(messaging::MessageReader& reader, const replica::ForcedDelivery& delivery)
{
    messaging::DeliveryPage page;
    if (delivery.count > 0) {
        messaging::DeliveryQuery query;
        query.after = DeliverySeq(delivery.last.value - delivery.count);
        query.limit = static_cast<std::uint32_t>(std::min<std::uint64_t>(delivery.count, namedMax));
        query.bytesMax = readBytesMax;
        auto read = reader.deliveries(query);
        if (!read)
            return refusalResponse(readRefusal(read.error()));
        page = std::move(*read);
    }
    OkJson json;
    json.field("message", delivery.count > 0
                              ? "Delivered " + std::to_string(delivery.count) + " waiting messages."
                              : std::string("No message was waiting."))
        .field("delivered_count", delivery.count)
        .key("delivered_messages")
        .beginArray();
    for (const messaging::StoredMessage& stored : page.messages)
        json.beginObject()
            .field("msg_id", stored.message.msgId)
            .field("corrected_timestamp", stored.message.correctedTs())
            .field("sender", stored.message.sender)
            .field("recipient", stored.message.recipient)
            .field("delivery_seq", stored.delivery)
            .endObject();
    json.endArray().field("more", page.more);
    return json.finish();
}

} // namespace

void showOrdering(const Request&, const Caller& caller)
{
    caller.ask(node::GetOrdering{}, [](const Result<node::OrderingStatus>& status) {
        if (!status)
            return refusalResponse({503, status.error().text});
        OkJson json;
        json.key("ordering_status");
        writeOrdering(json, *status);
        return json.finish();
    });
}

void forceDelivery(const Request& request, const Caller& caller)
{
    caller.administer(request, replica::ForceDelivery{},
                      [&reader = caller.reader()](const replica::ForcedDelivery& delivery) {
                          return forced(reader, delivery);
                      });
}

} // namespace dsmsg::api
