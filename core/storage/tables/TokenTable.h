// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tokens that the cluster has issued, one row each. A database of an earlier layout that is only read may
// lack the table (Migrations.h).
#pragma once

#include <vector>

#include "core/base/Result.h"
#include "core/messaging/Access.h"
#include "core/storage/sqlite/Database.h"

namespace dsmsg::storage {

/// Reads and writes rows; knows nothing of transactions.
class TokenTable
{
public:
    explicit TokenTable(Database& database);

    Result<void> set(const messaging::SetToken& order);
    /// Ascending by name. Corrupt: a CRC is wrong, or a token malformed.
    Result<std::vector<messaging::Token>> all() { return after({}, SIZE_MAX); }
    Result<std::vector<messaging::Token>> after(const std::string& last, std::size_t limit);

private:
    Database& database_;
    Statement replace_;
    Statement remove_;
    Statement first_;
    Statement after_;
};

} // namespace dsmsg::storage
