// SPDX-License-Identifier: GPL-3.0-or-later
//
// What travels on the peer link: one CBOR array a WebSocket message, its first item the kind. Decoding trusts
// nothing: what passes is well-formed and in range, or it is an Error.
#pragma once

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/Clock.h"
#include "core/base/Ids.h"
#include "core/base/Result.h"
#include "core/raft/Message.h"

namespace dsmsg::net {

/// Raised when a frame changes meaning. Two nodes use the lower of their versions, if the newer program still
/// supports it.
inline constexpr std::uint64_t protocolVersion = 3;
inline constexpr std::uint64_t protocolOldest = 3;

/// The accepting side speaks first: what the dialler must sign with the cluster secret.
struct Challenge
{
    std::string nonce; ///< 16 random bytes
    bool operator==(const Challenge&) const = default;
};

/// Who speaks. Sent by the dialler after the challenge, answered by the acceptor, and sent again by either
/// when its cluster id changes.
struct Hello
{
    std::uint64_t version = protocolVersion;
    std::string nodeId;
    std::string url; ///< advertised, normalised
    ServerId server;
    ClusterId cluster;                    ///< zero while not formed
    std::vector<std::string> initialUrls; ///< the voter set at first start, sorted
    std::string mode;                     ///< "async" or "sync_quorum"
    std::uint64_t quorum = 0;
    /// The dialling node sends 16 random bytes for the other side to sign. The answer needs no nonce, and
    /// carries the sender's level here instead: earlier versions ignore this field of an answer, but would
    /// refuse a longer frame.
    std::string nonce;
    std::string proof; ///< HMAC-SHA-256 of the other side's nonce; empty when no secret is set
    bool operator==(const Hello&) const = default;

    bool syncs() const { return mode == "sync_quorum"; }
    /// The level of the sender's release; only an answer has it.
    std::uint8_t level() const { return nonce.size() == 1 ? static_cast<std::uint8_t>(nonce[0]) : 0; }
};

/// Why the sender is about to close the link, for the log of the other side.
struct Goodbye
{
    std::string reason;
    bool operator==(const Goodbye&) const = default;
};

struct Ping
{
    std::uint64_t number = 0;
    bool operator==(const Ping&) const = default;
};
struct Pong
{
    std::uint64_t number = 0;
    bool operator==(const Pong&) const = default;
};

/// The hash of the sender's applied state at one index, for comparison.
struct StateMark
{
    LogIndex index;
    Bits128 hash;
    bool operator==(const StateMark&) const = default;
};

/// Which boot-time clock a node reads its stamps on, and how it turns them into its own time (timesync's
/// ClockState, which this layer does not interpret).
struct ClockMark
{
    std::uint64_t run = 0;
    std::uint64_t epoch = 0;
    Duration anchor{};
    bool operator==(const ClockMark&) const = default;
};

/// What is your time? Asked by the dialler.
struct TimeProbe
{
    std::uint64_t number = 0; ///< by which the dialler knows when it asked
    bool operator==(const TimeProbe&) const = default;
};
/// Stamps on the answering node's boot-time clock. Decoded, each time is less than 2^60 us from zero, so that
/// differences of them do not overflow.
struct TimeReply
{
    std::uint64_t number = 0; ///< of the probe
    Instant received;         ///< when the probe arrived
    Instant sent;             ///< when this left
    ClockMark clock;
    bool operator==(const TimeReply&) const = default;
};

/// A piece of an encoded frame that is too large to be sent in one go (BulkQueue).
struct Part
{
    std::uint64_t offset = 0; ///< in the frame; a part that does not continue the previous one is dropped
    bool last = false;        ///< the frame is complete
    std::string bytes;
    bool operator==(const Part&) const = default;
};

/// What nodes send each other for their clients; this layer does not look into it.
struct OpaqueFrame
{
    std::uint64_t kind = 0;
    std::string bytes;
    bool operator==(const OpaqueFrame&) const = default;
};

using Frame = std::variant<Challenge, Hello, Goodbye, Ping, Pong, StateMark, TimeProbe, TimeReply, Part,
                           OpaqueFrame, raft::Message>;

std::string encode(const Frame& frame);
Result<Frame> decode(std::string_view data);

} // namespace dsmsg::net
