// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one row that says how far the applied state has come; moved in the transaction that writes what it
// covers.
#pragma once

#include "core/base/Result.h"
#include "core/messaging/Store.h"
#include "core/storage/sqlite/Database.h"

namespace dsmsg::storage {

class AppliedRow
{
public:
    explicit AppliedRow(Database& database);

    /// Reads the applied state, which is all zero before the first entry. Corrupt: the CRC is wrong.
    Result<messaging::AppliedState> load();
    Result<void> store(const messaging::AppliedState& state);

private:
    Database& database_;
    Statement select_;
    Statement replace_;
};

} // namespace dsmsg::storage
