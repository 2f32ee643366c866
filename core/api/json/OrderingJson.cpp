// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/OrderingJson.h"

namespace dsmsg::api {

double share(std::uint64_t part, std::uint64_t whole)
{
    return whole == 0 ? 0.0 : static_cast<double>(part) / static_cast<double>(whole);
}

void writeOrdering(JsonWriter& json, const node::OrderingStatus& status)
{
    const messaging::DeliveryState& delivery = status.delivery;
    json.beginObject()
        .field("buffer_size", status.held)
        .field("max_buffer_size", status.heldMax)
        .field("buffer_utilization", share(status.held, status.heldMax))
        .field("average_message_age", status.averageAge)
        .field("max_message_age", status.maxAge)
        .field("messages_buffered", status.applied - delivery.late)
        .field("messages_reordered", delivery.reordered)
        .field("messages_delivered", delivery.last)
        .field("messages_dropped", 0)
        .field("reorder_rate", share(delivery.reordered, delivery.last.value))
        .field("delivered_tracking_size", delivery.last)
        .field("deliverable_messages_count", status.deliverable)
        .key("sample_deliverable_messages")
        .beginArray();
    for (const messaging::StoredMessage& stored : status.sample) {
        json.beginObject()
            .field("msg_id", stored.message.msgId)
            .field("corrected_timestamp", stored.message.correctedTs())
            .field("original_timestamp", stored.message.originalTs)
            .field("sender", stored.message.sender)
            .endObject();
    }
    json.endArray()
        .field("messages_late", delivery.late)
        .field("watermark", delivery.watermark)
        .field("window", status.window)
        .endObject();
}

} // namespace dsmsg::api
