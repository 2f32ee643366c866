// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parameters of GET /messages, read and checked (API.md, Messages).
#pragma once

#include <optional>
#include <string>

#include "core/api/Names.h"
#include "core/front/feed/FeedNotices.h"
#include "core/messaging/Store.h"
#include "core/node/Gateway.h"

namespace dsmsg::api {

struct MessagesQuery
{
    messaging::PageQuery page;
    bool byDelivery = false;             ///< positions are delivery seqs, and so is what is answered
    std::optional<std::int64_t> after{}; ///< as given; negative reads from the start
    std::optional<std::int64_t> before{};
    std::optional<ClusterId> cluster{}; ///< the cluster that gave out `after`; none: unknown
    std::optional<std::string> msgId{}; ///< this one alone
    std::optional<std::string> idSpace{}; ///< the id space of `msgId`; none: the client's own
    Milliseconds wait{};                  ///< for an empty page to become none
    std::optional<front::Renumbered> renumbered{}; ///< `after` was of another cluster, and was moved
    std::optional<front::BeyondEnd> beyond{};      ///< why no message came
    bool advances = false;                         ///< an empty page skips the messages that did not match
    bool isComplete = false;                       ///< refuse if the token could hide a matching message
};

/// None: `asked` is what was asked for.
std::optional<Refusal> readMessagesQuery(const std::string& raw, const HttpLimits& limits,
                                         MessagesQuery& asked);

} // namespace dsmsg::api
