// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/files/EntryFile.h"

#include <algorithm>
#include <cerrno>

#include <QFileInfo>

#include <fcntl.h>

#include "core/storage/directory/SystemFiles.h"
#include "core/storage/faults/FaultVfs.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

namespace {

constexpr QLatin1String prefix("entries-");
constexpr std::size_t referenceBytes = sizeof(std::uint32_t) + sizeof(std::uint64_t);

} // namespace

std::optional<RowContent> RowContent::of(std::int64_t crcColumn, std::string_view blob)
{
    RowContent content{static_cast<std::uint32_t>(crcColumn), blob};
    const auto bytes = static_cast<std::uint32_t>(fromSql(crcColumn) >> 32);
    if (bytes == 0)
        return content;
    if (bytes > extentBytesMax || blob.size() < referenceBytes)
        return std::nullopt;
    const std::string_view reference = blob.substr(blob.size() - referenceBytes);
    blob.remove_suffix(referenceBytes);
    const auto position = loadLittle<std::uint32_t>(reference.data());
    if (position > blob.size())
        return std::nullopt;
    content.head = blob.substr(0, position);
    content.extent = {FilePlace::unpack(loadLittle<std::uint64_t>(&reference[sizeof position])), bytes};
    content.tail = blob.substr(position);
    return content;
}

std::int64_t RowContent::crcColumn() const
{
    return toSql(std::uint64_t{extent ? extent->bytes : 0} << 32 | crc);
}

QByteArray RowContent::blob() const
{
    if (!extent)
        return rawBlob(head);
    std::string bytes(head);
    bytes.append(tail);
    appendLittle(bytes, static_cast<std::uint32_t>(head.size()));
    appendLittle(bytes, extent->place.packed());
    return QByteArray::fromStdString(bytes);
}

EntryFiles::EntryFiles(const QString& database)
    : directory_(QFileInfo(database).absolutePath())
{
}

QString EntryFiles::pathOf(std::uint32_t file) const
{
    return directory_ + QLatin1Char('/') + prefix + QString::number(file);
}

Result<std::vector<std::uint32_t>> EntryFiles::list() const
{
    const auto names = namesIn(directory_, prefix);
    if (!names)
        return names.error();
    std::vector<std::uint32_t> files;
    for (const QString& name : *names) {
        const int file = name.mid(prefix.size()).toInt();
        if (file > 0 && name == prefix + QString::number(file))
            files.push_back(static_cast<std::uint32_t>(file));
    }
    std::ranges::sort(files);
    return files;
}

Result<void> EntryFiles::read(const RowContent& content, char* to) const
{
    to = std::ranges::copy(content.head, to).out;
    if (!content.extent)
        return {};
    const FileExtent& extent = *content.extent;
    const QString path = pathOf(extent.place.file);
    if (const auto faults = FaultVfs::faultsOf(path); faults && !faults->mayRead())
        return systemError("read", path, EIO);
    const Descriptor file(path, O_RDONLY);
    if (!file.valid() && errno == ENOENT)
        return Error{Error::Kind::Corrupt, path.toStdString() + " is missing"};
    if (!file.valid())
        return systemError("open", path, errno);
    const ssize_t read = file.readAll(to, extent.bytes, extent.place.offset);
    if (read < 0)
        return systemError("read", path, errno);
    if (read < ssize_t{extent.bytes})
        return Error{Error::Kind::Corrupt, path.toStdString() + " ends too early"};
    std::ranges::copy(content.tail, to + extent.bytes);
    return {};
}

Error EntryFiles::naming(const RowContent& content, Error damage) const
{
    if (content.extent)
        damage.text += " (its data lies in " + pathOf(content.extent->place.file).toStdString() + ")";
    return damage;
}

} // namespace dsmsg::storage
