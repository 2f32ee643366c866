// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/ws/WireReader.h"

#include <algorithm>
#include <bit>
#include <cstring>

#include "core/base/Json.h"
#include "core/base/WebSocketHead.h"

namespace dsmsg::http {

namespace {

constexpr unsigned char finalBit = 0x80;
constexpr unsigned char reservedBits = 0x70;
constexpr unsigned char maskBit = 0x80;
constexpr std::size_t controlBytesMax = 125;
constexpr std::size_t sentFrameBytesMax = 512 * 1024;
constexpr std::size_t keptMessageBytes = 64 * 1024; ///< a large message must not hold memory for ever

/// `text` cut at `size` or a little before, where a character ends.
std::string_view cutText(std::string_view text, std::size_t size)
{
    const auto continues = [&](std::size_t at) {
        return (static_cast<unsigned char>(text[at]) & 0xC0) == 0x80;
    };
    for (std::size_t at = size; at < text.size() && at + 4 > size; --at) {
        if (!continues(at))
            return text.substr(0, at);
    }
    return text.substr(0, size);
}

void appendFrame(std::string& out, unsigned char firstByte, std::string_view payload)
{
    appendWebSocketHead(out, firstByte, payload.size());
    out += payload;
}

} // namespace

bool WireReader::refuse(CloseCode code, std::string reason)
{
    violation_ = {code, std::move(reason)};
    return false;
}

std::optional<WireReader::Piece> WireReader::next(std::string_view& bytes)
{
    if (headSize_ == 0 && !gathering_ && !message_.empty()) {
        message_.clear();
        if (message_.capacity() > keptMessageBytes)
            message_ = std::string();
    }
    while (!violation_ && (headRead_ || readHead(bytes))) {
        const std::size_t count = std::min<std::uint64_t>(left_, bytes.size());
        std::string& to = isControl() ? control_ : message_;
        const std::size_t begin = to.size();
        to += bytes.substr(0, count);
        if ((head_[1] & maskBit) != 0)
            unmask(std::span(to).subspan(begin));
        bytes.remove_prefix(count);
        left_ -= count;
        if (left_ != 0)
            return std::nullopt;
        if (const auto piece = endFrame())
            return piece;
    }
    return std::nullopt;
}

void WireReader::unmask(std::span<char> bytes)
{
    constexpr std::size_t maskBytes = 4;
    std::array<char, 2 * maskBytes> mask;
    for (std::size_t i = 0; i < mask.size(); ++i)
        mask[i] = static_cast<char>(head_[headSize_ - maskBytes + (maskAt_ + i) % maskBytes]);
    maskAt_ = (maskAt_ + bytes.size()) % maskBytes;
    const auto whole = std::bit_cast<std::uint64_t>(mask);
    while (bytes.size() >= sizeof whole) { // byte by byte would take as long as parsing the message
        std::uint64_t word = 0;
        std::memcpy(&word, bytes.data(), sizeof word);
        word ^= whole;
        std::memcpy(bytes.data(), &word, sizeof word);
        bytes = bytes.subspan(sizeof word);
    }
    for (std::size_t i = 0; i < bytes.size(); ++i)
        bytes[i] = static_cast<char>(bytes[i] ^ mask[i]);
}

/// False: the head is incomplete or invalid.
bool WireReader::readHead(std::string_view& bytes)
{
    const auto size = [this]() -> std::size_t {
        const std::size_t length = head_[1] & 0x7F;
        return 2 + (length == 126 ? 2U : length == 127 ? 8U : 0U) + ((head_[1] & maskBit) != 0 ? 4U : 0U);
    };
    while (headSize_ < 2 || headSize_ < size()) {
        if (bytes.empty())
            return false;
        head_[headSize_++] = static_cast<unsigned char>(bytes.front());
        bytes.remove_prefix(1);
    }
    return beginFrame();
}

std::uint64_t WireReader::payloadLength() const
{
    const std::size_t length = head_[1] & 0x7F;
    if (length < 126)
        return length;
    std::uint64_t longer = 0;
    for (std::size_t i = 0; i < (length == 126 ? 2U : 8U); ++i)
        longer = longer << 8 | head_[2 + i];
    return longer;
}

/// Checks the head of a frame. Unmasked frames are accepted, for compatibility with clients that send them.
bool WireReader::beginFrame()
{
    kind_ = static_cast<WireKind>(head_[0] & 0x0F);
    left_ = payloadLength();
    const bool known = kind_ <= WireKind::Binary || (kind_ >= WireKind::Close && kind_ <= WireKind::Pong);
    if ((head_[0] & reservedBits) != 0 || !known)
        return refuse(CloseCode::ProtocolError,
                      "a frame has a reserved bit or opcode; no extension was negotiated");
    if (isControl()) {
        control_.clear();
        if ((head_[0] & finalBit) == 0 || left_ > controlBytesMax)
            return refuse(CloseCode::ProtocolError,
                          "a control frame must be whole and have at most 125 bytes");
    } else if ((kind_ == WireKind::Continuation) != gathering_) {
        return refuse(CloseCode::ProtocolError, gathering_ ? "a message began before the last one ended"
                                                           : "a continuation frame has no first frame");
    } else if (left_ > messageBytesMax_ - message_.size()) {
        return refuse(CloseCode::TooLarge,
                      "a message may have at most " + std::to_string(messageBytesMax_) + " bytes");
    } else if (!gathering_) {
        gathering_ = true;
        messageKind_ = kind_;
    }
    headRead_ = true;
    maskAt_ = 0;
    return true;
}

/// Returns the control frame or message that is now complete. None: more frames of the message follow.
std::optional<WireReader::Piece> WireReader::endFrame()
{
    headSize_ = 0;
    headRead_ = false;
    if (isControl())
        return Piece{kind_, control_};
    gathering_ = (head_[0] & finalBit) == 0;
    return gathering_ ? std::nullopt : std::optional(Piece{messageKind_, message_});
}

void appendWire(std::string& out, WireKind kind, std::string_view payload)
{
    out.reserve(out.size() + payload.size() + 16);
    auto opcode = static_cast<unsigned char>(kind);
    while (payload.size() > sentFrameBytesMax) {
        const std::string_view part = kind == WireKind::Text ? cutText(payload, sentFrameBytesMax)
                                                             : payload.substr(0, sentFrameBytesMax);
        appendFrame(out, opcode, part);
        payload.remove_prefix(part.size());
        opcode = static_cast<unsigned char>(WireKind::Continuation);
    }
    appendFrame(out, opcode | finalBit, payload);
}

std::string closePayload(CloseCode code, std::string_view reason)
{
    std::string payload{static_cast<char>(static_cast<unsigned>(code) >> 8), static_cast<char>(code)};
    return payload.append(cutText(reason, std::min(reason.size(), controlBytesMax - payload.size())));
}

std::string closeAnswer(std::string_view payload)
{
    if (payload.empty())
        return closePayload(CloseCode::Normal, {});
    const int code = payload.size() < 2 ? 0
                                        : static_cast<unsigned char>(payload[0]) << 8 |
                                              static_cast<unsigned char>(payload[1]);
    // 1004 to 1006 are never sent, and those from 3000 on are the applications'.
    const bool known =
        (code >= 1000 && code <= 1014 && (code < 1004 || code > 1006)) || (code >= 3000 && code < 5000);
    if (!known)
        return closePayload(CloseCode::ProtocolError, "a close frame must begin with a valid code");
    if (!isUtf8(payload.substr(2)))
        return closePayload(CloseCode::BadData, "the reason of a close frame must be UTF-8");
    return std::string(payload);
}

} // namespace dsmsg::http
