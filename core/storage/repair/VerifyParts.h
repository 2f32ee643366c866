// SPDX-License-Identifier: GPL-3.0-or-later
//
// The two halves of verifyDirectory(), and the list that they complain to.
#pragma once

#include <optional>

#include "core/storage/directory/DataDirectory.h"
#include "core/storage/repair/Verify.h"
#include "core/storage/sqlite/Database.h"
#include "core/storage/sqlite/Migrations.h"

namespace dsmsg::storage {

class Complaints
{
public:
    Complaints(std::vector<std::string>& problems, const std::atomic<bool>& stopped)
        : problems_(problems)
        , stopped_(stopped)
    {
    }
    void add(const std::string& what);
    void add(const Error& error);
    /// Whether to stop verifying. One defect can show at every message, and the first reports are enough.
    bool full() const;
    /// An error that kept data from being read. That data may be sound, so the result is inconclusive.
    const std::optional<Error>& failure() const { return failure_; }
    const std::atomic<bool>& stopped() const { return stopped_; }

private:
    std::vector<std::string>& problems_;
    const std::atomic<bool>& stopped_;
    std::optional<Error> failure_;
};

/// A database of this program's own layout for reading, after SQLite's own check of its pages. None,
/// complained of: it cannot be read. Refused: another version's.
Result<std::unique_ptr<Database>> openToVerify(const QString& path, std::span<const Migration> layout,
                                               Complaints& complaints);

/// That the order of delivery is whole and the one that the state counts. Holds a bit a message in memory.
void verifyDeliveries(Database& database, const messaging::AppliedState& applied, Complaints& complaints);

/// What belongs to inboxes and to retention: cursors, rules, and the times when messages are to go,
/// `expiries` of which the batches have, each looked for already.
void verifyInboxes(Database& database, const messaging::AppliedState& applied, std::uint64_t expiries,
                   Complaints& complaints);

Result<void> verifyLog(const DataDirectory& directory, Verification& out, Complaints& complaints);
Result<void> verifyState(const DataDirectory& directory, Verification& out, Complaints& complaints);

} // namespace dsmsg::storage
