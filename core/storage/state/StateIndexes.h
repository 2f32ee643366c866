// SPDX-License-Identifier: GPL-3.0-or-later
//
// The two indexes of the state, by id and by name, as their writer handles them: together in every
// transaction, flushed when full, merged in the background, recovered at open. When a third of the ids are
// forgotten, a merge of all runs drops the obsolete entries of both indexes. Postings are obsolete as soon as
// their messages are removed, so they are also sifted whenever they have doubled beside removals.
#pragma once

#include <span>

#include "core/base/Result.h"
#include "core/messaging/Store.h"
#include "core/storage/index/IdIndex.h"
#include "core/storage/index/PostingIndex.h"
#include "core/storage/tables/BatchTable.h"
#include "core/storage/tables/ForgottenTable.h"

namespace dsmsg::storage {

class StateIndexes
{
public:
    /// `batches` must outlive this.
    StateIndexes(Database& database, BatchTable& batches)
        : batches_(batches)
        , forgotten_(database)
        , table_(database)
        , ids_(table_)
        , postings_(table_)
    {
    }

    /// Loads the runs, and from the batches what is newer than they are. Corrupt: something is missing or
    /// damaged.
    Result<void> load(const messaging::AppliedState& applied);

    Result<std::vector<std::optional<Seq>>> find(std::span<const messaging::IdHash> ids);
    /// The ids of the new messages from `firstSeq` on.
    void addIds(Seq firstSeq, std::span<const messaging::IdHash> ids);
    /// The names in the new row that begins at `firstSeq`.
    void addNames(Seq firstSeq, std::span<const NameHash> names) { postings_.add(names, firstSeq); }

    /// Reports that messages were removed.
    void noteRemoval();

    const messaging::SeqSet& forgotten() const { return forgotten_.seqs(); }
    /// As ForgottenTable::add().
    Result<void> forget(std::span<const messaging::SeqRange> ranges) { return forgotten_.add(ranges); }
    struct Flushed
    {
        bool ids = false;
        bool postings = false;
    };
    /// Writes down what has outgrown memory; everything up to `lastSeq` has been added.
    Result<Flushed> flushFull(Seq lastSeq);

    bool hasWork() const
    {
        return ids_.runs().hasWork() || postings_.runs().hasWork() || postingsAreStale_ || idsAreStale();
    }
    bool isBehind() const { return ids_.runs().isBehind() || postings_.runs().isBehind(); }
    /// One bounded step of merging or sweeping, when there is work.
    Result<void> step();

    /// Reads every page of every run. The number of pages; the first that is damaged is an error.
    Result<std::uint64_t> check();

    /// Brackets every transaction.
    void begin();
    void committed();
    void rolledBack();

private:
    /// The number of ids in runs that are not forgotten.
    std::uint64_t knownIds() const;
    bool idsAreStale() const;
    Result<std::optional<IndexEntry>> siftPosting(const IndexEntry& posting);

    BatchTable& batches_;
    ForgottenTable forgotten_;
    RunTable table_;
    IdIndex ids_;
    PostingIndex postings_;
    std::uint64_t nextRunId_ = 1;
    bool postingsAreStale_ = false;
    std::uint64_t fewestPostings_ = 0; ///< since the last sifting began
};

} // namespace dsmsg::storage
