// SPDX-License-Identifier: GPL-3.0-or-later
//
// The recipients for which the room takes no more messages. The leader's apply thread makes a new gate after
// each search for history, and its Raft thread asks it for every message.
#pragma once

#include <algorithm>
#include <map>
#include <optional>

#include "core/messaging/room/Holder.h"

namespace dsmsg::messaging {

/// A branch of topics has at most so many levels before its "#".
inline constexpr std::size_t branchLevelsMax = 4;

/// The name of the branch of `recipient` with so many levels, such as "#" for 0 and "home/cam/#" for 2.
/// Empty: there is no such branch.
std::string branchOf(std::string_view recipient, std::size_t levels);

/// Calls `find` with the names of the accounts that `recipient` may be in, from its own to its widest branch.
/// Returns the first pointer that is not null.
auto findNarrowest(std::string_view recipient, const auto& find)
{
    auto found = find(recipient);
    const auto slashes = static_cast<std::size_t>(found != nullptr ? 0 : std::ranges::count(recipient, '/'));
    for (std::size_t levels = std::min(slashes, branchLevelsMax); found == nullptr && levels > 0; --levels)
        found = find(branchOf(recipient, levels));
    return found;
}

struct RoomGate
{
    using Accounts = std::map<std::string, std::optional<Holder::Kind>, std::less<>>;

    /// By account: who fills it, if it is refused. None: it is open, although a wider account is refused.
    Accounts accounts{};
    bool refusesUnlisted = false;
    bool isFullOfIds = false;
    bool isOverrun = false; ///< the messages that workers send from inside a job are refused like others

    bool refuses(const std::string& account) const
    {
        const auto found = accounts.find(account);
        return isFullOfIds || (found != accounts.end() && found->second);
    }
    /// The item of `accounts` that decides about `recipient`; null: there is none.
    const Accounts::value_type* itemOf(std::string_view recipient) const;
    /// Why a message to `recipient` is refused; empty: it is taken. It names nothing of other clients.
    std::string refusal(std::string_view recipient) const;
};

} // namespace dsmsg::messaging
