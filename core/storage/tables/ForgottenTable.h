// SPDX-License-Identifier: GPL-3.0-or-later
//
// The seqs of the forgotten messages, a row for each range, and all of them in memory. The index of ids asks
// it whether an entry still counts.
#pragma once

#include "core/messaging/SeqSet.h"
#include "core/storage/sqlite/Database.h"

namespace dsmsg::storage {

class ForgottenTable
{
public:
    explicit ForgottenTable(Database& database);

    /// Reads the table into memory. Corrupt: a row is damaged, or the rows do not hold `count` seqs.
    Result<void> load(std::uint64_t count);
    const messaging::SeqSet& seqs() const { return seqs_; }
    /// Records seqs as forgotten, inside a transaction. `ranges` ascend, and have no seq of the table.
    Result<void> add(std::span<const messaging::SeqRange> ranges);

    void committed() { added_.clear(); }
    void rolledBack();

private:
    Database& database_;
    Statement all_;
    Statement insert_;
    Statement remove_;
    messaging::SeqSet seqs_;
    std::vector<messaging::SeqRange> added_; ///< by the running transaction
};

} // namespace dsmsg::storage
