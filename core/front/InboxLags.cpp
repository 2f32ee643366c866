// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/InboxLags.h"

#include <algorithm>

#include "core/state/InboxWalk.h"

namespace dsmsg::front {

namespace {

constexpr std::size_t candidatesMax = 100; ///< the inboxes with the lowest cursors
constexpr std::size_t inboxesKnownMax = 1000;

} // namespace

Result<std::uint64_t> InboxLags::waiting(const messaging::InboxCursor& inbox, std::uint32_t budget)
{
    const auto state = reader_.applied();
    return state ? waiting(inbox, *state, budget) : state.error();
}

Result<InboxLagSummary> InboxLags::summary(std::size_t limit)
{
    const auto state = reader_.applied();
    const auto candidates = reader_.inboxes(std::max(limit, candidatesMax));
    if (!state || !candidates)
        return state ? candidates.error() : state.error();
    InboxLagSummary summary{candidates->count, {}};
    std::uint32_t budget = countedAtOnce;
    for (const messaging::InboxCursor& inbox : candidates->behind) {
        const auto lag = waiting(inbox, *state, budget);
        if (!lag)
            return lag.error();
        summary.behind.push_back({inbox.recipient, inbox.seq, *lag});
        summary.greatest = std::max(summary.greatest, *lag);
    }
    std::ranges::stable_sort(summary.behind, std::ranges::greater(), &InboxLag::waiting);
    summary.behind.resize(std::min(summary.behind.size(), limit));
    return summary;
}

Result<std::uint64_t> InboxLags::waiting(const messaging::InboxCursor& inbox,
                                         const messaging::AppliedState& state, std::uint32_t& budget)
{
    if (counted_.size() >= inboxesKnownMax && !counted_.contains(inbox.recipient))
        counted_.clear();
    const messaging::KeptMessages& kept = state.kept;
    const Seq from = std::min(std::max(inbox.seq, kept.first.previous()), state.lastSeq);
    const std::uint64_t gaps = state.lastSeq.next() - kept.first - kept.messages;
    const auto filter = reader_.inboxFilter(inbox.recipient);
    if (!filter)
        return filter.error();
    Counted& known = counted_.try_emplace(inbox.recipient, Counted{from, from, 0, gaps}).first->second;
    if (from < known.from || from > known.through || gaps != known.gaps || *filter != known.filter)
        known = {from, from, 0, gaps};
    if (from > known.from) {
        Seq through = from;
        const auto done = count(inbox.recipient, known.from, through, budget);
        if (!done)
            return done.error();
        known = through == from ? Counted{from, known.through, known.messages - *done, gaps}
                                : Counted{from, from, 0, gaps};
    }
    known.filter = *filter;
    Seq through = state.lastSeq;
    const auto fresh = count(inbox.recipient, known.through, through, budget);
    if (!fresh)
        return fresh.error();
    known.messages += *fresh;
    known.through = through;
    return known.messages + (state.lastSeq - through);
}

Result<std::uint64_t> InboxLags::count(const std::string& recipient, Seq from, Seq& through,
                                       std::uint32_t& budget)
{
    std::uint64_t messages = 0;
    if (from >= through)
        return messages;
    messaging::InboxWalk walk(reader_, recipient, from);
    while (budget > 0) {
        const auto message = walk.next(std::min<std::uint32_t>(budget, 1000));
        if (!message)
            return message.error();
        if (!*message || (*message)->seq > through)
            break;
        ++messages;
        --budget;
    }
    through = std::min(through, std::max(walk.through(), from));
    return messages;
}

} // namespace dsmsg::front
