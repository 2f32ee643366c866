// SPDX-License-Identifier: MIT
//
// Reads the replies to many messages that are sent in one request, each as if it had been sent alone: a
// result of POST /send/batch says the same as an answer to POST /send.
#pragma once

#include <vector>

#include "core/client/Verdicts.h"

namespace dsmsg::client {

/// `messages`: the bodies of POST /send.
Call::Request batchRequest(const QByteArrayList& messages, const QString& query);

class BatchJudge
{
public:
    /// How many messages must be settled for the request to end.
    enum class Until : std::uint8_t
    {
        One,
        All
    };

    /// The judges of the messages, in their order.
    BatchJudge(std::vector<Call::Judge> judges, Until until);

    Call::Verdict judge(const HttpReply& reply);
    /// The node refused the request as a whole. No message was stored, and each may succeed if sent alone.
    bool refusedWhole() const { return refusedWhole_; }
    /// Whether the message at that index has a final result, which no retry would change.
    bool isSettled(std::size_t place) const { return settled_[place]; }

private:
    const std::vector<Call::Judge> judges_;
    const Until until_;
    std::vector<bool> settled_;
    std::vector<bool> lackedRoom_; ///< a request that is repeated for other messages may store these
    bool refusedWhole_ = false;
};

} // namespace dsmsg::client
