// SPDX-License-Identifier: GPL-3.0-or-later
//
// One visit of an account by the RoomScan: puts its oldest history into a removal.
//
// The messages that earlier visits have passed as needed may have become history since. Most do so in their
// order, so a visit asks the oldest again, and those after its last find. It asks the others in laps, a few
// pages a visit, and goes on while it finds something. So a visit without a find costs the same behind any
// backlog.
#pragma once

#include "core/state/retention/Holders.h"
#include "core/state/retention/RemovalDraft.h"
#include "core/state/room/RoomAccounts.h"

namespace dsmsg::messaging {

/// What the visits of one search share.
struct RoomSearch
{
    const RoomAccounts& accounts;
    MessageReader& reader;
    Holders& holders;
    Respect respect;
    RemovalDraft draft;
    std::uint64_t workLeft = 0; ///< in small messages that may be read

    bool isOver() const { return workLeft == 0 || draft.isFull(); }
};

class AccountTrim
{
public:
    /// Frees about `wanted` bytes, but only `freshMax` of the messages after AccountWalk::pinnedThrough.
    AccountTrim(RoomSearch& search, const Account& account, std::uint64_t wanted, std::uint64_t freshMax)
        : search_(search)
        , account_(account)
        , walk_(account.walk)
        , wanted_(wanted)
        , freshMax_(freshMax)
    {
    }

    /// Takes the passed messages that have become history. If it is called, then before advance().
    Result<void> recheck();
    /// Walks on from the passed messages.
    Result<void> advance();
    /// Whether the walk has left no history.
    bool isUsedUp() const { return isUsedUp_; }
    std::uint64_t taken() const { return taken_; }
    /// taken(), less the ids that stay.
    std::uint64_t freed() const { return freed_; }
    /// The bytes that are known to be needed, once the removal is applied.
    std::uint64_t needed() const;

private:
    enum class Step : std::uint8_t
    {
        GoesOn,
        AtEnd,
        Stopped ///< at history that is not wanted, or that the removal cannot hold
    };

    /// Goes through one page of the messages after `position` up to `end`, and moves `position`.
    Result<Step> step(Seq& position, Seq end);
    Step pass(const StoredMessage& stored, Hold hold);
    Step consider(const StoredMessage& stored);
    /// Steps through passed messages, until `pagesMax` pages have had nothing to take.
    Result<Step> askAgain(Seq& position, int pagesMax);

    RoomSearch& search_;
    const Account& account_;
    AccountWalk& walk_;
    const std::uint64_t wanted_;
    const std::uint64_t freshMax_;
    std::uint64_t taken_ = 0;
    std::uint64_t freed_ = 0;
    std::uint64_t fresh_ = 0;    ///< the part of `taken_` that was not pinned before this visit
    std::uint64_t unpinned_ = 0; ///< the part that is not pinned now
    bool isUsedUp_ = false;
    bool isStopped_ = false; ///< recheck() has left history
    Seq firstTaken_;         ///< by advance()
    Seq lastTaken_;
};

} // namespace dsmsg::messaging
