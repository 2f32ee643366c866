// SPDX-License-Identifier: GPL-3.0-or-later
//
// A graph of jobs is a request for the leader, and its client gets the outcomes of single messages.
#pragma once

#include "core/front/Client.h"

namespace dsmsg::front {

/// As Client::publish(), for messages that are stored together or not at all, and may wait for each other.
/// There is at least one. The tag of each has its position added to the number.
void publishGraph(const Client& client, std::vector<replica::Draft> drafts, replica::AckLevel ack,
                  OutcomeReceiver& receiver, ReplyTag tag);

} // namespace dsmsg::front
