// SPDX-License-Identifier: GPL-3.0-or-later
//
// The disk of one machine, in memory: the files of one directory, its current faults, and what survives a
// power cut. The seed alone decides. Names behave as on a journalling file system: unsynced changes are lost
// from some point on, and each change is atomic. One thread.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "app/sim/disk/DiskFile.h"

namespace dsmsg::testing {

class Disk
{
public:
    using File = std::shared_ptr<DiskFile>;

    explicit Disk(std::uint64_t seed)
        : random_(seed)
    {
    }
    Disk(const Disk&) = delete;
    Disk& operator=(const Disk&) = delete;

    /// Null if no file has that name.
    File find(const std::string& name) const;
    std::vector<std::string> names() const;
    File create(const std::string& name);
    bool rename(const std::string& from, const std::string& to);
    bool remove(const std::string& name);
    void syncNames();

    /// Copies the current files of `other`, all synced. No file may be open.
    void become(const Disk& other);
    void cutPower(); ///< same
    struct Bit
    {
        std::string file;
        std::size_t at = 0;
        int number = 0;
    };
    /// A random bit of any file that is not empty.
    Bit anyBit();
    /// Inverts the bit. False: the file is gone, or shorter.
    bool flip(const Bit& bit);

    /// Serves this many more reads; all later ones fail.
    void failReadsAfter(std::uint64_t reads) { readsLeft_ = reads; }
    /// Serves this many more writes; all later ones fail. Syncs and changes of names count as writes.
    void failWritesAfter(std::uint64_t writes) { writesLeft_ = writes; }
    /// Lets all files together grow by this many more bytes.
    void leaveBytes(std::uint64_t bytes) { bytesLeft_ = bytes; }
    void heal() { readsLeft_ = writesLeft_ = bytesLeft_ = endless; }

    // Call before each access; a permitted access is counted.
    bool mayRead() { return take(readsLeft_, 1); }
    bool mayWrite() { return take(writesLeft_, 1); }
    /// Whether the disk has room for a write. Only the bytes by which it extends the file count.
    bool mayGrow(const DiskFile& file, std::size_t bytes, std::size_t at);

private:
    static constexpr std::uint64_t endless = UINT64_MAX;
    using Names = std::map<std::string, File>;
    using Change = std::vector<std::pair<std::string, File>>; ///< null: the name is gone

    void change(const Change& change);
    static void perform(Names& names, const Change& change);
    static bool take(std::uint64_t& left, std::uint64_t count);

    Random random_;
    Names names_;
    Names synced_;
    std::vector<Change> changes_; ///< from `synced_` to `names_`
    std::uint64_t readsLeft_ = endless;
    std::uint64_t writesLeft_ = endless;
    std::uint64_t bytesLeft_ = endless;
};

} // namespace dsmsg::testing
