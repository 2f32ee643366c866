// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes the packets of a server. Pure functions that append; for versions before 5 they leave out what those
// lack.
#pragma once

#include <span>
#include <string>

#include "core/mqtt/codec/Packets.h"

namespace dsmsg::mqtt {

/// Encodes one property. The functions below take such bytes as their `properties`.
void appendProperty(std::string& out, const Property& property);

void appendConnAck(std::string& out, Version version, Reason reason, bool resumed,
                   std::string_view properties);
/// Appends a PUBACK, PUBREC, PUBREL or PUBCOMP.
void appendAck(std::string& out, Version version, Type type, std::uint16_t packetId,
               Reason reason = Reason::Success, std::string_view properties = {});
/// Appends a SUBACK or UNSUBACK. A granted QoS is given as the Reason with the same number.
void appendReasons(std::string& out, Version version, Type type, std::uint16_t packetId,
                   std::span<const Reason> reasons, std::string_view properties);
void appendPingResp(std::string& out);
void appendDisconnect(std::string& out, Version version, Reason reason, std::string_view properties);

struct OutgoingPublish
{
    std::string_view topic;
    std::string_view payload;
    std::string_view properties;    ///< of the message
    std::string_view ownProperties; ///< of this delivery
    std::uint16_t packetId = 0;
    std::uint8_t qos = 0;
    bool retain = false;
    bool again = false;
};
std::size_t sizeOf(Version version, const OutgoingPublish& publish);
void appendPublish(std::string& out, Version version, const OutgoingPublish& publish);

} // namespace dsmsg::mqtt
