// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/retention/AgeScan.h"

#include <algorithm>

#include "core/messaging/sessions/Steps.h"
#include "core/state/sessions/Retained.h"

namespace dsmsg::messaging {

namespace {

constexpr std::size_t heldMax = 2 * retainedMax; ///< when this many are held, the walk stops
constexpr std::size_t recheckedAtOnce = 2000;
constexpr std::uint32_t agedPerPage = 256;

} // namespace

Result<void> AgeScan::recheck(Holders& holders, UnixTime latest, RemovalDraft& draft)
{
    auto next = held_.upper_bound(rechecked_);
    for (std::size_t left = recheckedAtOnce; left > 0 && next != held_.end(); --left) {
        rechecked_ = next->first;
        if (holders.of(next->first, next->second)) {
            ++next;
            continue;
        }
        const auto kept = reader_.bySeqs({&rechecked_, 1});
        if (!kept)
            return kept.error();
        if (!kept->empty() && kept->front().message.receiveTs <= latest)
            draft.take(kept->front());
        next = kept->empty() ? held_.erase(next) : std::next(next);
    }
    if (next == held_.end())
        rechecked_ = {};
    return {};
}

/// `walked_` stops before the first message that is taken, because its removal may be lost.
bool AgeScan::goThrough(Holders& holders, const Page& page, UnixTime latest, UnixTime stamp,
                        RemovalDraft& draft)
{
    for (const StoredMessage& stored : page.messages) {
        const Message& message = stored.message;
        if (draft.empty()) {
            walked_ = stored.seq.previous();
            waitsFor_ = message.receiveTs;
        }
        const bool isAhead = isFromWrongClock(message.receiveTs, stamp);
        if ((message.receiveTs > latest && !isAhead) || !stored.delivery || held_.size() >= heldMax)
            return false;
        if (!message.briefId || message.idSpace != mqttIdSpace)
            continue;
        const Hold hold = holders.of(stored, {.readers = true});
        if (hold.later == Hold::Later::All)
            return false;
        if (isAhead || hold)
            held_.try_emplace(stored.seq, message.recipient);
        else if (!draft.take(stored))
            return true;
    }
    if (draft.empty())
        walked_ = page.scannedThrough;
    return page.more;
}

Result<RetentionScan::Found> AgeScan::find(Holders& holders, UnixTime latest, RemovalQuota quota,
                                           UnixTime stamp)
{
    RemovalDraft draft(quota);
    PageQuery query{
        .after = walked_, .limit = agedPerPage, .sender = {}, .recipient = {}, .bytesMax = 1U << 20};
    bool more = waitsFor_ <= latest || isFromWrongClock(waitsFor_, stamp);
    for (std::uint64_t pages = quota.messages / agedPerPage; more && pages > 0 && !draft.isFull(); --pages) {
        const auto page = reader_.page(query);
        if (!page)
            return page.error();
        more = goThrough(holders, *page, latest, stamp, draft);
        query.after = page->scannedThrough;
    }
    if (auto rechecked = recheck(holders, latest, draft); !rechecked)
        return rechecked.error();
    return RetentionScan::Found{draft.ranges(), more};
}

} // namespace dsmsg::messaging
