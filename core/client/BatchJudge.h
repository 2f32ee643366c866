// SPDX-License-Identifier: MIT
//
// Reads the replies to many messages that are sent in one request, each as if it had been sent alone: a
// result of POST /send/batch says the same as an answer to POST /send.
#pragma once

#include <vector>

#include "core/client/Verdicts.h"

namespace dsmsg::client {

class BatchJudge
{
public:
    /// The ids of the messages, in their order.
    explicit BatchJudge(QStringList ids);

    Call::Verdict judge(const HttpReply& reply);
    /// The node refused the request as a whole. No message was stored, and each may succeed if sent alone.
    bool refusedWhole() const { return refusedWhole_; }
    /// In the order of the ids.
    QList<SendResult> conclude(const Call::Outcome& outcome);

private:
    struct One
    {
        SendJudge judge;
        bool settled = false; ///< final: repeating the request does not change it
    };

    const QStringList ids_;
    std::vector<One> all_;
    bool refusedWhole_ = false;
};

} // namespace dsmsg::client
