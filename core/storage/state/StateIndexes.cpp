// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/state/StateIndexes.h"

#include <algorithm>

#include "core/storage/sqlite/Bytes.h"
#include "core/storage/state/IndexRecovery.h"

namespace dsmsg::storage {

namespace {

/// Fewer obsolete entries than these are not worth a sifting.
constexpr std::uint64_t staleLeast = 32'768;

} // namespace

Result<void> StateIndexes::load(const messaging::AppliedState& applied)
{
    if (auto loaded = forgotten_.load(applied.forgetting.forgotten); !loaded)
        return loaded;
    auto listed = table_.list();
    if (!listed)
        return listed.error();
    if (!listed->empty())
        nextRunId_ = listed->back().id + 1;
    if (auto loaded = ids_.load(*listed); !loaded)
        return loaded;
    if (auto loaded = postings_.load(*listed); !loaded)
        return loaded;
    fewestPostings_ = postings_.runs().entries();
    return recoverIndexes(applied, batches_, ids_, postings_);
}

Result<std::vector<std::optional<Seq>>> StateIndexes::find(std::span<const messaging::IdHash> ids)
{
    std::vector<IndexKey> keys(ids.size());
    std::ranges::transform(ids, keys.begin(), IndexKey::ofHash);
    return ids_.find(keys, forgotten());
}

void StateIndexes::addIds(Seq firstSeq, std::span<const messaging::IdHash> ids)
{
    constexpr std::size_t lookAhead = 16;
    for (std::size_t i = 0; i < ids.size(); ++i) {
        if (i + lookAhead < ids.size())
            ids_.prefetch(IndexKey::ofHash(ids[i + lookAhead]));
        ids_.add(IndexKey::ofHash(ids[i]), firstSeq + i);
    }
}

void StateIndexes::noteRemoval()
{
    if (postings_.runs().entries() >= 2 * fewestPostings_ + staleLeast)
        postingsAreStale_ = true;
}

Result<StateIndexes::Flushed> StateIndexes::flushFull(Seq lastSeq)
{
    const Flushed flushed{ids_.isFull(), postings_.isFull()};
    if (flushed.postings) {
        if (auto done = postings_.flush(nextRunId_++, lastSeq); !done)
            return done.error();
    }
    if (flushed.ids) {
        if (auto done = ids_.flush(nextRunId_++, lastSeq); !done)
            return done.error();
    }
    return flushed;
}

std::uint64_t StateIndexes::knownIds() const
{
    return ids_.throughSeq().value - forgotten().countUpTo(ids_.throughSeq());
}

bool StateIndexes::idsAreStale() const
{
    return forgotten().size() >= staleLeast && ids_.runs().entries() >= knownIds() / 2 * 3 + staleLeast;
}

/// Keeps one posting for each row and name, as long as the row has a kept message with that name.
Result<std::optional<IndexEntry>> StateIndexes::siftPosting(const IndexEntry& posting)
{
    const auto found = batches_.namesContaining(posting.seq);
    if (!found)
        return found.error();
    const std::optional<BatchTable::Names>& row = *found;
    if (!row)
        return std::optional(posting);
    const auto names = decodeNames(viewOf(row->names));
    if (!names)
        return names.error();
    return std::ranges::binary_search(*names, posting.key.high)
               ? std::optional(IndexEntry{posting.key, row->firstSeq})
               : std::nullopt;
}

Result<void> StateIndexes::step()
{
    constexpr std::size_t entriesPerRowRead = 16;
    RunSet& ids = ids_.runs();
    RunSet& postings = postings_.runs();
    if (!ids.hasWork() && !postingsAreStale_ && idsAreStale()) {
        const auto pass = [this](const IndexEntry& id) -> Result<std::optional<IndexEntry>> {
            return forgotten().contains(id.seq) ? std::nullopt : std::optional(id);
        };
        ids.sift(nextRunId_++, {pass, knownIds()});
        postingsAreStale_ = true;
    }
    if (ids.hasWork())
        return ids.step(nextRunId_++);
    if (!postings.hasWork() && std::exchange(postingsAreStale_, false)) {
        fewestPostings_ = postings.entries();
        postings.sift(nextRunId_++, {[this](const IndexEntry& posting) { return siftPosting(posting); },
                                     UINT64_MAX, entriesPerRowRead});
    }
    fewestPostings_ = std::min(fewestPostings_, postings.entries());
    return postings.hasWork() ? postings.step(nextRunId_++) : Result<void>();
}

Result<std::uint64_t> StateIndexes::check()
{
    std::uint64_t pages = 0;
    for (const RunSet* runs : {&ids_.runs(), &postings_.runs()}) {
        for (const RunPtr& run : runs->runs()) {
            for (std::size_t number = 0; number < run->fences.size(); ++number, ++pages) {
                if (const auto page = table_.page(*run, number); !page)
                    return page.error();
            }
        }
    }
    return pages;
}

void StateIndexes::begin()
{
    ids_.begin();
    postings_.begin();
}

void StateIndexes::committed()
{
    forgotten_.committed();
    ids_.committed();
    postings_.committed();
}

void StateIndexes::rolledBack()
{
    forgotten_.rolledBack();
    ids_.rolledBack();
    postings_.rolledBack();
}

} // namespace dsmsg::storage
