// SPDX-License-Identifier: GPL-3.0-or-later
//
// Two answers of the node name messages. These overloads remove the messages that a client may not read.
#pragma once

#include "core/front/access/Principal.h"
#include "core/node/Gateway.h"

namespace dsmsg::front {

inline void hideUnreadable(node::NodeStatus& status, const Principal& principal)
{
    std::erase_if(status.recentDeliveries, [&token = principal.token()](const auto& delivery) {
        return token && !token->mayRead(delivery.recipient);
    });
}

inline void hideUnreadable(Result<node::OrderingStatus>& status, const Principal& principal)
{
    if (!status)
        return;
    std::erase_if(status->sample, [&token = principal.token()](const messaging::StoredMessage& stored) {
        return token && !token->mayRead(stored.message.recipient);
    });
}

void hideUnreadable(const auto&, const Principal&)
{
}

} // namespace dsmsg::front
