// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bounds that hold for clients of every protocol, with their defaults.
#pragma once

#include <chrono>
#include <cstddef>

#include "core/base/Clock.h"

namespace dsmsg::front {

/// Every connection may buffer this much. A larger message or request counts against largeBuffersBytesMax.
inline constexpr std::size_t smallBufferBytesMax = std::size_t{2} << 20;
/// What the large buffers of one protocol and direction may hold together.
inline constexpr std::size_t largeBuffersBytesMax = std::size_t{256} << 20;
/// That bound for a token. The last quarter is kept for the tokens that hold no large buffer yet.
constexpr std::size_t largeBuffersBytesFor(bool holdsSome)
{
    return holdsSome ? largeBuffersBytesMax / 4 * 3 : largeBuffersBytesMax;
}

struct Limits
{
    std::size_t payloadBytesMax = 32u << 20;           ///< of one message; webhooks have up to 25 MB
    std::size_t nameBytesMax = 256;                    ///< msg_id, sender, recipient
    std::size_t pendingSubmissionsMax = 65536;         ///< unanswered messages of all connections
    std::size_t pendingSubmissionBytesMax = 64u << 20; ///< the payloads of those messages together
    std::size_t pendingQueriesMax = 1024;              ///< requests to the node without an answer
    std::size_t subscribersMax = 4096;                 ///< streams and long polls together
    std::size_t waitersMax = 2048;                     ///< long polls that wait
    std::size_t feedMessagesMax = 8192;  ///< recent messages kept for subscribers, for each order
    std::size_t feedBytesMax = 8u << 20; ///< same, bytes
    Milliseconds readTimeMax = std::chrono::seconds(5); ///< the longest wait of a read for freshness
    Milliseconds waitMax = std::chrono::seconds(60);    ///< of a long poll
    /// A node ends its subscriptions when it has not been up to date for this long. An election is shorter.
    Milliseconds cutOffAfter = std::chrono::seconds(6);
    Milliseconds feedTurnMax =
        std::chrono::milliseconds(4); ///< serving subscribers before others have a turn

    /// Reads that wait until the node is up to date. All subscribers may connect at the same moment.
    std::size_t waitingReadsMax() const { return pendingQueriesMax + subscribersMax; }
    /// The limits on pending requests for the leader: for one kind and name, and in total.
    std::size_t leaderRequestsPerNameMax() const { return pendingQueriesMax + waitersMax; }
    std::size_t leaderRequestsMax() const { return 5 * leaderRequestsPerNameMax(); }
};

} // namespace dsmsg::front
