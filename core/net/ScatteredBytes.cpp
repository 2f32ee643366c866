// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/ScatteredBytes.h"

#include <algorithm>

#include "core/net/RaftCodec.h"

namespace dsmsg::net {

namespace {

/// The size from which an entry's data is shared. Smaller data is faster to copy.
constexpr std::size_t sharedBytesLeast = 16 * std::size_t{1024};

/// The CBOR head of a byte string: its length, with the major type 2 (RFC 8949, section 3).
std::string headOfBytes(std::size_t length)
{
    CborWriter writer(16);
    writer.unsignedInteger(length);
    std::string head = writer.take();
    head.front() = static_cast<char>(head.front() | 0x40);
    return head;
}

} // namespace

ScatteredBytes::ScatteredBytes(const Frame& frame)
{
    const auto* append = std::get_if<raft::AppendEntries>(std::get_if<raft::Message>(&frame));
    if (append == nullptr) {
        own(encode(frame));
        return;
    }
    owners_.assign(append->entries.begin(), append->entries.end());
    CborWriter out;
    writeAppendEntries(out, *append, [&](std::string_view data) {
        if (data.size() < sharedBytesLeast)
            return out.bytes(data);
        own(out.buffer() + headOfBytes(data.size()));
        out.clear();
        share(data);
    });
    own(out.take());
}

ScatteredBytes ScatteredBytes::part(std::size_t offset, std::size_t bytes) const
{
    ScatteredBytes part;
    part.owners_ = owners_;
    std::string head = encode(Part{offset, offset + bytes == size_, {}});
    head.pop_back(); // the empty byte string
    part.own(head + headOfBytes(bytes));
    for (std::string_view piece : pieces_) {
        const std::size_t before = std::min(offset, piece.size());
        piece = piece.substr(before, bytes);
        offset -= before;
        bytes -= piece.size();
        part.share(piece);
    }
    return part;
}

void ScatteredBytes::own(std::string bytes)
{
    auto owner = std::make_shared<const std::string>(std::move(bytes));
    share(*owner);
    owners_.push_back(std::move(owner));
}

void ScatteredBytes::share(std::string_view bytes)
{
    if (!bytes.empty())
        pieces_.push_back(bytes);
    size_ += bytes.size();
}

} // namespace dsmsg::net
