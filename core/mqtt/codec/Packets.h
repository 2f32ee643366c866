// SPDX-License-Identifier: GPL-3.0-or-later
//
// The packets that an MQTT client sends, and the numbers of the protocol (OASIS MQTT 3.1.1 and 5.0). Texts
// are views into the bytes that they were read from.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

namespace dsmsg::mqtt {

enum class Version : std::uint8_t
{
    Unknown = 0, ///< before CONNECT
    V31 = 3,
    V311 = 4,
    V5 = 5
};

enum class Type : std::uint8_t
{
    Connect = 1,
    ConnAck,
    Publish,
    PubAck,
    PubRec,
    PubRel,
    PubComp,
    Subscribe,
    SubAck,
    Unsubscribe,
    UnsubAck,
    PingReq,
    PingResp,
    Disconnect,
    Auth
};

/// The reason codes of version 5. Encoder.cpp has those of earlier versions.
enum class Reason : std::uint8_t
{
    Success = 0x00,
    NoSubscriptionExisted = 0x11,
    Unspecified = 0x80,
    Malformed = 0x81,
    ProtocolError = 0x82,
    ImplementationSpecific = 0x83,
    UnsupportedVersion = 0x84,
    ClientIdInvalid = 0x85,
    BadPassword = 0x86,
    NotAuthorized = 0x87,
    ServerUnavailable = 0x88,
    ServerBusy = 0x89,
    ShuttingDown = 0x8B,
    BadAuthenticationMethod = 0x8C,
    KeepAliveTimeout = 0x8D,
    SessionTakenOver = 0x8E,
    FilterInvalid = 0x8F,
    TopicInvalid = 0x90,
    PacketIdNotFound = 0x92,
    ReceiveMaximumExceeded = 0x93,
    TopicAliasInvalid = 0x94,
    PacketTooLarge = 0x95,
    QuotaExceeded = 0x97,
    AdministrativeAction = 0x98
};

enum class PropertyId : std::uint8_t
{
    PayloadFormat = 0x01,
    MessageExpiry = 0x02,
    ContentType = 0x03,
    ResponseTopic = 0x08,
    CorrelationData = 0x09,
    SubscriptionId = 0x0B,
    SessionExpiry = 0x11,
    AssignedClientId = 0x12,
    ServerKeepAlive = 0x13,
    AuthenticationMethod = 0x15,
    AuthenticationData = 0x16,
    RequestProblemInformation = 0x17,
    WillDelay = 0x18,
    RequestResponseInformation = 0x19,
    ServerReference = 0x1C,
    ReasonString = 0x1F,
    ReceiveMaximum = 0x21,
    TopicAliasMaximum = 0x22,
    TopicAlias = 0x23,
    User = 0x26,
    MaximumPacketSize = 0x27
};

enum class PropertyForm : std::uint8_t
{
    Byte,
    TwoBytes,
    FourBytes,
    Variable,
    Text,
    Binary,
    Pair
};

constexpr PropertyForm formOf(PropertyId id)
{
    using enum PropertyId;
    switch (id) {
    case PayloadFormat:
    case RequestProblemInformation:
    case RequestResponseInformation:
        return PropertyForm::Byte;
    case ServerKeepAlive:
    case ReceiveMaximum:
    case TopicAliasMaximum:
    case TopicAlias:
        return PropertyForm::TwoBytes;
    case MessageExpiry:
    case SessionExpiry:
    case WillDelay:
    case MaximumPacketSize:
        return PropertyForm::FourBytes;
    case SubscriptionId:
        return PropertyForm::Variable;
    case CorrelationData:
    case AuthenticationData:
        return PropertyForm::Binary;
    case User:
        return PropertyForm::Pair;
    default:
        return PropertyForm::Text;
    }
}

struct Property
{
    PropertyId id = PropertyId::User;
    std::uint32_t number = 0;
    std::string_view text{};  ///< a text or binary value, or the name of a user property
    std::string_view value{}; ///< the value of a user property
};

struct Properties
{
    std::vector<Property> all;

    const Property* find(PropertyId id) const
    {
        const auto found = std::ranges::find(all, id, &Property::id);
        return found == all.end() ? nullptr : &*found;
    }
    std::optional<std::uint32_t> number(PropertyId id) const
    {
        const Property* property = find(id);
        return property != nullptr ? std::optional(property->number) : std::nullopt;
    }
};

/// A PUBLISH packet, or the will of a CONNECT.
struct Publish
{
    std::string_view topic{};
    std::string_view payload{};
    std::uint16_t packetId = 0;
    std::uint8_t qos = 0;
    bool retain = false;
    Properties properties{};
    std::size_t bytesCut = 0; ///< the bytes cut off a packet that is too large; they follow in the input
};

struct Connect
{
    Version version = Version::V311;
    bool clean = false;
    std::uint16_t keepAlive = 0;
    std::string_view client{};
    std::string_view password{};
    Properties properties{};
    std::optional<Publish> will{};
    std::string_view user{};
    bool isBridge = false; ///< another broker, which must not get its own messages back
};

/// PUBACK, PUBREC, PUBREL or PUBCOMP.
struct Ack
{
    Type type = Type::PubAck;
    std::uint16_t packetId = 0;
    bool refuses = false;
};

struct Subscribe
{
    enum class Retained : std::uint8_t
    {
        Always,
        IfNew,
        Never
    };
    struct Entry
    {
        std::string_view filter;
        std::uint8_t qos = 0;
        bool noLocal = false;
        bool keepsRetain = false;
        Retained retained = Retained::Always;
    };

    std::uint16_t packetId = 0;
    std::uint32_t id = 0; ///< 0: none
    std::vector<Entry> entries{};
};

struct Unsubscribe
{
    std::uint16_t packetId = 0;
    std::vector<std::string_view> filters{};
};

struct Ping
{
};

struct Disconnect
{
    bool withWill = false;
    std::optional<std::uint32_t> sessionExpiry{};
};

using Packet = std::variant<Connect, Publish, Ack, Subscribe, Unsubscribe, Ping, Disconnect>;

} // namespace dsmsg::mqtt
