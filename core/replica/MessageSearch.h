// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds messages by an id in every space, or by their seqs, and says what has become of them as jobs. Every
// node answers from its own state, without the leader.
#pragma once

#include <string>
#include <vector>

#include "core/queues/QueueQueries.h"

namespace dsmsg::replica {

class State;

struct FoundMessage
{
    struct AsJob
    {
        std::string queue;
        messaging::JobStatus status = messaging::JobStatus::Ready;
        std::uint32_t attempts = 0;
        bool isRetrying = false;
    };
    static constexpr std::size_t jobsMax = 50;

    Seq seq;
    std::string msgId;
    std::string idSpace;
    std::string sender;
    std::string recipient;
    std::vector<AsJob> jobs{};
    bool hasMoreJobs = false;
};

struct FoundMessages
{
    std::vector<FoundMessage> messages; ///< ascending by seq
    bool more = false;                  ///< there are too many, or they are too large to read at once
};

struct FindMessages
{
    using Answer = Result<FoundMessages>;
    static constexpr std::size_t most = 100;

    std::vector<Seq> seqs{};
    /// The id to find; empty: none. It is looked up in the common id space, in MQTT's, and in those of all
    /// tokens and hooks. For "@SPACE/ID", ID is also looked up in SPACE.
    std::string msgId{};
    messaging::TokenPtr
        principal{}; ///< the answer tells nothing of the messages and queues that it may not see
};

/// Answers the request from this node's state. An error is a failure of the store.
Result<FoundMessages> findMessages(State& state, const FindMessages& request, UnixTime now);

} // namespace dsmsg::replica
