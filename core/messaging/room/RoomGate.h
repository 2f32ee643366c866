// SPDX-License-Identifier: GPL-3.0-or-later
//
// The recipients for which the room takes no more messages. The leader's apply thread makes a new gate after
// each search for history, and its Raft thread asks it for every message.
#pragma once

#include <map>
#include <optional>

#include "core/messaging/room/Holder.h"

namespace dsmsg::messaging {

/// The name of the account for the first level of `recipient`, such as "home/#". Empty: it has one level.
std::string levelAccountOf(std::string_view recipient);

struct RoomGate
{
    /// By account: who fills it, if it is refused. None: it is open, although a wider account is refused.
    std::map<std::string, std::optional<Holder::Kind>, std::less<>> accounts{};
    bool refusesUnlisted = false;
    bool isFullOfIds = false;

    bool refuses(const std::string& account) const
    {
        const auto found = accounts.find(account);
        return isFullOfIds || (found != accounts.end() && found->second);
    }
    /// Why a message to `recipient` is refused; empty: it is taken. It names nothing of other clients.
    std::string refusal(std::string_view recipient) const;
};

} // namespace dsmsg::messaging
