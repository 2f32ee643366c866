// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/InboxCensus.h"

#include <algorithm>
#include <numeric>
#include <span>
#include <utility>

#include "core/base/Sort.h"
#include "core/state/InboxWalk.h"

namespace dsmsg::front {

namespace {

constexpr std::size_t cursorsPerStep = 1000;
constexpr std::uint32_t passedPerStep = 1000;
constexpr std::size_t passedBytesPerStep = 256 * 1024;

// With few inboxes, each is counted by the index of recipients, which skips other messages. That is slow for
// many inboxes or many broadcasts, so one pass over all messages takes over after `walkingMax`.
constexpr std::size_t walkedInboxesMax = 100;
constexpr std::uint32_t walkedPerStep = 64;
constexpr auto walkingMax = InboxCensus::countingMax / 3;

/// Finds `name` in `inboxes`, which are sorted by name. Null: it is not there.
auto* inboxNamed(auto& inboxes, const std::string& name)
{
    const auto found = std::ranges::lower_bound(inboxes, name, {}, &InboxLag::recipient);
    return found != inboxes.end() && found->recipient == name ? &*found : nullptr;
}

/// The index of the stretch that holds the seq after `position`.
std::size_t stretchAfter(const std::vector<Seq>& stretches, Seq position)
{
    return static_cast<std::size_t>(std::ranges::upper_bound(stretches, position) - stretches.begin()) - 1;
}

} // namespace

Result<void> InboxCensus::step(Time now)
{
    if (!round_)
        round_ = Round();
    auto done = round_->countingSince ? countSome(*round_, now) : readCursors(*round_, now);
    if (!done)
        round_.reset();
    return done;
}

Result<void> InboxCensus::readCursors(Round& round, Time now)
{
    const auto after = round.inboxes.empty() ? std::nullopt : std::optional(round.inboxes.back().recipient);
    auto cursors = reader_.cursorsAfter(after, cursorsPerStep);
    const auto state = reader_.applied();
    if (!state || !cursors)
        return state ? cursors.error() : state.error();
    if (state->lastSeq < last_) { // the node's state was replaced
        inboxes_.clear();
        last_ = Seq();
        counted_ = false;
    }
    const auto filters = cursors->empty()
                             ? std::vector<messaging::InboxFilter>()
                             : reader_.inboxFilters(cursors->front().recipient, cursors->back().recipient);
    if (!filters)
        return filters.error();
    for (messaging::InboxCursor& cursor : *cursors) {
        const auto own =
            std::ranges::lower_bound(*filters, cursor.recipient, {}, &messaging::InboxFilter::inbox);
        const bool hasFilter = own != filters->end() && own->inbox == cursor.recipient;
        if (hasFilter)
            round.filtered.insert(own->filter, round.inboxes.size());
        carryOver(std::move(cursor), hasFilter ? std::optional(own->filter) : std::nullopt, *state, round);
    }
    round.last = state->lastSeq;
    if (cursors->size() < cursorsPerStep)
        round.countingSince = now;
    return {};
}

void InboxCensus::carryOver(messaging::InboxCursor cursor, std::optional<messaging::TopicFilter> filter,
                            const messaging::AppliedState& state, Round& round)
{
    const Seq beforeKept = state.kept.first.previous();
    const Seq from = std::max(cursor.seq, beforeKept);
    const std::uint64_t removed = state.lastSeq.value - state.kept.messages;
    const Inbox* known = inboxNamed(inboxes_, cursor.recipient);
    round.inboxes.push_back({{std::move(cursor.recipient), cursor.seq, last_ - from},
                             {from, from, 0, removed},
                             std::move(filter)});
    Inbox& inbox = round.inboxes.back();
    if (known == nullptr || inbox.cursor < known->cursor || inbox.filter != known->filter)
        return;
    inbox.waiting = std::min(inbox.waiting, known->waiting);
    const Count& before = known->count;
    if (before.through <= from)
        return;
    const bool noneRemoved = removed == before.removed || removed == beforeKept.value;
    if (before.messages == 0 || (before.from == from && noneRemoved)) {
        inbox.count = {from, before.through, before.messages, removed};
    } else if (before.through < last_) {
        // An unfinished count is continued, and gives an upper bound. If every removal restarted it, it might
        // never end.
        inbox.count = before;
        round.outdated = true;
    }
}

Result<void> InboxCensus::countSome(Round& round, Time now)
{
    const auto spent = now - *round.countingSince;
    if (!round.pass) {
        const bool walks = round.inboxes.size() <= walkedInboxesMax && spent < walkingMax;
        const auto walked = walks ? walkNext(round) : Result<bool>(false);
        if (!walked)
            return walked.error();
        if (!*walked)
            round.pass = beginPass(round);
        return {};
    }
    Pass& pass = *round.pass;
    if (pass.through < round.last && spent < countingMax)
        return continuePass(round, pass);
    endRound(round, pass);
    round_.reset();
    return {};
}

Result<bool> InboxCensus::walkNext(Round& round)
{
    for (std::size_t left = round.inboxes.size(); left > 0; --left) {
        Inbox& inbox = round.inboxes[round.nextWalk++ % round.inboxes.size()];
        Count& count = inbox.count;
        if (count.through >= round.last)
            continue;
        messaging::InboxWalk walk(reader_, inbox.recipient, count.through);
        std::size_t bytes = 0;
        for (std::uint32_t taken = 0; taken < walkedPerStep && bytes < passedBytesPerStep; ++taken) {
            const auto next = walk.next(walkedPerStep);
            if (!next)
                return next.error();
            if (!*next || (*next)->seq > round.last)
                break;
            bytes += messaging::carriedBytes((*next)->message);
            ++count.messages;
        }
        count.through = std::min(walk.through(), round.last);
        return true;
    }
    return false;
}

InboxCensus::Pass InboxCensus::beginPass(const Round& round)
{
    std::vector<Seq> ends{round.last};
    ends.reserve(round.inboxes.size() + 1);
    for (const Inbox& inbox : round.inboxes)
        ends.push_back(inbox.count.through);
    sortAscending(ends);
    ends.erase(std::ranges::unique(ends).begin(), ends.end());
    const Seq first = ends.front();
    std::vector<std::uint64_t> toAll(ends.size());
    return {first, std::move(ends), std::move(toAll)};
}

Result<void> InboxCensus::continuePass(Round& round, Pass& pass)
{
    messaging::PageQuery query;
    query.after = pass.through;
    query.limit = passedPerStep;
    query.bytesMax = passedBytesPerStep;
    const auto page = reader_.page(query);
    if (!page)
        return page.error();
    for (const messaging::StoredMessage& stored : page->messages) {
        if (stored.seq > round.last)
            break;
        if (stored.message.recipient == messaging::everybody) {
            ++pass.toAll[stretchAfter(pass.stretches, stored.seq.previous())];
            continue;
        }
        const auto countFor = [&](Inbox& inbox) {
            inbox.count.messages += stored.seq > inbox.count.through ? 1U : 0U;
        };
        if (Inbox* inbox = inboxNamed(round.inboxes, stored.message.recipient);
            inbox != nullptr && !inbox->filter)
            countFor(*inbox);
        round.filtered.match(stored.message.recipient,
                             [&](std::size_t index) { countFor(round.inboxes[index]); });
    }
    pass.through = page->more ? std::clamp(page->scannedThrough, pass.through, round.last) : round.last;
    return {};
}

void InboxCensus::endRound(Round& round, Pass& pass)
{
    // Suffix sums: the count of each stretch includes the later ones.
    std::partial_sum(pass.toAll.rbegin(), pass.toAll.rend(), pass.toAll.rbegin());
    for (Inbox& inbox : round.inboxes) {
        Count& count = inbox.count;
        count.messages += pass.toAll[stretchAfter(pass.stretches, count.through)];
        count.through = std::max(count.through, pass.through);
        inbox.waiting =
            std::min(inbox.waiting + (round.last - last_), count.messages + (round.last - count.through));
    }
    inboxes_ = std::move(round.inboxes);
    last_ = round.last;
    counted_ = pass.through >= round.last && !round.outdated;
    ++ended_;
}

InboxListing InboxCensus::list(const InboxSelection& selection) const
{
    // The rank, which is lower for a greater lag, and the index, which ascends with the name.
    std::vector<std::pair<std::uint64_t, std::size_t>> matches;
    const bool worst = selection.order == InboxSelection::Order::Worst;
    std::uint64_t count = 0;
    for (std::size_t index = 0; index < inboxes_.size(); ++index) {
        if (selection.principal && !selection.principal->mayList(inboxes_[index].recipient))
            continue;
        ++count;
        if (inboxes_[index].recipient.contains(selection.search))
            matches.emplace_back(worst ? UINT64_MAX - inboxes_[index].waiting : 0, index);
    }
    const auto skipped = static_cast<std::size_t>(std::min<std::uint64_t>(selection.offset, matches.size()));
    const auto rest = std::span(matches).subspan(skipped);
    const auto shown = rest.first(std::min(selection.limit, rest.size()));
    std::ranges::nth_element(matches, matches.begin() + static_cast<std::ptrdiff_t>(skipped));
    std::ranges::partial_sort(rest, rest.begin() + std::ssize(shown));
    InboxListing listing{count, matches.size(), shown.size() < rest.size(), counted_, last_, {}};
    for (const auto& [rank, index] : shown)
        listing.inboxes.push_back(static_cast<const InboxLag&>(inboxes_[index]));
    return listing;
}

} // namespace dsmsg::front
