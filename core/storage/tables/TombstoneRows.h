// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the tombstones in the batch rows, and takes them out, on the apply thread. A row keeps its place as
// long as one of its messages is not forgotten. After that it is a gap, and is joined with the gaps beside
// it: every seq still has a row, and any number of forgotten messages in sequence cost one.
#pragma once

#include "core/messaging/Store.h"
#include "core/storage/tables/BatchTable.h"

namespace dsmsg::storage {

class TombstoneRows
{
public:
    /// `batches` must outlive this.
    explicit TombstoneRows(BatchTable& batches)
        : batches_(batches)
    {
    }

    struct Forgotten
    {
        std::vector<messaging::SeqRange> ranges; ///< where tombstones were
        std::uint64_t bytes = 0;                 ///< an estimate of the bytes written
    };
    /// Deletes the tombstones in `ranges`, which ascend and lie within the rows. Inside a transaction.
    Result<Forgotten> forget(std::span<const messaging::SeqRange> ranges);
    /// Inserts a gap row for seqs that have no row yet. Inside a transaction.
    Result<void> insertGap(messaging::SeqRange seqs);
    /// As messaging::Store::tombstones().
    Result<messaging::TombstonePage> read(messaging::SeqRange range, std::size_t bytesMax);

private:
    Result<void> replaceByGap(const BatchRow& row);

    BatchTable& batches_;
};

} // namespace dsmsg::storage
