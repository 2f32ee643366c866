// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a MemoryStore does with removed and forgotten messages. It keeps them whole, and only notes their
// seqs.
#include <algorithm>

#include "app/sim/memory/MemoryStore.h"
#include "core/messaging/Command.h"

namespace dsmsg::testing {

Result<Seq> MemoryStore::reachOfRemoval(std::span<const messaging::SeqRange> ranges, std::size_t bytesMax)
{
    std::uint64_t bytes = 0;
    for (const messaging::SeqRange& range : ranges) {
        for (Seq seq = range.first; seq < range.end(); ++seq) {
            bytes += isRemoved(seq) ? 0 : messaging::contentBytes(whole(seq));
            if (bytes > bytesMax)
                return seq.next();
        }
    }
    return ranges.back().end();
}

void MemoryStore::stampTombstones(UnixTime removedAt)
{
    removedAt_ = removedAt;
}

Result<std::vector<messaging::SeqRange>> MemoryStore::forget(std::span<const messaging::SeqRange> ranges)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    std::vector<Seq> seqs;
    std::ranges::copy_if(now_->removed, std::back_inserter(seqs),
                         [&](Seq seq) { return messaging::isAmong(ranges, seq); });
    for (const Seq seq : seqs) {
        change().removed.erase(seq);
        change().marked.erase(seq);
        change().removedAt.erase(seq);
        change().forgotten.add({seq, 1});
    }
    return messaging::rangesOf(std::move(seqs));
}

Result<void> MemoryStore::addGap(messaging::SeqRange seqs)
{
    DSMSG_ASSERT(inTransaction_ && seqs.first == lastSeq_.next(), "every seq has a batch");
    auto gap = std::make_shared<Batch>();
    gap->firstSeq = seqs.first;
    gap->count = seqs.count;
    batches_.push_back(std::move(gap));
    lastSeq_ = lastSeq_ + seqs.count;
    change().forgotten.add(seqs);
    return {};
}

Result<messaging::TombstonePage> MemoryStore::tombstones(messaging::SeqRange range, std::size_t bytesMax)
{
    range.count =
        std::min<std::uint64_t>(range.count, std::max<std::size_t>(bytesMax, 1)); // a seq counts as a byte
    messaging::TombstonePage page{{}, range.end(), range.count};
    messaging::SeqSet known;
    known.add(now_->forgotten.missing({&range, 1}));
    page.gaps = known.missing({&range, 1});
    for (auto seq = now_->removed.lower_bound(range.first); seq != now_->removed.end() && *seq < range.end();
         ++seq) {
        const messaging::MessageView tombstone = *messaging::decodeMessage(tombstoneOf(*seq));
        const auto& marks = tombstone.tombstoneMarks;
        page.tombstones.push_back({*seq, marks ? std::optional(marks->recipient) : std::nullopt,
                                   tombstone.removedAt, tombstone.idNeededUntil()});
    }
    return page;
}

Result<std::vector<messaging::DeliveryRun>> MemoryStore::deliveredAfter(DeliverySeq after,
                                                                        std::size_t runsMax)
{
    std::vector<messaging::DeliveryRun> runs;
    std::uint64_t known = after.value;
    for (messaging::DeliveryRun run : runs_) {
        const std::uint64_t passed = std::min(known, run.count);
        known -= passed;
        for (run = run.after(passed); run.count > 0 && run.firstSeq; run = run.after(1))
            appendRun(runs, now_->forgotten.contains(run.firstSeq)
                                ? messaging::DeliveryRun{{}, 1, false}
                                : messaging::DeliveryRun{run.firstSeq, 1, run.late});
        if (run.count > 0)
            appendRun(runs, run);
    }
    runs.resize(std::min(runs.size(), runsMax));
    return runs;
}

std::string MemoryStore::tombstoneOf(Seq seq) const
{
    const Batch& batch = batchOf(seq);
    if (whole(seq).remnantOf) // of a snapshot
        return std::string(batch.kept[seq - batch.firstSeq]);
    const auto at = now_->removedAt.find(seq);
    return messaging::encodeRemnant(whole(seq),
                                    now_->marked.contains(seq) ? messaging::TombstoneForm::Marked
                                                               : messaging::TombstoneForm::Plain,
                                    at != now_->removedAt.end() ? std::optional(at->second) : std::nullopt);
}

std::vector<messaging::StateSegment> MemoryStore::segmentsOf(const Batch& batch) const
{
    const Seq end = batch.firstSeq + batch.count;
    const messaging::SeqRange all{batch.firstSeq, batch.count};
    const std::vector<messaging::SeqRange> pieces = now_->forgotten.missing({&all, 1});
    const auto removed = now_->removed.lower_bound(batch.firstSeq);
    if (pieces == std::vector{all} && (removed == now_->removed.end() || *removed >= end))
        return {{batch.firstSeq, batch.count, batch.term, batch.index, batch.skipped, batch.command}};

    std::vector<messaging::StateSegment> segments;
    Seq next = batch.firstSeq;
    for (const messaging::SeqRange& piece : pieces) {
        if (next < piece.first)
            segments.push_back(messaging::StateSegment::gap({next, piece.first - next}));
        std::vector<std::string> encoded;
        for (next = piece.first; next < piece.end(); ++next)
            encoded.push_back(isRemoved(next) ? tombstoneOf(next)
                                              : std::string(batch.kept[next - batch.firstSeq]));
        const std::vector<std::string_view> messages(encoded.begin(), encoded.end());
        segments.push_back({piece.first,
                            piece.count,
                            batch.term,
                            batch.index,
                            {},
                            messaging::joinBatch(messages, messaging::watermarkOf(batch.command))});
    }
    if (next < end)
        segments.push_back(messaging::StateSegment::gap({next, end - next}));
    return segments;
}

} // namespace dsmsg::testing
