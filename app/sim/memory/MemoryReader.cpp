// SPDX-License-Identifier: GPL-3.0-or-later
//
// The reader of a MemoryStore.
#include <algorithm>

#include "app/sim/memory/MemoryStore.h"

namespace dsmsg::testing {

namespace {

constexpr std::uint32_t limitMax = 1000;
constexpr std::size_t scannedPerPage = 16384; // messages a filtered page looks at before it ends

/// A page of the positions 1 to `last`, in either direction; `at` gives the message of one.
template <class Answer, class Query, class At>
Result<Answer> pageOf(const Query& query, decltype(Answer::scannedThrough) last, Seq firstKept, const At& at)
{
    using Position = decltype(Answer::scannedThrough);
    if (query.limit == 0 || query.limit > limitMax)
        return Error{Error::Kind::Invalid, "limit must be between 1 and " + std::to_string(limitMax)};
    Answer page;
    const bool down = query.before.has_value();
    Position next = down ? std::min(query.before->previous(), last) : query.after.value_or(Position()).next();
    std::size_t bytes = 0;
    for (std::size_t scanned = 0; next && next <= last; next = down ? next.previous() : next.next()) {
        messaging::StoredMessage stored = at(next);
        if (stored.seq < firstKept)
            continue; // what is gone from the beginning is passed at no cost
        page.more =
            page.messages.size() == query.limit || bytes >= query.bytesMax || scanned++ == scannedPerPage;
        if (page.more)
            break;
        if (stored.expired || !passes(query, stored.message))
            continue;
        bytes += stored.message.payload.size();
        page.messages.push_back(std::move(stored));
    }
    page.scannedThrough = down ? next.next() : std::min(next.previous(), last);
    return page;
}

} // namespace

Result<messaging::Page> MemoryReader::page(const messaging::PageQuery& query)
{
    return pageOf<messaging::Page>(query, store_.applied().lastSeq, store_.applied().kept.first,
                                   [this](Seq seq) { return *store_.message(seq); });
}

Result<messaging::DeliveryPage> MemoryReader::deliveries(const messaging::DeliveryQuery& query)
{
    const std::vector<Seq> order = store_.deliveryOrder();
    return pageOf<messaging::DeliveryPage>(query, DeliverySeq(order.size()), store_.applied().kept.first,
                                           [&](DeliverySeq delivery) {
                                               return store_.message(order[delivery.value - 1])
                                                   .value_or(messaging::StoredMessage::forgotten({}));
                                           });
}

Result<std::optional<Seq>> MemoryReader::cursor(const std::string& recipient)
{
    return store_.cursor(recipient);
}

Result<std::vector<messaging::InboxCursor>>
MemoryReader::cursorsAfter(const std::optional<std::string>& after, std::size_t limit)
{
    std::vector<messaging::InboxCursor> page = store_.cursors();
    std::erase_if(page,
                  [&](const messaging::InboxCursor& cursor) { return after && cursor.recipient <= *after; });
    page.resize(std::min(page.size(), limit));
    return page;
}

Result<messaging::InboxSummary> MemoryReader::inboxes(std::size_t limit)
{
    messaging::InboxSummary summary;
    summary.behind = store_.cursors();
    summary.count = summary.behind.size();
    std::ranges::stable_sort(summary.behind, {}, &messaging::InboxCursor::seq);
    summary.behind.resize(std::min(summary.behind.size(), limit));
    return summary;
}

} // namespace dsmsg::testing
