// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/room/Account.h"

#include <cmath>

namespace dsmsg::messaging {

bool HeavyRecipients::add(std::string_view recipient, std::uint64_t bytes)
{
    constexpr std::uint32_t heavyLead = 256 * 1024;
    // Capped, so that topics with one large message each stay together.
    auto weight = static_cast<std::uint32_t>(std::min<std::uint64_t>(bytes, heavyLead / 4));
    const std::uint32_t mark = recipientMark(recipient);
    auto* own = std::ranges::find(counters_, mark, &Counter::recipient);
    if (own == counters_.end()) {
        own = std::ranges::min_element(counters_, {}, &Counter::lead);
        const std::uint32_t cancelled = std::min(own->lead, weight);
        for (Counter& counter : counters_)
            counter.lead -= cancelled;
        weight -= cancelled;
        if (weight == 0)
            return false;
        own->recipient = mark;
    }
    own->lead += weight;
    if (own->lead < heavyLead)
        return false;
    *own = {};
    return true;
}

std::uint64_t scaled(std::uint64_t part, std::uint64_t by, std::uint64_t of)
{
    if (by == of || of == 0)
        return part;
    return static_cast<std::uint64_t>(
        std::ceil(static_cast<double>(part) / static_cast<double>(of) * static_cast<double>(by)));
}

PageQuery Account::pageAfter(Seq after) const
{
    PageQuery query;
    query.after = after;
    query.limit = 256;
    query.bytesMax = 1U << 20;
    if (!isWide())
        query.recipient = name;
    else if (auto filter = TopicFilter::parse(name); filter && !filter->stem().empty())
        query.filters = {std::move(*filter)};
    return query;
}

} // namespace dsmsg::messaging
