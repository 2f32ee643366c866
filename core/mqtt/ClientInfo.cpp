// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/mqtt/ClientInfo.h"

#include <algorithm>

#include "core/base/Utf8Prefix.h"
#include "core/mqtt/codec/Decoder.h"
#include "core/mqtt/codec/Encoder.h"

namespace dsmsg::mqtt {

void ClientInfo::negotiate(const Connect& packet, std::uint16_t keepAliveMax)
{
    using enum PropertyId;
    const Properties& properties = packet.properties;
    const bool isFifth = version == Version::V5;
    isBridge = packet.isBridge;
    wantsReasons = properties.number(RequestProblemInformation) != 0U;
    packetMax = properties.number(MaximumPacketSize).value_or(packetMax);
    receiveMax = properties.number(ReceiveMaximum).value_or(receiveMax);
    aliasesMax = static_cast<std::uint16_t>(
        std::min<std::uint32_t>(properties.number(TopicAliasMaximum).value_or(0), nodeAliasesMax));
    keepAlive = askedKeepAlive = packet.keepAlive;
    if (isFifth && keepAliveMax > 0 && (keepAlive == 0 || keepAlive > keepAliveMax))
        keepAlive = keepAliveMax;
    expiry = std::chrono::seconds(isFifth        ? properties.number(SessionExpiry).value_or(0)
                                  : packet.clean ? 0
                                                 : UINT32_MAX);
}

std::string ClientInfo::connAckProperties(std::size_t packetBytesMax, Duration keep) const
{
    using enum PropertyId;
    constexpr std::size_t protocolMax = 268'435'455;
    std::string properties;
    appendProperty(properties, {ReceiveMaximum, nodeReceiveMax});
    appendProperty(properties, {TopicAliasMaximum, nodeAliasesMax});
    appendProperty(properties,
                   {MaximumPacketSize, static_cast<std::uint32_t>(std::min(packetBytesMax, protocolMax))});
    if (hasAssignedId)
        appendProperty(properties, {AssignedClientId, 0, clientId});
    if (keepAlive != askedKeepAlive)
        appendProperty(properties, {ServerKeepAlive, keepAlive});
    if (expiry > keep)
        appendProperty(properties,
                       {SessionExpiry, static_cast<std::uint32_t>(keep / std::chrono::seconds(1))});
    return properties;
}

std::string ClientInfo::reasonProperties(const std::string& why, bool always) const
{
    constexpr std::size_t textMax = 512;
    std::string properties;
    const std::string_view text = utf8Prefix(why, textMax);
    if (!text.empty() && (always || wantsReasons) && packetMax >= 4 * textMax && isMqttText(text))
        appendProperty(properties, {PropertyId::ReasonString, 0, text});
    return properties;
}

std::string ClientInfo::name() const
{
    return (clientId.empty() ? "An MQTT client" : "The MQTT client \"" + clientId + '"') +
           (address.empty() ? "" : " at " + address);
}

} // namespace dsmsg::mqtt
