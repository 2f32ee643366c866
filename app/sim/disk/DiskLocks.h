// SPDX-License-Identifier: GPL-3.0-or-later
//
// The locks of SQLite on one database, and the index of its write-ahead log, which its connections share.
// Both are gone with the last connection. What the locks mean: sqlite.org/vfs.html,
// sqlite.org/walformat.html.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <vector>

namespace dsmsg::testing {

class DiskLocks
{
public:
    using Holder = const void*;

    /// Raises the holder's lock to an SQLITE_LOCK_* level. False: another holder has a conflicting lock.
    bool lock(Holder holder, int level);
    void unlock(Holder holder, int level);
    bool isReserved() const;

    bool lockShared(Holder holder, int first, int count, bool exclusively);
    void unlockShared(Holder holder, int first, int count);
    bool hasRegion(std::size_t number) const { return number < regions_.size(); }
    /// A region of the shared index. Null: it does not exist, and `add` is false.
    void* region(Holder holder, std::size_t number, std::size_t bytes, bool add);
    /// The holder stops using the index, which is freed with its last user.
    void unmap(Holder holder);
    void forget(Holder holder); ///< with all its locks

private:
    struct Slot
    {
        std::vector<Holder> readers;
        Holder writer = nullptr;
    };

    std::map<Holder, int> levels_;
    std::array<Slot, 8> slots_;
    std::vector<std::unique_ptr<char[]>> regions_;
    std::set<Holder> users_; ///< of the regions
};

} // namespace dsmsg::testing
