// SPDX-License-Identifier: GPL-3.0-or-later
//
// What takes the room of a cluster, as its leader sees it. A cluster without a room has these figures, too.
#pragma once

#include <optional>
#include <vector>

#include "core/base/Clock.h"
#include "core/messaging/room/Holder.h"

namespace dsmsg::messaging {

struct AccountReport
{
    /// A recipient, or "home/#" for a branch of topics. "#": all names without an account.
    std::string name;
    std::uint64_t messages = 0;
    std::uint64_t bytes = 0;
    std::optional<UnixTime> oldest{}; ///< the arrival of its oldest message; none: not found yet
    Holder oldestHolder{};
    std::uint64_t needed = 0;  ///< an estimate of the bytes that are no history
    Holder mainHolder{};       ///< holds most of `needed`
    std::uint64_t removes = 0; ///< in a preview: an estimate of the bytes that it would lose
    bool isRefused = false;    ///< its senders get no_room, or would in a preview
};

struct RoomReport
{
    static constexpr std::size_t accountsMax = 10;
    static constexpr std::uint64_t watchedPercent =
        10; ///< of the room; from here on, the leader looks for holders

    std::uint64_t room = 0;     ///< 0: none
    std::uint64_t used = 0;     ///< by all accounts and `ids`
    std::uint64_t ids = 0;      ///< bytes of the ids of removed messages
    std::uint64_t accounts = 0; ///< how many there are
    bool isCounted = false;     ///< false: the figures are lower bounds, and nothing is trimmed or refused
    std::vector<AccountReport> largest{}; ///< descending by bytes
    std::uint64_t removes = 0;            ///< in a preview: of all accounts
    std::uint64_t refusedAccounts = 0;    ///< also those beyond `largest`
    bool refusesNewNames = false;         ///< recipients without an account are refused
    bool isFullOfIds = false;             ///< all recipients are refused
    Holder mainHolder{};                  ///< holds the most bytes, over all accounts; no name: a crowd does
    std::uint64_t mainHeld = 0;           ///< an estimate of those bytes
};

} // namespace dsmsg::messaging
