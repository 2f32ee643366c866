// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps the write-ahead log of a database short. A checkpoint takes tens of milliseconds, so it runs as a
// pass in a thread of its own while the writer continues. The writer checkpoints only the few frames that
// were added meanwhile, after which SQLite restarts the log. A pass also releases free pages.
#pragma once

#include <future>

#include "core/base/Ids.h"
#include "core/storage/sqlite/Database.h"
#include "core/storage/sqlite/FreePages.h"

namespace dsmsg::storage {

class WalUpkeep
{
public:
    /// `writer` must outlive this object. A pass starts when the log holds more than `bytes` to copy.
    static Result<WalUpkeep> open(Database& writer, std::uint64_t bytes);

    /// Notes an estimate of the bytes that the writer has added to the log.
    void grew(std::uint64_t bytes);
    /// Whether step() has work, now or soon.
    bool due() const { return pass_.valid() || wantsPass(); }
    /// Samples the number of free pages. Call it between transactions, about once a second.
    void lookAtFreePages();
    /// The log has outgrown its bound: step() before the next write.
    bool overdue() const;

    /// Call between transactions of the writer, with its last committed index. Blocks on the disk only when
    /// overdue(), or when few frames are left to copy.
    Result<void> step(LogIndex committed);
    /// Checkpoints the whole log now, as far as readers allow.
    Result<void> finish(LogIndex committed);
    /// Like finish(), and also truncates a long file. A checkpoint needs disk space for new pages. If there
    /// is none, the log itself is made durable, and the next call counts as that checkpoint: no read lasts
    /// from one call to the next.
    Result<void> shrink(LogIndex committed);
    void setShortOfSpace(bool isShort) { isShortOfSpace_ = isShort; }
    /// The last index that survives a power cut. 0 before the first complete checkpoint.
    LogIndex durable() const { return durable_; }

    /// Checkpoints are numbered as they begin.
    using Ticket = std::uint64_t;
    /// Call between transactions. step() then checkpoints until all commits so far are covered.
    Ticket askForCheckpoint() { return asked_ = begun_ + 1; }
    bool hasMade(Ticket ticket) const { return made_ >= ticket; }

private:
    WalUpkeep(Database& writer, std::unique_ptr<Database> copier, std::uint64_t enough);
    bool wantsPass() const { return uncopied_ > enough_ || free_->areSpare() || !hasMade(asked_); }
    void tellLook();
    Result<void> copyRest(LogIndex committed);
    Result<void> copied(const Result<Database::Checkpoint>& result, LogIndex committed);

    Database* writer_;
    std::unique_ptr<Database> copier_; ///< belongs to the pass while there is one
    std::unique_ptr<FreePages> free_ = std::make_unique<FreePages>(); ///< same
    /// Page counts that `free_` gets after the running pass.
    std::optional<Database::Pages> look_;
    std::uint64_t enough_;
    /// With std::launch::deferred, a pass runs when its result is requested. That is also the fallback when
    /// no thread can be started.
    std::launch policy_;
    std::uint64_t uncopied_ = 0; ///< bytes in the log that are neither copied nor covered by the running pass
    std::uint64_t length_ = 0;   ///< bytes added to the log since the writer's last checkpoint
    LogIndex durable_;
    Ticket begun_ = 0;
    Ticket made_ = 0; ///< the last complete checkpoint
    Ticket asked_ = 0;
    Ticket synced_ = 0; ///< the last checkpoint that lacked disk space
    bool isShortOfSpace_ = false;
    LogIndex passThrough_; ///< committed when the pass began
    std::future<Result<Database::Checkpoint>> pass_;
};

} // namespace dsmsg::storage
