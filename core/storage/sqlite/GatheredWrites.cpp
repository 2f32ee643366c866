// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/sqlite/GatheredWrites.h"

#include <cstring>
#include <map>
#include <utility>

namespace dsmsg::storage {

int LogWrites::write(sqlite3_file* file, WriteRun::Write write, const void* from, int bytes, sqlite3_int64 at)
{
    constexpr int headerBytes = 24; // of a frame. Its second word is 0 unless it completes a transaction.
    const bool header = bytes == headerBytes;
    if (header) {
        std::uint32_t pages = 0;
        std::memcpy(&pages, static_cast<const char*>(from) + sizeof pages, sizeof pages);
        commits_ = pages != 0;
    }
    // A write over an earlier frame is not buffered: it may be the last write of the transaction.
    if (std::exchange(end_, at + bytes) != at) {
        const int code = finish(file, write);
        return code == SQLITE_OK ? write(file, from, bytes, at) : code;
    }
    const int code = run_.add(file, write, from, bytes, at);
    return code == SQLITE_OK && commits_ && !header ? finish(file, write) : code;
}

int LogWrites::finish(sqlite3_file* file, WriteRun::Write write)
{
    const int code = run_.finish(file, write);
    run_.drop(); // SQLite gives up a transaction after an error
    return code;
}

std::shared_ptr<OwedPages> OwedPages::of(const std::string& database)
{
    // The registry is global to the process, like the list of open files in SQLite's own VFS.
    static std::mutex mutex;
    static std::map<std::string, std::weak_ptr<OwedPages>> all;
    const std::scoped_lock lock(mutex);
    std::erase_if(all, [](const auto& one) { return one.second.expired(); });
    std::shared_ptr<OwedPages> found = all[database].lock();
    if (!found)
        all[database] = found = std::make_shared<OwedPages>();
    return found;
}

void OwedPages::keep(WriteRun pages)
{
    const std::scoped_lock lock(mutex_);
    pages_ = std::move(pages);
    any_.store(true, std::memory_order_release);
}

int OwedPages::finish(sqlite3_file* file, WriteRun::Write write)
{
    if (!any())
        return SQLITE_OK;
    const std::scoped_lock lock(mutex_);
    const int code = pages_.finish(file, write);
    any_.store(!pages_.empty(), std::memory_order_release);
    return code;
}

void OwedPages::cover(void* to, int bytes, sqlite3_int64 at)
{
    if (!any())
        return;
    const std::scoped_lock lock(mutex_);
    pages_.cover(to, bytes, at);
}

sqlite3_int64 OwedPages::end()
{
    const std::scoped_lock lock(mutex_);
    return pages_.empty() ? 0 : pages_.end();
}

int PageWrites::write(sqlite3_file* file, WriteRun::Write write, const void* from, int bytes,
                      sqlite3_int64 at)
{
    if (const int code = owed_->finish(file, write); code != SQLITE_OK)
        return code;
    return copies_ ? run_.add(file, write, from, bytes, at) : write(file, from, bytes, at);
}

void PageWrites::endCopying(sqlite3_file* file, WriteRun::Write write)
{
    copies_ = false;
    if (run_.finish(file, write) != SQLITE_OK)
        owed_->keep(std::exchange(run_, {}));
}

} // namespace dsmsg::storage
