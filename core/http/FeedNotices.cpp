// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/FeedNotices.h"

#include <algorithm>
#include <string>

#include "core/base/CborBodyWriter.h"
#include "core/base/JsonWriter.h"
#include "core/messaging/Lineage.h"

namespace dsmsg::http {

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
    // Of a cluster that shares nothing, or does not tell what, every message may be new.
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

template <class Writer>
void writeNotice(Writer& json, const Gap& gap)
{
    std::string text = std::to_string(gap.removed) + (gap.removed == 1 ? " message was" : " messages were") +
                       " removed here, by a rule of retention or a ttl.";
    if (gap.filtered)
        text += " How many of them would have passed the filter is not known.";
    json.beginObject()
        .field("after", gap.after)
        .field("first_kept", gap.firstKept)
        .field("removed", gap.removed)
        .field("filtered", gap.filtered)
        .field("text", text)
        .endObject();
}

template <class Writer>
void writeNotice(Writer& json, const Renumbered& renumbered)
{
    const std::string after = std::to_string(renumbered.after);
    json.beginObject()
        .field("cluster_id", toHex(renumbered.cluster))
        .field("former_cluster_id", toHex(renumbered.former))
        .field("after", renumbered.after)
        .field("text", "The position comes from another cluster, or from this one before it was restored or "
                       "recovered. Its number stands for another message here, so reading goes on after " +
                           after + ".")
        .endObject();
}

template <class Writer>
void writeNotice(Writer& json, const BeyondEnd& beyond)
{
    json.beginObject()
        .field("position", beyond.position)
        .field("last", beyond.last)
        .field("text", "The last message of this cluster is " + std::to_string(beyond.last) +
                           ", as its leader confirms. Was the cluster restored? Messages up to " +
                           std::to_string(beyond.position) +
                           " are not shown to a reader that goes on after it.")
        .endObject();
}

template void writeNotice(JsonWriter&, const Gap&);
template void writeNotice(CborBodyWriter&, const Gap&);
template void writeNotice(JsonWriter&, const Renumbered&);
template void writeNotice(CborBodyWriter&, const Renumbered&);
template void writeNotice(JsonWriter&, const BeyondEnd&);
template void writeNotice(CborBodyWriter&, const BeyondEnd&);

} // namespace dsmsg::http
