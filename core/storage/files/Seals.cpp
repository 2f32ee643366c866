// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/files/Seals.h"

#include <array>
#include <cerrno>

#include <fcntl.h>

#include "core/base/Hash.h"
#include "core/storage/directory/SystemFiles.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

namespace {

constexpr std::size_t sealBytes = 16;
constexpr std::size_t sealedBytesMax = std::size_t{2} << 20;

/// Reads the data of `entry` from `offset`. Returns 1 for a valid seal, 0 for none; otherwise errno is set.
int readSealed(const Descriptor& file, off_t offset, Term nodeTerm, raft::Entry& entry)
{
    for (std::size_t room = fileBlockBytes; room <= sealedBytesMax; room += fileBlockBytes) {
        std::array<char, sealBytes> seal{};
        const ssize_t read =
            file.readAll(seal.data(), sealBytes, offset + static_cast<off_t>(room - sealBytes));
        if (read < std::ssize(seal))
            return read < 0 ? -1 : 0;
        const auto bytes = loadLittle<std::uint32_t>(&seal[sizeof entry.index.value]);
        if (loadLittle<std::uint64_t>(seal.data()) != entry.index.value || wholeBlocks(bytes) != room)
            continue;
        entry.data.resize(bytes);
        if (file.readAll(entry.data.data(), bytes, offset) < 0)
            return -1;
        if (isSealable(entry) && sealOf(entry, nodeTerm).ends_with({seal.data(), sealBytes}))
            return 1;
    }
    return 0;
}

} // namespace

bool isSealable(const raft::Entry& entry)
{
    return entry.data.size() + sealBytes <=
           std::min(wholeBlocks(entry.data.size()), std::uint64_t{sealedBytesMax});
}

std::string sealOf(const raft::Entry& entry, Term nodeTerm)
{
    std::string terms;
    appendLittle(terms, entry.term.value);
    appendLittle(terms, nodeTerm.value);
    std::string seal(wholeBlocks(entry.data.size()) - entry.data.size() - sealBytes, '\0');
    appendLittle(seal, entry.index.value);
    appendLittle(seal, static_cast<std::uint32_t>(entry.data.size()));
    appendLittle(seal, crc32(entry.data, crc32(terms)));
    return seal;
}

Result<std::vector<SealedEntry>> sealedAfter(const LogEnd& end, std::span<const FiledEntry> filed,
                                             const EntryFiles& files)
{
    std::vector<SealedEntry> sealed;
    if (filed.empty())
        return sealed;
    FileExtent extent = filed.back().extent;
    const QString path = files.pathOf(extent.place.file);
    const Descriptor file(path, O_RDONLY);
    if (!file.valid() && errno != ENOENT) // reading its last row reports a missing file
        return systemError("open", path, errno);
    while (file.valid()) {
        raft::Entry entry{end.term, end.index + (sealed.size() + 1), raft::EntryKind::Command, {}};
        extent.place.offset = static_cast<std::uint32_t>(extent.end());
        const int found = readSealed(file, extent.place.offset, end.nodeTerm, entry);
        if (found < 0)
            return systemError("read", path, errno);
        if (found == 0)
            break;
        extent.bytes = static_cast<std::uint32_t>(entry.data.size());
        sealed.push_back({std::make_shared<const raft::Entry>(std::move(entry)), extent});
    }
    return sealed;
}

} // namespace dsmsg::storage
