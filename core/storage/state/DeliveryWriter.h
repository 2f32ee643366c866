// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes the order of delivery, on the apply thread: appends new runs, and blanks out forgotten messages.
#pragma once

#include "core/storage/tables/DeliveryTable.h"

namespace dsmsg::storage {

/// add() and forget() must run inside a transaction.
class DeliveryWriter
{
public:
    explicit DeliveryWriter(Database& database)
        : table_(database)
    {
    }

    Result<void> load();
    Result<void> add(std::span<const messaging::DeliveryRun> runs);
    /// Takes the seqs of these ascending ranges out of their runs.
    Result<void> forget(std::span<const messaging::SeqRange> ranges);
    /// Writes down what add() has changed, before the commit.
    Result<void> flush();
    /// The tail is read again at the next call.
    void rolledBack() { loaded_ = false; }
    DeliverySeq last() const { return tail_.end().previous(); }

    DeliveryTable& table() { return table_; }

private:
    /// Stores `row`, joined with its neighbours if they are small.
    Result<void> rewrite(const DeliveryRow& row);

    DeliveryTable table_;
    DeliveryRow tail_{DeliverySeq(1), 0, {}, {}};
    std::size_t tailBytes_ = 0; ///< about what it takes encoded
    bool dirty_ = false;
    bool loaded_ = false;
};

} // namespace dsmsg::storage
