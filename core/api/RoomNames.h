// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which names in a report of the room an observer may know: those of all queues, inboxes and bridges, as in
// their lists, but other recipients only with the right to read them, and client ids only as an
// administrator.
#pragma once

#include "core/messaging/Token.h"
#include "core/messaging/room/RoomReport.h"

namespace dsmsg::api {

/// None: the holder has no name, or it is withheld. `token` is null on an open cluster.
inline std::optional<std::string> visibleName(const messaging::Holder& holder, const messaging::Token* token)
{
    const bool isWithheld = token != nullptr && (holder.kind == messaging::Holder::Kind::Session
                                                     ? !token->administers()
                                                     : holder.isAwaited() && !token->mayRead(holder.name));
    return isWithheld || holder.name.empty() ? std::nullopt : std::optional(holder.name);
}

inline std::optional<std::string> visibleName(const messaging::AccountReport& account,
                                              const messaging::Token* token)
{
    const bool mayKnow = token == nullptr || account.name == "#" || token->mayRead(account.name) ||
                         visibleName(account.mainHolder, token) == account.name;
    return mayKnow ? std::optional(account.name) : std::nullopt;
}

} // namespace dsmsg::api
