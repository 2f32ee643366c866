// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the packets of a client, and checks all that the standards say of their form. Pure functions.
#pragma once

#include "core/mqtt/codec/Packets.h"

namespace dsmsg::mqtt {

struct Violation
{
    Reason reason = Reason::Malformed;
    std::string_view text; ///< a literal
};

struct Decoded
{
    /// Monostate: more bytes are needed.
    std::variant<std::monostate, Packet, Violation> content;
    std::size_t bytes = 0;              ///< of the packet
    Version version = Version::Unknown; ///< of the connection, as far as it is known by now
    std::size_t awaitedBytes = 0;       ///< of an incomplete packet, once its length is read
};

/// The first packet of `input`. One that is larger than `bytesMax` is a violation as soon as its length is
/// read, except for a PUBLISH, which is cut there.
Decoded decode(std::string_view input, Version version, std::size_t bytesMax);

/// UTF-8 of up to 65 535 bytes, without control characters and noncharacters. The standards let a receiver
/// close at those, and clients do, so that one such message would shut a subscriber out for good.
bool isMqttText(std::string_view text);
bool isTopicName(std::string_view text);

} // namespace dsmsg::mqtt
