// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of the state that have no table of their own (messaging::StatePart), one row each. A database of
// an earlier layout that is only read may lack the table (Migrations.h).
#pragma once

#include <vector>

#include "core/base/Result.h"
#include "core/messaging/StatePart.h"
#include "core/storage/sqlite/Database.h"

namespace dsmsg::storage {

class PartTable
{
public:
    explicit PartTable(Database& database);

    Result<void> set(const messaging::StatePart& part);
    /// Ascending by key. Corrupt: a CRC is wrong.
    Result<std::vector<messaging::StatePart>> all();
    /// The parts with keys from `first` to `last`.
    Result<std::vector<messaging::StatePart>> between(const std::string& first, const std::string& last);

private:
    Result<bool> exists();

    Database& database_;
    Statement replace_;
    Statement remove_;
    Statement between_;
    bool there_ = false; ///< the table is known to exist; false: ask the database
};

} // namespace dsmsg::storage
