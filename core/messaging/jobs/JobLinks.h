// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which jobs the ids in JobOptions::after stand for. The state machine reads no earlier message, so the
// leader looks them up, and stores the result with the message.
#pragma once

#include <array>
#include <string>

#include "core/base/Cbor.h"
#include "core/base/Ids.h"

namespace dsmsg::messaging {

struct JobLink
{
    Seq seq;                   ///< 0: it is a message of the same entry
    std::int64_t distance = 0; ///< of that message from its successor
    std::string queue{};       ///< in which it must end; empty: it has been removed
};

/// What has become of a predecessor.
enum class LinkState : std::uint8_t
{
    Open,
    Done,
    Dead,
    Failed,
    Cancelled,
    Purged,
    Removed ///< before it was done
};

inline const char* nameOf(LinkState state)
{
    constexpr std::array names{"open", "done", "dead", "failed", "cancelled", "purged", "removed"};
    return names[static_cast<std::size_t>(state)];
}

/// JobOptions::links is the queue of the job, and then one link for each id. A link is a number, which is odd
/// for a distance, and its queue, or null for the queue before it.
class LinkWriter
{
public:
    explicit LinkWriter(const std::string& queue)
        : queue_(queue)
    {
        writer_.bytes(queue);
    }
    void add(const JobLink& link)
    {
        writer_.integer(link.seq ? 2 * static_cast<std::int64_t>(link.seq.value) : 2 * link.distance + 1);
        link.queue == queue_ ? writer_.null() : writer_.bytes(queue_ = link.queue);
    }
    std::string take() { return writer_.take(); }

private:
    CborWriter writer_;
    std::string queue_;
};

/// Reads the next link over the one before it. False: there is none.
inline bool readLink(CborReader& reader, JobLink& link)
{
    const std::int64_t number = reader.integer();
    const bool isDistance = number % 2 != 0;
    link.seq = Seq(isDistance ? 0 : static_cast<std::uint64_t>(number / 2));
    link.distance = isDistance ? number >> 1 : 0;
    if (!reader.skipNull())
        link.queue = reader.bytes();
    return reader.ok();
}

} // namespace dsmsg::messaging
