// SPDX-License-Identifier: GPL-3.0-or-later
//
// Copies what can be read of a damaged state into an empty store. Messages keep their seqs, and those that
// cannot be read become gaps. Indexes are made anew, so their damage costs nothing.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/messaging/Store.h"
#include "core/storage/state/StateStore.h"
#include "core/storage/tables/BatchTable.h"

namespace dsmsg::storage {

class SalvageState
{
public:
    /// Reads all of `damaged`, which outlives this.
    explicit SalvageState(Database& damaged);

    /// The last entry that the damaged state has applied; none: unknown.
    std::optional<LogIndex> applied() const
    {
        return applied_ ? std::optional(applied_->index) : std::nullopt;
    }
    const std::vector<messaging::SeqRange>& lostSeqs() const { return lostSeqs_; }
    const std::vector<std::string>& missing() const { return missing_; }
    bool hasTokens() const { return hasTokens_; }
    /// Whether the copy gets a new order of delivery, by seq.
    bool reorders() const { return reorders_; }

    Result<void> copyTo(StateStore& store, const std::function<bool()>& stopped);

private:
    void findLostSeqs();
    /// The first seq after `lost` that has a row; at most `end`.
    Seq nextRowAfter(Seq lost, Seq end);
    void readTables();
    Result<std::vector<messaging::StateSegment>> segmentsAt(Seq seq);
    Result<messaging::StateChunk> messagesAfter(Seq after);
    messaging::AppliedState endOf(const messaging::AppliedState& copied) const;

    Database& damaged_;
    BatchTable batches_;
    std::optional<messaging::AppliedState> applied_;
    Seq lastSeq_;
    std::vector<messaging::SeqRange> lostSeqs_;
    std::vector<std::string> missing_;
    messaging::StateChunk last_; ///< the last chunk, which carries the small tables
    bool hasTokens_ = false;
    bool hasLeaves_ = false;
    bool reorders_ = false;
};

} // namespace dsmsg::storage
