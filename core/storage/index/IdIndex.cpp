// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/index/IdIndex.h"

#include <ranges>
#include <utility>

namespace dsmsg::storage {

namespace {
constexpr std::size_t memtableEntries = 32768;
/// So many keys ahead memory is asked for, because most of what a key touches is in no cache.
constexpr std::size_t lookAhead = 12;
}

Result<IdIndex::Found> IdIndex::find(std::span<const IndexKey> keys)
{
    Found found(keys.size());
    std::vector<std::size_t> open;
    open.reserve(keys.size());
    for (std::size_t i = 0; i < keys.size(); ++i) {
        if (i + lookAhead < keys.size())
            memtable_.prefetch(keys[i + lookAhead]);
        found[i] = memtable_.find(keys[i]);
        if (!found[i])
            open.push_back(i);
    }
    const std::vector<BloomFilter::Pattern> patterns(keys.begin(), keys.end());
    const auto& runs = runs_.runs();
    for (auto run = runs.rbegin(); run != runs.rend() && !open.empty(); ++run) {
        if (auto looked = findInRun(**run, keys, patterns, open, found); !looked)
            return looked.error();
    }
    return found;
}

Result<void> IdIndex::findInRun(const Run& run, std::span<const IndexKey> keys,
                                std::span<const BloomFilter::Pattern> patterns,
                                std::vector<std::size_t>& open, Found& found)
{
    for (const std::size_t position : open | std::views::take(lookAhead))
        run.filter.prefetch(keys[position]);
    std::size_t left = 0;
    for (std::size_t i = 0; i < open.size(); ++i) {
        if (i + lookAhead < open.size())
            run.filter.prefetch(keys[open[i + lookAhead]]);
        const std::size_t position = open[i];
        if (run.filter.mayContain(keys[position], patterns[position])) {
            auto seq = findInRun(run, keys[position]);
            if (!seq)
                return seq.error();
            found[position] = *seq;
        }
        if (!found[position])
            open[left++] = position;
    }
    open.resize(left);
    return {};
}

Result<std::optional<Seq>> IdIndex::findInRun(const Run& run, const IndexKey& key)
{
    const IndexEntry wanted{key, Seq()};
    const std::size_t first = run.pageOf(wanted);
    for (std::size_t number = first; number < run.fences.size() && number <= first + 1; ++number) {
        auto page = table_.page(run, number);
        if (!page)
            return page.error();
        const std::size_t position = page->lowerBound(wanted);
        if (position == page->size())
            continue; // the entry sought would be the next page's first
        const IndexEntry entry = page->at(position);
        return entry.key == key ? std::optional<Seq>(entry.seq) : std::nullopt;
    }
    return std::optional<Seq>();
}

bool IdIndex::isFull() const
{
    return memtable_.size() >= memtableEntries;
}

Result<void> IdIndex::flush(std::uint64_t runId, Seq throughSeq)
{
    if (auto flushed = runs_.flush(runId, memtable_.sorted(), throughSeq); !flushed)
        return flushed;
    Memtable full = std::exchange(memtable_, Memtable(memtable_.size()));
    if (!flushed_)
        flushed_ = std::move(full);
    return {};
}

void IdIndex::begin()
{
    runs_.begin();
    committedSize_ = memtable_.size();
    flushed_.reset();
}

void IdIndex::committed()
{
    runs_.committed();
    flushed_.reset();
}

void IdIndex::rolledBack()
{
    runs_.rolledBack();
    if (flushed_)
        memtable_ = std::move(*flushed_);
    flushed_.reset();
    memtable_.truncate(committedSize_);
}

} // namespace dsmsg::storage
