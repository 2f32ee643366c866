// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

#include "core/front/InboxLags.h"
#include "core/front/access/Authenticator.h"
#include "core/net/Expiry.h"
#include "core/node/NodeStatus.h"

namespace dsmsg::api {

/// Appends the body of GET /status. `inboxes`: none where they could not be read.
void writeStatus(std::string& out, const node::NodeStatus& status,
                 const std::optional<front::InboxLagSummary>& inboxes,
                 const front::Authenticator& authenticator, const std::vector<net::Expiry>& expiries);

} // namespace dsmsg::api
