// SPDX-License-Identifier: GPL-3.0-or-later
//
// The kept messages of one recipient, of one branch of topics, or of all other names.
#pragma once

#include "core/messaging/Store.h"
#include "core/messaging/room/Holder.h"

namespace dsmsg::messaging {

/// The name of the account that has the messages without another.
inline constexpr std::string_view sharedAccount = "#";

/// Finds the recipients or branches that bring much of an account's new bytes (Misra and Gries, 1982).
class HeavyRecipients
{
public:
    /// Counts a message. True: its recipient or branch is heavy, and its count begins anew.
    bool add(std::string_view recipient, std::uint64_t bytes);

private:
    struct Counter
    {
        std::uint32_t recipient = 0; ///< recipientMark()
        std::uint32_t lead = 0;      ///< in bytes; 0: the counter is free
    };
    std::array<Counter, 4> counters_{};
};

/// What a leader has learnt of an account. It is not stored; another leader learns it again.
struct AccountWalk
{
    Seq head{};  ///< the account has no message up to here
    Seq front{}; ///< each of its messages up to here was needed when the walk passed it
    Seq again{}; ///< those were asked again up to here, in this lap
    Seq lapEnd{};
    Seq lastFind{};          ///< the last history that was found behind a needed message
    bool isLapsTurn = false; ///< the lap and `lastFind` take turns
    /// A removal may be lost. So `front` passes messages that are to go only when the last of them is gone.
    Seq lastTaken{};
    Seq frontAfterRemoval{};
    /// Each message up to here counts as needed, until it is removed. No message lies between here and
    /// `front`.
    Seq pinnedThrough{};
    std::uint64_t pinned = 0; ///< the bytes that it has up to there; each removal keeps this true
    Holder holder{};          ///< of the last needed message that the walk has met
};

/// `part` times `by` / `of`, rounded up.
std::uint64_t scaled(std::uint64_t part, std::uint64_t by, std::uint64_t of);

/// The part of the queues' rows that a leader charges to an account (QueueShares). It is not stored.
struct AccountRows
{
    std::uint64_t ofIndex = 0;  ///< they list open jobs, so they are needed
    std::uint64_t ofLedger = 0; ///< they go with their messages, so they count as those do
};

struct Account
{
    std::string name{};
    Seq from{}; ///< its first message; earlier ones to its names are in a wider account
    Seq last{};
    std::uint64_t messages = 0;
    std::uint64_t bytes = 0; ///< RoomAccounts::bytesOf() of them all
    bool isWritten = true;   ///< the store has the members above
    HeavyRecipients heavy{};
    mutable AccountWalk walk{};
    mutable AccountRows rows{};

    /// All that it takes of the room.
    std::uint64_t size() const { return bytes + rows.ofIndex + rows.ofLedger; }
    /// A part of `bytes`, with its part of AccountRows::ofLedger.
    std::uint64_t withRows(std::uint64_t part) const { return scaled(part, bytes + rows.ofLedger, bytes); }
    /// The reverse of withRows().
    std::uint64_t withoutRows(std::uint64_t part) const { return scaled(part, bytes, bytes + rows.ofLedger); }
    /// What it needs of the room, if that part of `bytes` is needed.
    std::uint64_t needWith(std::uint64_t part) const { return withRows(part) + rows.ofIndex; }

    /// Whether it may have the messages of several recipients.
    bool isWide() const { return name == sharedAccount || name.ends_with("/#"); }
    /// A query for a page of its messages. That of a wide account may find others, too.
    PageQuery pageAfter(Seq after) const;
};

} // namespace dsmsg::messaging
