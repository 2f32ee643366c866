// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the state machine keeps without a table of its own (messaging::StatePart), a row each. The table is
// there from the first part on (Migrations.h).
#pragma once

#include <vector>

#include "core/base/Result.h"
#include "core/messaging/QueueState.h"
#include "core/storage/Database.h"

namespace dsmsg::storage {

class PartTable
{
public:
    explicit PartTable(Database& database);

    Result<void> set(const messaging::StatePart& part);
    /// Ascending by key. Corrupt: a CRC is wrong.
    Result<std::vector<messaging::StatePart>> all();
    /// The transaction that is running counts no more.
    void rolledBack() { there_ = false; }

private:
    Result<bool> exists();

    Database& database_;
    Statement replace_;
    Statement remove_;
    Statement all_;
    bool there_ = false; ///< the table is; false: to be looked at
};

} // namespace dsmsg::storage
