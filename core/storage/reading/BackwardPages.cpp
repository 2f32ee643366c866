// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/reading/BackwardPages.h"

#include <algorithm>

#include "core/messaging/Command.h"
#include "core/storage/index/PostingIndex.h"
#include "core/storage/reading/PageBounds.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

namespace {

using messaging::DeliveryPage;
using messaging::DeliveryQuery;
using messaging::Page;
using messaging::PageQuery;

/// Appends matches from `at` down to the first of the batch, as far as there is room. The greatest seq that
/// was not looked at.
Result<Seq> collectDown(const PageQuery& query, const UnpackedBatch& batch, Seq at, Room& room, Page& page)
{
    if (!batch.anyKept)
        return batch.firstSeq.previous();
    for (; at >= batch.firstSeq && !room.full(); at = at.previous()) {
        if (batch.isForgotten(at))
            continue;
        const auto& item = batch.items[at - batch.firstSeq];
        const auto view = messaging::decodeMessage(item.encoded);
        if (!view)
            return view.error();
        if (view->remnantOf || !passes(query, *view))
            continue;
        page.messages.push_back({view->toMessage(), at, item.term, item.index, {}, false});
        room.take(page.messages.back());
    }
    return at;
}

/// The seqs at `at` and before, newest first, at most `count`; and what is before them.
struct Places
{
    std::vector<std::pair<Seq, DeliveryPlace>> seqs;
    DeliverySeq next;
};

Result<Places> placesDown(DeliveryTable& deliveries, DeliverySeq at, std::size_t count)
{
    Places places;
    while (at && places.seqs.size() < count) {
        const auto row = deliveries.containing(at);
        if (!row)
            return row.error();
        if (!*row)
            return Error{Error::Kind::Corrupt,
                         "state.db: the order of delivery at " + std::to_string(at.value) + " is missing"};
        DeliverySeq end = (*row)->end();
        for (auto run = (*row)->runs.rbegin(); run != (*row)->runs.rend(); ++run) {
            const DeliverySeq first(end.value - run->count);
            if (!run->firstSeq && places.seqs.size() < count)
                at = std::min(at, first.previous());
            for (; at >= first && at && places.seqs.size() < count; at = at.previous())
                places.seqs.emplace_back(run->firstSeq + (at - first), DeliveryPlace{at, run->late});
            end = first;
        }
    }
    places.next = at;
    return places;
}

} // namespace

Result<Page> pageBefore(BatchTable& batches, BatchCache& cache, const PageQuery& query,
                        const SoughtNames& sought, const messaging::AppliedState& state)
{
    const auto missing = [](Seq seq) {
        return Error{Error::Kind::Corrupt,
                     "state.db: the batch with seq " + std::to_string(seq.value) + " is missing"};
    };
    Page page;
    Room room(query);
    Seq at = std::min(query.before->previous(), state.lastSeq);
    int unpacked = 0;
    for (int rows = 0; at >= state.kept.first && !page.more; ++rows) {
        page.more = room.full() || unpacked == batchesPerPage || rows == seeksPerPage;
        if (page.more)
            break;
        if (std::ranges::none_of(sought.at(at), &std::vector<NameHash>::empty)) {
            const auto row = batches.namesContaining(at);
            if (!row)
                return row.error();
            if (!*row)
                return missing(at);
            const auto names = decodeNames(viewOf((*row)->names));
            if (!names)
                return names.error();
            const auto hasAll = [&](const std::vector<NameHash>& wanted) {
                return std::ranges::all_of(
                    wanted, [&](NameHash name) { return std::ranges::binary_search(*names, name); });
            };
            if (std::ranges::none_of(sought.at((*row)->firstSeq), hasAll)) {
                at = (*row)->firstSeq.previous();
                continue;
            }
        }
        ++unpacked;
        const auto batch = cache.containing(at);
        if (!batch)
            return batch.error();
        if (!*batch)
            return missing(at);
        const auto next = collectDown(query, **batch, at, room, page);
        if (!next)
            return next.error();
        at = *next;
    }
    // What is older has all been removed.
    page.scannedThrough = page.more ? at.next() : Seq(1);
    return page;
}

Result<DeliveryPage> deliveriesBefore(DeliveryTable& deliveries, const DeliveryQuery& query,
                                      std::size_t wanted,
                                      const std::function<Result<messaging::StoredMessage>(Seq)>& messageOf)
{
    const auto last = deliveries.last();
    if (!last)
        return last.error();
    DeliverySeq at = query.before->previous();
    at = *last ? std::min(at, (*last)->end().previous()) : DeliverySeq();
    const auto places = placesDown(deliveries, at, wanted);
    if (!places)
        return places.error();
    DeliveryPage page;
    Room room(query);
    for (const auto& [seq, place] : places->seqs) {
        page.more = room.full();
        if (page.more)
            break;
        auto message = messageOf(seq);
        if (!message)
            return message.error();
        at = place.delivery.previous();
        if (message->expired || !passes(query, message->message))
            continue;
        message->delivery = place.delivery;
        message->late = place.late;
        room.take(*message);
        page.messages.push_back(std::move(*message));
    }
    at = page.more ? at : places->next;
    page.more = page.more || places->next;
    page.scannedThrough = at.next();
    return page;
}

} // namespace dsmsg::storage
