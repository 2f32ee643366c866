// SPDX-License-Identifier: GPL-3.0-or-later
//
// One visit of an account by the RoomScan: puts its oldest history into a removal.
//
// The messages that earlier visits have passed as needed may have become history since. Most do so in their
// order, so each visit asks the oldest again. It asks the others in laps, a few pages a visit, and goes on
// for as long as it finds something. So a visit without a find costs the same behind any backlog.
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
    /// Takes about `wanted` bytes, but only `freshMax` of the messages after AccountWalk::pinnedThrough.
    AccountTrim(RoomSearch& search, const Account& account, std::uint64_t wanted, std::uint64_t freshMax)
        : search_(search)
        , account_(account)
        , walk_(account.walk)
        , wanted_(wanted)
        , freshMax_(freshMax)
    {
    }

    /// True: the history is used up, and the account is pinned with all that it has.
    Result<bool> run();
    std::uint64_t taken() const { return taken_; }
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
    Step consider(const StoredMessage& stored);
    /// Steps through passed messages, until `pagesMax` pages have had nothing to take.
    Result<Step> askAgain(Seq& position, int pagesMax);
    Result<Step> advance();

    RoomSearch& search_;
    const Account& account_;
    AccountWalk& walk_;
    const std::uint64_t wanted_;
    const std::uint64_t freshMax_;
    std::uint64_t taken_ = 0;
    std::uint64_t fresh_ = 0; ///< the part of `taken_` that is not pinned
    Seq firstTaken_;          ///< by advance()
    Seq lastTaken_;
    bool hasMetHolder_ = false;
};

} // namespace dsmsg::messaging
