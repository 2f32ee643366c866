// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/StoredLog.h"

#include <algorithm>

#include "app/sim/world/Text.h"

namespace dsmsg::sim {

bool sameEntry(const raft::EntryPtr& a, const raft::EntryPtr& b)
{
    return a == b || (a->index == b->index && a->term == b->term && a->kind == b->kind && a->data == b->data);
}

namespace {

std::string comparedEntries(const DiskImage& given, std::span<const raft::EntryPtr> entries)
{
    const auto [lost, read] = std::ranges::mismatch(given.log, entries, sameEntry);
    if (lost != given.log.end())
        return text("entry ", (*lost)->index, " of term ", (*lost)->term,
                    read == entries.end() ? " is lost" : " is another one");
    return read == entries.end() ? std::string() : text("entry ", (*read)->index, " was never written");
}

} // namespace

std::string differenceOf(const DiskImage& given, const raft::Restored& restored,
                         std::span<const raft::EntryPtr> entries)
{
    if (restored.hardState != given.hardState)
        return text("term ", restored.hardState.term, " and its vote are not those of term ",
                    given.hardState.term);
    if (restored.base != given.base)
        return text("the log begins after entry ", restored.base.index, ", not ", given.base.index);
    if (restored.lastIndex != given.lastIndex())
        return text("the log ends at entry ", restored.lastIndex, ", not ", given.lastIndex());
    if (std::string difference = comparedEntries(given, entries); !difference.empty())
        return difference;
    DiskImage end = given; // cut to the tail that the store keeps in memory
    end.log.erase(end.log.begin(), end.log.end() - static_cast<std::ptrdiff_t>(
                                                       std::min(restored.tail.size(), end.log.size())));
    if (const std::string difference = comparedEntries(end, restored.tail); !difference.empty())
        return difference + " at the end of the log";
    std::vector<raft::TermRun> runs;
    std::vector<raft::EntryPtr> configurations;
    for (const raft::EntryPtr& entry : given.log) {
        if (runs.empty() || runs.back().term != entry->term)
            runs.push_back({entry->index, entry->term});
        if (entry->kind == raft::EntryKind::Form || entry->kind == raft::EntryKind::Configuration)
            configurations.push_back(entry);
    }
    const bool sameRuns =
        std::ranges::equal(runs, restored.termRuns, [](const raft::TermRun& a, const raft::TermRun& b) {
            return a.first == b.first && a.term == b.term;
        });
    if (!sameRuns)
        return "the terms of the log are not those of its entries";
    return std::ranges::equal(configurations, restored.configurationEntries, sameEntry)
               ? std::string()
               : "the members are not those of the log's entries";
}

} // namespace dsmsg::sim
