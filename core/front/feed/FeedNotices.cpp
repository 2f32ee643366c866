// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/feed/FeedNotices.h"

#include <algorithm>
#include <string>

#include "core/messaging/Lineage.h"

namespace dsmsg::front {

namespace {

template <class Page, class Position>
Result<std::uint64_t> firstIn(const Result<Page>& page, Position messaging::StoredMessage::*positionOf,
                              std::uint64_t after)
{
    if (!page)
        return page.error();
    if (!page->messages.empty())
        return (page->messages.front().*positionOf).value;
    return std::max(after, page->scannedThrough.value) + 1;
}

} // namespace

std::optional<Renumbered> renumber(const std::optional<ClusterId>& of, const ClusterId& cluster,
                                   FeedOrder order, std::optional<std::uint64_t>& position)
{
    if (!of || !position || *of == cluster || cluster.isZero())
        return std::nullopt;
    // If the clusters share no messages, or it is unknown which they share, every message may be new.
    const messaging::Shared shared = messaging::sharedWith(*of, cluster).value_or(messaging::Shared());
    position = std::min(*position, order == FeedOrder::Seq ? shared.seq.value : shared.delivery.value);
    return Renumbered{*of, cluster, *position};
}

Result<std::uint64_t> firstKeptAfter(messaging::MessageReader& reader, FeedOrder order,
                                     std::uint64_t position)
{
    if (order == FeedOrder::Seq) {
        messaging::PageQuery query;
        query.after = Seq(position);
        query.limit = 1;
        return firstIn(reader.page(query), &messaging::StoredMessage::seq, position);
    }
    messaging::DeliveryQuery query;
    query.after = DeliverySeq(position);
    query.limit = 1;
    return firstIn(reader.deliveries(query), &messaging::StoredMessage::delivery, position);
}

void GapFinder::meet(std::uint64_t position)
{
    if (met_ == 0) {
        first_ = position;
    } else if (position > last_ + 1) {
        if (within_.removed == 0)
            within_.after = last_;
        within_.append({last_, position, position - last_ - 1});
    }
    last_ = position;
    ++met_;
}

std::optional<Gap> GapFinder::since(std::uint64_t after) const
{
    if (met_ == 0 || last_ - std::min(after, last_) <= met_)
        return std::nullopt;
    if (first_ == after + 1)
        return within_;
    Gap gap{after, first_, first_ - after - 1};
    if (within_.removed > 0)
        gap.append(within_);
    return gap;
}

} // namespace dsmsg::front
