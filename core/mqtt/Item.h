// SPDX-License-Identifier: GPL-3.0-or-later
//
// Converts between a PUBLISH and a message. The topic is the recipient, and the properties are headers
// (MQTT.md).
#pragma once

#include <memory>

#include "core/front/sessions/Relay.h"
#include "core/mqtt/codec/Packets.h"
#include "core/queues/QueueRequests.h"

namespace dsmsg::mqtt {

/// Converts a PUBLISH into a draft, without an id and a sender yet. `topic` has its alias resolved.
messaging::Draft draftOf(const Publish& publish, std::string_view topic, std::string_view client);

/// A message, prepared once for all its subscribers.
struct Item
{
    explicit Item(const messaging::StoredMessage& stored);
    explicit Item(const front::UnstoredMessage& message);

    Seq seq; ///< an unstored message has the seq of the stored one before it
    std::string topic;
    std::string payload;
    std::string properties; ///< encoded
    std::string client;     ///< the publisher's client id; empty: the message came by another protocol
    std::optional<UnixTime> expires;
    std::uint8_t qos = 2;
    bool retain = false;
    bool hasTopic = false; ///< false: its recipient is no topic name, so no client can get it

    std::size_t bytes() const { return sizeof(Item) + topic.size() + payload.size() + properties.size(); }
    bool isDeliverable(UnixTime now) const { return hasTopic && expires.value_or(UnixTime::max()) > now; }
};
using ItemPtr = std::shared_ptr<const Item>;

/// A message that a shared subscription has taken from its queue.
struct Job
{
    std::string queue;
    queues::Lease lease;
};

/// A message on its way to one client.
struct Outgoing
{
    ItemPtr item;
    std::uint8_t qos = 0;
    bool retain = false;
    std::vector<std::uint32_t> ids{}; ///< of the subscriptions that match
    std::optional<Job> job{};
};

} // namespace dsmsg::mqtt
