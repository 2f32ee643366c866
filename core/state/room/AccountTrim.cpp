// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/room/AccountTrim.h"

#include "core/state/room/RoomPolicy.h"

namespace dsmsg::messaging {

std::uint64_t AccountTrim::needed() const
{
    return excessOf(walk_.pinned, taken_ - fresh_);
}

AccountTrim::Step AccountTrim::consider(const StoredMessage& stored)
{
    if (Hold hold = search_.holders.of(stored, search_.respect)) {
        const bool holdsRest =
            hold.later == Hold::Later::All || (hold.later == Hold::Later::OfRecipient && !account_.isWide());
        // Every busy account ends in the ordering window. That is its holder only if nothing older is held.
        if (hold.kind != Holder::Kind::Ordering || !hasMetHolder_)
            walk_.holder = {hold.kind, std::move(hold.name)};
        hasMetHolder_ = true;
        return holdsRest ? Step::AtEnd : Step::GoesOn;
    }
    const bool isFresh = stored.seq > walk_.pinnedThrough;
    if (taken_ >= wanted_ || (isFresh && fresh_ >= freshMax_) || !search_.draft.take(stored))
        return Step::Stopped;
    const std::uint64_t bytes = search_.accounts.bytesOf(stored);
    taken_ += bytes;
    fresh_ += isFresh ? bytes : 0;
    firstTaken_ = firstTaken_ ? firstTaken_ : stored.seq;
    lastTaken_ = stored.seq;
    return Step::GoesOn;
}

Result<AccountTrim::Step> AccountTrim::step(Seq& position, Seq end)
{
    constexpr std::uint64_t workOfQuery = 16;
    if (position >= end)
        return Step::AtEnd;
    const PageQuery query = account_.pageAfter(position);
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

Result<AccountTrim::Step> AccountTrim::advance()
{
    firstTaken_ = {};
    Seq position = walk_.front;
    Result<Step> next = Step::GoesOn;
    while (next && *next == Step::GoesOn)
        next = search_.isOver() ? Result<Step>(Step::Stopped) : step(position, account_.last);
    walk_.front = firstTaken_ ? firstTaken_.previous() : position;
    walk_.lastTaken = firstTaken_ ? lastTaken_ : Seq();
    walk_.frontAfterRemoval = position;
    return next;
}

Result<bool> AccountTrim::run()
{
    constexpr int pagesOfLap = 2;
    walk_.front = std::max(walk_.front, walk_.head);
    Seq oldest = walk_.head;
    auto next = askAgain(oldest, 1);
    if (next && *next == Step::GoesOn) {
        walk_.again = std::max(walk_.again, oldest);
        next = askAgain(walk_.again, pagesOfLap);
        if (next && *next == Step::AtEnd)
            walk_.again = {};
    }
    if (next && *next != Step::Stopped)
        next = advance();
    if (!next)
        return next.error();
    if (*next == Step::AtEnd) {
        walk_.pinnedThrough = account_.last;
        walk_.pinned = account_.bytes;
        fresh_ = 0;
    } else if (taken_ >= wanted_ && fresh_ == 0) { // it has more history than was wanted
        walk_.pinnedThrough = {};
        walk_.pinned = 0;
    }
    return *next == Step::AtEnd;
}

} // namespace dsmsg::messaging
