// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/BodyCoding.h"

#include <zlib.h>

#include <QtGlobal>
#include <array>

#include "core/base/HeaderText.h"
#include "core/base/PlainText.h"
#include "core/http/HttpLimits.h"

namespace dsmsg::http {

namespace {

/// A few kilobytes, which need no token or signature, must not cost as much as the largest message.
constexpr std::size_t inflationMax = 100;

/// Owns a zlib stream.
struct Inflater
{
    z_stream stream{};
    bool ready = inflateInit2(&stream, 15 + 32) == Z_OK; // any window, gzip or zlib

    Inflater() = default;
    ~Inflater() { inflateEnd(&stream); }
    Q_DISABLE_COPY_MOVE(Inflater)
};

std::optional<Refusal> inflateBody(std::string_view packed, std::size_t bytesMax, std::string& out)
{
    Inflater inflater;
    z_stream& stream = inflater.stream;
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(packed.data())); // zlib only reads it
    stream.avail_in = static_cast<uInt>(packed.size());
    std::array<char, 64 * 1024> piece;
    int state = inflater.ready ? Z_OK : Z_MEM_ERROR;
    while (state == Z_OK) {
        stream.next_out = reinterpret_cast<Bytef*>(piece.data());
        stream.avail_out = piece.size();
        state = inflate(&stream, Z_NO_FLUSH);
        out.append(piece.data(), piece.size() - stream.avail_out);
        if (out.size() > bytesMax)
            return Refusal{413, "the body is larger than " + std::to_string(bytesMax) +
                                    " bytes when decompressed"};
        if (out.size() > commandBytesMax && out.size() / inflationMax > packed.size())
            return Refusal{413, "the body grows more than " + std::to_string(inflationMax) +
                                    " times when decompressed; send it without compression"};
        // One gzip file may follow another.
        if (state == Z_STREAM_END && stream.avail_in > 0)
            state = inflateReset(&stream);
    }
    if (state != Z_STREAM_END)
        return Refusal{400, "the body does not match its Content-Encoding, or is incomplete"};
    return std::nullopt;
}

} // namespace

std::optional<Refusal> decodeBody(std::string_view contentEncoding, std::size_t bytesMax,
                                  std::string_view& body, std::string& room)
{
    if (!contentEncoding.empty() && !sameIgnoringCase(contentEncoding, "identity") && !body.empty()) {
        if (!isOneOf(contentEncoding, {"gzip", "x-gzip", "deflate"}))
            return Refusal{415, "the body's Content-Encoding is not supported; use gzip, deflate or none"};
        if (auto refusal = inflateBody(body, bytesMax, room))
            return refusal;
        body = room;
    }
    return std::nullopt;
}

std::optional<Refusal> decodeText(std::string_view& body, std::string& room)
{
    if (!isMarked(body))
        return std::nullopt;
    auto text = plainText(body);
    if (!text)
        return Refusal{400, "the body cannot be read: " + text.error().text};
    room = std::move(*text);
    body = room;
    return std::nullopt;
}

} // namespace dsmsg::http
