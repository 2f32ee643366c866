// SPDX-License-Identifier: GPL-3.0-or-later
//
// Who still needs a message (state/retention/Holders.h).
#pragma once

#include <cstdint>
#include <string>

namespace dsmsg::messaging {

struct Holder
{
    /// Nodes send a kind as its position. New ones go to the end.
    enum class Kind : std::uint8_t
    {
        Nobody,    ///< the message is history
        Ordering,  ///< it waits in the ordering window
        Bridge,    ///< a needed bridge has not passed it
        Queue,     ///< it is a waiting or leased job, also of an endpoint or a shared subscription
        DeadJob,   ///< it is a dead job
        Inbox,     ///< a cursor has not passed it
        Retained,  ///< it is the current value of its topic
        Result,    ///< its job has a fresh result
        Unclaimed, ///< it waits for its first consumer
        Session,   ///< an MQTT session has not received it
        Ttl,       ///< as Unclaimed, until its ttl ends
    };

    Kind kind = Kind::Nobody;
    /// Of the bridge, the queue, the inbox or the session. If isAwaited(), the recipient. Otherwise empty.
    std::string name{};

    /// Whether the consumer does not exist yet.
    bool isAwaited() const { return kind == Kind::Unclaimed || kind == Kind::Ttl; }
    explicit operator bool() const { return kind != Kind::Nobody; }
    auto operator<=>(const Holder&) const = default;
};

} // namespace dsmsg::messaging
