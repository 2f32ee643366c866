// SPDX-License-Identifier: GPL-3.0-or-later
//
// Holes in a database file: ranges that read as zeros and take no room (fallocate(2)). They are asked for by
// file controls of our own, so that they pass through a FaultVfs, and a test's disk can answer them.
#pragma once

#include <cstdint>

struct sqlite3_file;
struct sqlite3_vfs;

namespace dsmsg::storage {

struct ByteRange
{
    std::int64_t at = 0;
    std::int64_t bytes = 0;
};

inline constexpr int punchControl = 0x64730001;     ///< takes a ByteRange, and makes it a hole
inline constexpr int holeBytesControl = 0x64730002; ///< fills a std::int64_t with the size of all holes

/// Lets controlHoles() find the descriptors of the files of `vfs`. Call it once.
void watchDescriptors(sqlite3_vfs& vfs);
/// Carries out one of the two controls on a file of that VFS. SQLITE_NOTFOUND: it cannot have holes.
int controlHoles(sqlite3_file* file, int operation, void* argument);

} // namespace dsmsg::storage
