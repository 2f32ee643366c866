// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads and writes the frames of a WebSocket (RFC 6455 section 5). The reader of Qt 6.4 rejects a message
// that is fragmented inside a character, or that takes longer than five seconds. This one assembles a message
// from any fragments. Only its size, and the time that the caller allows, are bounded.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace dsmsg::http {

/// The opcode of a frame; the values are those on the wire.
enum class WireKind : std::uint8_t
{
    Continuation = 0,
    Text = 1,
    Binary = 2,
    Close = 8,
    Ping = 9,
    Pong = 10
};

/// Why a WebSocket is closed (RFC 6455 section 7.4).
enum class CloseCode : std::uint16_t
{
    Normal = 1000,
    GoingAway = 1001,
    ProtocolError = 1002,
    WrongKind = 1003,
    BadData = 1007,
    Policy = 1008,
    TooLarge = 1009
};

class WireReader
{
public:
    /// A whole message, whatever frames it came in, or a control frame.
    struct Piece
    {
        WireKind kind;
        std::string_view payload; ///< valid until the next call
    };
    struct Violation
    {
        CloseCode code;
        std::string reason;
    };

    explicit WireReader(std::size_t messageBytesMax)
        : messageBytesMax_(messageBytesMax)
    {
    }

    /// Consumes `bytes` up to the end of the next piece. None: more bytes are needed, or there is a
    /// violation(), which ends the parsing for good.
    std::optional<Piece> next(std::string_view& bytes);
    const std::optional<Violation>& violation() const { return violation_; }
    /// A frame or a message has begun and is not complete.
    bool inPiece() const { return headSize_ != 0 || gathering_; }
    /// Takes the bytes received so far of an incomplete message, for a protocol that ignores message
    /// boundaries. The piece of that message then has only the rest.
    std::string takeBegun() { return gathering_ ? std::exchange(message_, {}) : std::string(); }

private:
    static constexpr std::size_t headBytesMax = 14;

    void unmask(std::span<char> bytes);
    bool readHead(std::string_view& bytes);
    bool beginFrame();
    bool refuse(CloseCode code, std::string reason);
    std::optional<Piece> endFrame();
    std::uint64_t payloadLength() const;
    bool isControl() const { return kind_ >= WireKind::Close; }

    const std::size_t messageBytesMax_;
    std::array<unsigned char, headBytesMax> head_{};
    std::size_t headSize_ = 0; ///< 0: between two frames
    bool headRead_ = false;
    WireKind kind_ = WireKind::Continuation;
    std::uint64_t left_ = 0; ///< bytes of the frame's payload that are not here yet
    std::size_t maskAt_ = 0;
    bool gathering_ = false; ///< message_ waits for more frames
    WireKind messageKind_ = WireKind::Text;
    std::string message_;
    std::string control_;
    std::optional<Violation> violation_;
};

/// Appends a message or a control frame, as a server sends it. A large message goes in several frames, each
/// of whole characters, because a client may bound the size of a frame or the time that it takes.
void appendWire(std::string& out, WireKind kind, std::string_view payload);
/// What a close frame holds: the code, and as much of the reason as fits.
std::string closePayload(CloseCode code, std::string_view reason);
/// The reply to a client's close frame: the same payload, unless it is malformed.
std::string closeAnswer(std::string_view payload);

} // namespace dsmsg::http
