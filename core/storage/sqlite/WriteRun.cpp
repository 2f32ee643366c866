// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/sqlite/WriteRun.h"

#include <algorithm>
#include <cstring>

namespace dsmsg::storage {

namespace {
constexpr std::size_t runBytesMax = 0x1ffff; ///< the largest write that SQLite's own VFS takes
}

int WriteRun::add(sqlite3_file* file, Write write, const void* from, int bytes, sqlite3_int64 at)
{
    const auto more = static_cast<std::size_t>(bytes);
    if (!empty() && (at != end() || bytes_.size() + more > runBytesMax)) {
        if (const int code = finish(file, write); code != SQLITE_OK)
            return code;
    }
    if (empty()) {
        bytes_.reserve(runBytesMax);
        at_ = at;
    }
    bytes_.append(static_cast<const char*>(from), more);
    return SQLITE_OK;
}

int WriteRun::finish(sqlite3_file* file, Write write)
{
    if (empty())
        return SQLITE_OK;
    const int code = write(file, bytes_.data(), static_cast<int>(bytes_.size()), at_);
    if (code == SQLITE_OK)
        drop();
    return code;
}

void WriteRun::cover(void* to, int bytes, sqlite3_int64 at) const
{
    const sqlite3_int64 from = std::max(at, at_);
    const sqlite3_int64 through = std::min(at + bytes, end());
    if (from < through)
        std::memcpy(static_cast<char*>(to) + (from - at), bytes_.data() + (from - at_),
                    static_cast<std::size_t>(through - from));
}

} // namespace dsmsg::storage
