// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/room/AccountTrim.h"

#include "core/state/room/RoomPolicy.h"

namespace dsmsg::messaging {

std::uint64_t AccountTrim::needed() const
{
    return isUsedUp_ ? excessOf(account_.bytes, taken_) : excessOf(walk_.pinned, taken_ - unpinned_);
}

AccountTrim::Step AccountTrim::pass(const StoredMessage& stored, Hold hold)
{
    // Every busy account ends in the ordering window, which pins nothing: in seconds that is fresh history.
    if (hold.kind == Holder::Kind::Ordering)
        return Step::AtEnd;
    const bool holdsRest =
        hold.later == Hold::Later::All || (hold.later == Hold::Later::OfRecipient && !account_.isWide());
    walk_.holder = {hold.kind, std::move(hold.name)};
    if (holdsRest) {
        walk_.pinnedThrough = account_.last;
        walk_.pinned = account_.bytes;
        unpinned_ = 0;
    } else if (stored.seq > walk_.pinnedThrough) {
        walk_.pinnedThrough = stored.seq;
        walk_.pinned += search_.accounts.bytesOf(stored) + std::exchange(unpinned_, 0);
    }
    return holdsRest ? Step::AtEnd : Step::GoesOn;
}

AccountTrim::Step AccountTrim::consider(const StoredMessage& stored)
{
    if (Hold hold = search_.holders.of(stored, search_.respect))
        return pass(stored, std::move(hold));
    const bool isFresh = stored.seq > walk_.pinnedThrough;
    if (freed_ >= wanted_ || (isFresh && fresh_ >= freshMax_) || !search_.draft.take(stored))
        return Step::Stopped;
    const std::uint64_t bytes = search_.accounts.bytesOf(stored);
    taken_ += bytes;
    freed_ += bytes - bytesPerRemovedId;
    fresh_ += isFresh ? bytes : 0;
    unpinned_ += isFresh ? bytes : 0;
    firstTaken_ = firstTaken_ ? firstTaken_ : stored.seq;
    lastTaken_ = stored.seq;
    return Step::GoesOn;
}

Result<AccountTrim::Step> AccountTrim::step(Seq& position, Seq end)
{
    constexpr std::uint64_t workOfQuery = 16;
    if (position >= end)
        return Step::AtEnd;
    PageQuery query = account_.pageAfter(position);
    query.limit =
        taken_ > 0 ? pageMessagesMax : query.limit; // amid history, larger pages read each row fewer times
    const auto page = search_.reader.page(query);
    if (!page)
        return page.error();
    search_.workLeft =
        excessOf(search_.workLeft, workOfQuery + (page->more ? query.limit : page->messages.size()));
    const auto skipTo = [&](Seq seq) {
        walk_.head = walk_.head == position ? seq : walk_.head;
        position = seq;
    };
    for (const StoredMessage& stored : page->messages) {
        if (stored.seq > end || !search_.accounts.isIn(account_, stored))
            continue;
        skipTo(stored.seq.previous());
        if (const Step next = consider(stored); next != Step::GoesOn)
            return next;
        position = stored.seq;
    }
    skipTo(page->more ? std::min(page->scannedThrough, end) : end);
    return position < end ? Step::GoesOn : Step::AtEnd;
}

Result<AccountTrim::Step> AccountTrim::askAgain(Seq& position, int pagesMax)
{
    for (int pages = 0; pages < pagesMax;) {
        if (search_.isOver())
            return Step::Stopped;
        const std::uint64_t taken = taken_;
        auto next = step(position, walk_.front);
        if (!next || *next != Step::GoesOn)
            return next;
        pages += taken == taken_ && position != walk_.head ? 1 : 0;
    }
    return Step::GoesOn;
}

Result<void> AccountTrim::recheck()
{
    constexpr int pagesBehindOldest = 2;
    Seq position = walk_.head;
    auto next = askAgain(position, 1);
    if (next && *next == Step::GoesOn) {
        const std::uint64_t taken = taken_;
        walk_.isLapsTurn = !walk_.isLapsTurn || walk_.lastFind < position;
        if (walk_.again >= walk_.lapEnd) {
            walk_.again = {};
            walk_.lapEnd = walk_.front;
        }
        position = std::max(position, walk_.isLapsTurn ? walk_.again : walk_.lastFind);
        next = askAgain(position, pagesBehindOldest);
        if (walk_.isLapsTurn)
            walk_.again = next && *next == Step::AtEnd ? walk_.lapEnd : position;
        walk_.lastFind = taken_ > taken ? lastTaken_ : walk_.lastFind;
    }
    if (!next)
        return next.error();
    isStopped_ = *next == Step::Stopped;
    return {};
}

Result<void> AccountTrim::advance()
{
    firstTaken_ = {};
    Seq position = std::max(walk_.front, walk_.head);
    Result<Step> next = isStopped_ ? Step::Stopped : Step::GoesOn;
    while (next && *next == Step::GoesOn)
        next = search_.isOver() ? Result<Step>(Step::Stopped) : step(position, account_.last);
    if (!next)
        return next.error();
    walk_.front = firstTaken_ ? firstTaken_.previous() : position;
    walk_.lastTaken = firstTaken_ ? lastTaken_ : Seq();
    walk_.lastFind = firstTaken_ ? lastTaken_ : walk_.lastFind;
    walk_.frontAfterRemoval = position;
    isUsedUp_ = *next == Step::AtEnd;
    return {};
}

} // namespace dsmsg::messaging
