// SPDX-License-Identifier: GPL-3.0-or-later
//
// Large entries are stored in the files `entries-<number>`, each at the beginning of a block, without
// framing. The row of the log and the row of the state refer to the same bytes, so these are written once.
//
// In such a row, the upper half of the column `crc` is the length of the part in the file. The blob holds the
// remaining bytes, the offset at which that part belongs (u32), and its FilePlace (u64); little-endian. The
// checksum covers the whole content, including the part in the file.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include <QString>

#include "core/base/Result.h"

namespace dsmsg::storage {

inline constexpr std::uint32_t fileBlockBytes = 4096;
/// Larger entries stay in the databases.
inline constexpr std::uint32_t extentBytesMax = 1U << 28;

constexpr std::uint64_t wholeBlocks(std::uint64_t bytes)
{
    return (bytes + fileBlockBytes - 1) / fileBlockBytes * fileBlockBytes;
}

/// A position in the entry files. Each entry is written at a greater one than the entry before.
struct FilePlace
{
    std::uint32_t file = 0; ///< from 1 on
    std::uint32_t offset = 0;

    static FilePlace unpack(std::uint64_t number)
    {
        return {static_cast<std::uint32_t>(number >> 32), static_cast<std::uint32_t>(number)};
    }
    std::uint64_t packed() const { return std::uint64_t{file} << 32 | offset; }
    auto operator<=>(const FilePlace&) const = default;
};

struct FileExtent
{
    FilePlace place;
    std::uint32_t bytes = 0;

    // The offsets of its first block, and of the block after it.
    std::uint64_t begin() const { return std::uint64_t{place.offset} / fileBlockBytes * fileBlockBytes; }
    std::uint64_t end() const { return wholeBlocks(std::uint64_t{place.offset} + bytes); }
    bool operator==(const FileExtent&) const = default;
};

/// The columns `crc` and the blob of a row.
struct RowContent
{
    std::uint32_t crc = 0;
    std::string_view head; ///< all of the bytes, if there is no extent
    std::optional<FileExtent> extent{};
    std::string_view tail{};

    /// Decodes the two columns of a row. None: the columns contradict each other.
    static std::optional<RowContent> of(std::int64_t crcColumn, std::string_view blob);
    std::int64_t crcColumn() const;
    QByteArray blob() const; ///< may share `head`
    std::size_t size() const { return head.size() + (extent ? extent->bytes : 0) + tail.size(); }
};

/// The entry files of one data directory. Any thread.
class EntryFiles
{
public:
    /// The entry files in the directory of `database`.
    explicit EntryFiles(const QString& database);

    const QString& directory() const { return directory_; }
    QString pathOf(std::uint32_t file) const;
    Result<std::vector<std::uint32_t>> list() const;
    /// Fills content.size() bytes. Corrupt: the file is missing, or too short.
    Result<void> read(const RowContent& content, char* to) const;
    /// Adds to a row's `damage` the name of the entry file that may have caused it.
    Error naming(const RowContent& content, Error damage) const;

private:
    QString directory_;
};

} // namespace dsmsg::storage
