// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/mqtt/codec/Encoder.h"

namespace dsmsg::mqtt {

namespace {

void appendFixed(std::string& out, std::size_t value, unsigned bytes)
{
    for (; bytes > 0; --bytes)
        out += static_cast<char>(value >> (8 * (bytes - 1)));
}

void appendVariable(std::string& out, std::size_t value)
{
    for (; value >= 0x80; value >>= 7U)
        out += static_cast<char>(value | 0x80U);
    out += static_cast<char>(value);
}

std::size_t variableBytes(std::size_t value)
{
    return value < 0x80 ? 1 : value < 0x4000 ? 2 : value < 0x200000 ? 3 : 4;
}

void appendSized(std::string& out, std::string_view bytes)
{
    appendFixed(out, bytes.size(), 2);
    out += bytes;
}

void appendHead(std::string& out, Type type, unsigned flags, std::size_t length)
{
    out += static_cast<char>(static_cast<unsigned>(type) << 4U | flags);
    appendVariable(out, length);
}

std::size_t blockBytes(Version version, std::size_t properties)
{
    return version == Version::V5 ? variableBytes(properties) + properties : 0;
}

void appendBlock(std::string& out, Version version, std::string_view properties, std::string_view more = {})
{
    if (version != Version::V5)
        return;
    appendVariable(out, properties.size() + more.size());
    out.append(properties).append(more);
}

std::uint8_t returnCodeOf(Reason reason)
{
    switch (reason) {
    case Reason::Success:
        return 0;
    case Reason::UnsupportedVersion:
        return 1;
    case Reason::ClientIdInvalid:
        return 2;
    case Reason::BadPassword:
        return 4;
    case Reason::NotAuthorized:
    case Reason::TopicInvalid:
        return 5;
    default:
        return 3; // server unavailable
    }
}

std::size_t lengthOf(Version version, const OutgoingPublish& publish)
{
    return 2 + publish.topic.size() + (publish.qos > 0 ? 2 : 0) +
           blockBytes(version, publish.properties.size() + publish.ownProperties.size()) +
           publish.payload.size();
}

/// Maps `reason` to a code that this type of packet allows. Paho stops working for good at any other code.
Reason allowedIn(Type type, Reason reason)
{
    using enum Reason;
    const auto isAmong = [reason](std::initializer_list<Reason> some) {
        return std::ranges::count(some, reason) > 0;
    };
    if (type == Type::Disconnect)
        return reason == ServerUnavailable ? ServerBusy : reason == BadPassword ? NotAuthorized : reason;
    if (type == Type::ConnAck)
        return isAmong({SessionTakenOver, AdministrativeAction}) ? ServerBusy : reason;
    return isAmong({ServerUnavailable, BadPassword}) ? Unspecified : reason;
}

} // namespace

void appendProperty(std::string& out, const Property& property)
{
    out += static_cast<char>(property.id);
    switch (formOf(property.id)) {
    case PropertyForm::Byte:
        return appendFixed(out, property.number, 1);
    case PropertyForm::TwoBytes:
        return appendFixed(out, property.number, 2);
    case PropertyForm::FourBytes:
        return appendFixed(out, property.number, 4);
    case PropertyForm::Variable:
        return appendVariable(out, property.number);
    case PropertyForm::Text:
    case PropertyForm::Binary:
        return appendSized(out, property.text);
    case PropertyForm::Pair:
        appendSized(out, property.text);
        return appendSized(out, property.value);
    }
}

void appendConnAck(std::string& out, Version version, Reason reason, bool resumed,
                   std::string_view properties)
{
    appendHead(out, Type::ConnAck, 0, 2 + blockBytes(version, properties.size()));
    appendFixed(out, resumed && version != Version::V31 ? 1 : 0, 1);
    appendFixed(out,
                version == Version::V5 ? static_cast<std::uint8_t>(allowedIn(Type::ConnAck, reason))
                                       : returnCodeOf(reason),
                1);
    appendBlock(out, version, properties);
}

void appendAck(std::string& out, Version version, Type type, std::uint16_t packetId, Reason reason,
               std::string_view properties)
{
    reason = allowedIn(type, reason);
    const bool isShort = version != Version::V5 || reason == Reason::Success;
    appendHead(out, type, type == Type::PubRel ? 2 : 0,
               isShort ? 2 : 3 + blockBytes(version, properties.size()));
    appendFixed(out, packetId, 2);
    if (isShort)
        return;
    out += static_cast<char>(reason);
    appendBlock(out, version, properties);
}

void appendReasons(std::string& out, Version version, Type type, std::uint16_t packetId,
                   std::span<const Reason> reasons, std::string_view properties)
{
    if (version != Version::V5 && type == Type::UnsubAck)
        reasons = {};
    appendHead(out, type, 0, 2 + blockBytes(version, properties.size()) + reasons.size());
    appendFixed(out, packetId, 2);
    appendBlock(out, version, properties);
    for (const Reason reason : reasons)
        out += static_cast<char>(version == Version::V5 ? allowedIn(type, reason)
                                                        : std::min(reason, Reason::Unspecified));
}

void appendPingResp(std::string& out)
{
    appendHead(out, Type::PingResp, 0, 0);
}

void appendDisconnect(std::string& out, Version version, Reason reason, std::string_view properties)
{
    if (version != Version::V5)
        return;
    reason = allowedIn(Type::Disconnect, reason);
    appendHead(out, Type::Disconnect, 0, 1 + blockBytes(version, properties.size()));
    out += static_cast<char>(reason);
    appendBlock(out, version, properties);
}

std::size_t sizeOf(Version version, const OutgoingPublish& publish)
{
    const std::size_t length = lengthOf(version, publish);
    return 1 + variableBytes(length) + length;
}

void appendPublish(std::string& out, Version version, const OutgoingPublish& publish)
{
    appendHead(out, Type::Publish,
               (publish.again ? 8U : 0U) | unsigned{publish.qos} << 1U | (publish.retain ? 1U : 0U),
               lengthOf(version, publish));
    appendSized(out, publish.topic);
    if (publish.qos > 0)
        appendFixed(out, publish.packetId, 2);
    appendBlock(out, version, publish.properties, publish.ownProperties);
    out += publish.payload;
}

} // namespace dsmsg::mqtt
