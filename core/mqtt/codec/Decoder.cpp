// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/mqtt/codec/Decoder.h"

#include <initializer_list>

#include "core/base/Json.h"

namespace dsmsg::mqtt {

namespace {

constexpr unsigned moreDigits = 0x80;
constexpr std::size_t digitsMax = 4;

/// Reads the fields of one packet. After the first violation every read gives an empty value.
class PacketReader
{
public:
    PacketReader(std::string_view bytes, Version version)
        : rest_(bytes)
        , version_(version)
    {
    }

    Version version() const { return version_; }
    const std::optional<Violation>& violation() const { return violation_; }

    Packet packet(unsigned first)
    {
        const auto type = static_cast<Type>(first >> 4U);
        const unsigned flags = first & 0xfU;
        const bool isMarked = type == Type::PubRel || type == Type::Subscribe || type == Type::Unsubscribe;
        // Version 3.1 may also set the DUP flag on PUBREL, SUBSCRIBE and UNSUBSCRIBE.
        const unsigned ignored = isMarked && version_ == Version::V31 ? 8 : 0;
        demand(type == Type::Publish || (flags & ~ignored) == (isMarked ? 2U : 0U),
               "its reserved flags are wrong");
        forbid(type == Type::Connect && version_ != Version::Unknown, "it is a second CONNECT");
        Packet packet = body(type, flags);
        demand(rest_.empty(), "it is longer than its content");
        return packet;
    }

private:
    void fail(Reason reason, std::string_view text)
    {
        violation_ = violation_.value_or(Violation{reason, text});
        rest_ = {};
    }
    void demand(bool holds, std::string_view text)
    {
        if (!holds)
            fail(Reason::Malformed, text);
    }
    void forbid(bool happens, std::string_view text)
    {
        if (happens)
            fail(Reason::ProtocolError, text);
    }

    std::string_view take(std::size_t count)
    {
        demand(count <= rest_.size(), "it ends too early");
        const std::string_view taken = rest_.substr(0, count);
        rest_.remove_prefix(taken.size());
        return taken;
    }
    std::uint32_t number(std::size_t bytes)
    {
        std::uint32_t value = 0;
        for (const char byte : take(bytes))
            value = value << 8U | static_cast<unsigned char>(byte);
        return value;
    }
    std::uint32_t variable()
    {
        std::uint32_t value = 0;
        for (unsigned digits = 0; digits < digitsMax; ++digits) {
            const std::uint32_t digit = number(1);
            value |= (digit & ~moreDigits) << (7 * digits);
            demand(digit != 0 || digits == 0, "a length has more bytes than it needs");
            if ((digit & moreDigits) == 0)
                return value;
        }
        demand(false, "a length has more than four bytes");
        return 0;
    }
    std::string_view binary() { return take(number(2)); }
    std::string_view text()
    {
        const std::string_view text = binary();
        demand(isMqttText(text), "a string is not UTF-8, or has a control character");
        return text;
    }
    std::uint16_t packetId()
    {
        const auto id = static_cast<std::uint16_t>(number(2));
        forbid(id == 0, "its packet id is 0");
        return id;
    }

    Property property(PropertyId id)
    {
        switch (formOf(id)) {
        case PropertyForm::Byte:
            return {id, number(1)};
        case PropertyForm::TwoBytes:
            return {id, number(2)};
        case PropertyForm::FourBytes:
            return {id, number(4)};
        case PropertyForm::Variable:
            return {id, variable()};
        case PropertyForm::Text:
            return {id, 0, text()};
        case PropertyForm::Binary:
            return {id, 0, binary()};
        case PropertyForm::Pair:
            break;
        }
        return {id, 0, text(), text()};
    }
    /// Reads a list of properties, which may have those in `allowed`, and user properties.
    Properties properties(std::initializer_list<PropertyId> allowed)
    {
        using enum PropertyId;
        Properties read;
        if (version_ != Version::V5)
            return read;
        const std::string_view block = take(variable());
        const std::string_view after = std::exchange(rest_, block);
        while (!rest_.empty()) {
            const auto id = static_cast<PropertyId>(number(1));
            demand(id == User || std::ranges::count(allowed, id) > 0,
                   "it has a property that does not belong there");
            forbid(id != User && read.find(id) != nullptr, "it has a property twice");
            const Property& one = read.all.emplace_back(property(id));
            forbid(formOf(id) == PropertyForm::Byte && one.number > 1,
                   "a property that is 0 or 1 has another value");
            forbid((id == ReceiveMaximum || id == MaximumPacketSize || id == SubscriptionId) &&
                       one.number == 0,
                   "a property that must be positive is 0");
            forbid(id == ResponseTopic && !isTopicName(one.text),
                   "its response topic is empty, or has a wildcard");
        }
        rest_ = violation_ ? std::string_view() : after;
        return read;
    }

    Publish will(unsigned flags)
    {
        using enum PropertyId;
        Publish will{.qos = static_cast<std::uint8_t>(flags >> 3U & 3U), .retain = (flags & 0x20U) != 0};
        demand(will.qos < 3, "the QoS of its will is 3");
        will.properties = properties(
            {PayloadFormat, MessageExpiry, ContentType, ResponseTopic, CorrelationData, WillDelay});
        will.topic = text();
        will.payload = binary();
        if (!isTopicName(will.topic))
            fail(Reason::TopicInvalid, "the topic of its will is empty, or has a wildcard");
        return will;
    }
    Connect connect()
    {
        using enum PropertyId;
        const std::string_view name = binary();
        constexpr unsigned bridgeBit = 0x80; // in no standard, but Mosquitto and others set it
        const unsigned level = number(1);
        const auto version = static_cast<Version>(level & ~bridgeBit);
        demand(name == "MQTT" || name == "MQIsdp", "it does not name MQTT");
        const bool isKnown =
            name == "MQTT" ? version == Version::V311 || version == Version::V5 : version == Version::V31;
        if (!isKnown)
            fail(Reason::UnsupportedVersion, "its MQTT version is not 3.1, 3.1.1 or 5");
        if (violation_)
            return {};
        version_ = version;
        const unsigned flags = number(1);
        const bool hasWill = (flags & 4U) != 0;
        const bool hasUser = (flags & 0x80U) != 0;
        const bool hasPassword = (flags & 0x40U) != 0;
        demand((flags & 1U) == 0 && (hasWill || (flags & 0x38U) == 0), "its reserved flags are wrong");
        demand(hasUser || !hasPassword || version == Version::V5, "it has a password without a user name");
        Connect connect{version, (flags & 2U) != 0, static_cast<std::uint16_t>(number(2))};
        connect.isBridge = (level & bridgeBit) != 0;
        connect.properties =
            properties({SessionExpiry, AuthenticationMethod, AuthenticationData, RequestProblemInformation,
                        RequestResponseInformation, ReceiveMaximum, TopicAliasMaximum, MaximumPacketSize});
        connect.client = text();
        if (hasWill)
            connect.will = will(flags);
        if (hasUser)
            connect.user = text();
        if (hasPassword)
            connect.password = binary();
        return connect;
    }
    Publish publish(unsigned flags)
    {
        using enum PropertyId;
        Publish publish{
            .topic = text(), .qos = static_cast<std::uint8_t>(flags >> 1U & 3U), .retain = (flags & 1U) != 0};
        demand(publish.qos < 3 && (publish.qos > 0 || (flags & 8U) == 0),
               "its QoS is 3, or it repeats a message of QoS 0");
        publish.packetId = publish.qos > 0 ? packetId() : 0;
        publish.properties = properties(
            {PayloadFormat, MessageExpiry, ContentType, ResponseTopic, CorrelationData, TopicAlias});
        forbid(publish.topic.empty() && publish.properties.find(TopicAlias) == nullptr, "it has no topic");
        if (publish.topic.find_first_of("+#") != std::string_view::npos)
            fail(Reason::TopicInvalid, "its topic has a wildcard");
        publish.payload = take(rest_.size());
        return publish;
    }
    Ack ack(Type type)
    {
        Ack ack{type, packetId()};
        ack.refuses = version_ == Version::V5 && !rest_.empty() && number(1) >= 0x80;
        if (!rest_.empty())
            properties({PropertyId::ReasonString});
        return ack;
    }
    Subscribe subscribe()
    {
        Subscribe subscribe{
            packetId(),
            properties({PropertyId::SubscriptionId}).number(PropertyId::SubscriptionId).value_or(0)};
        forbid(rest_.empty(), "it has no filter");
        while (!rest_.empty()) {
            const std::string_view filter = text();
            const unsigned options = number(1);
            demand(options < (version_ == Version::V5 ? 0x30U : 3U) && (options & 3U) < 3,
                   "the options of a filter are wrong");
            subscribe.entries.push_back({filter, static_cast<std::uint8_t>(options & 3U), (options & 4U) != 0,
                                         (options & 8U) != 0,
                                         static_cast<Subscribe::Retained>(options >> 4U & 3U)});
            forbid((options & 4U) != 0 && filter.starts_with("$share/"),
                   "a shared subscription has No Local");
        }
        return subscribe;
    }
    Unsubscribe unsubscribe()
    {
        Unsubscribe unsubscribe{packetId()};
        properties({});
        forbid(rest_.empty(), "it has no filter");
        while (!rest_.empty())
            unsubscribe.filters.push_back(text());
        return unsubscribe;
    }
    Disconnect disconnect()
    {
        using enum PropertyId;
        Disconnect disconnect{version_ == Version::V5 && !rest_.empty() && number(1) != 0};
        if (!rest_.empty())
            disconnect.sessionExpiry =
                properties({SessionExpiry, ReasonString, ServerReference}).number(SessionExpiry);
        return disconnect;
    }

    Packet body(Type type, unsigned flags)
    {
        switch (type) {
        case Type::Connect:
            return connect();
        case Type::Publish:
            return publish(flags);
        case Type::PubAck:
        case Type::PubRec:
        case Type::PubRel:
        case Type::PubComp:
            return ack(type);
        case Type::Subscribe:
            return subscribe();
        case Type::Unsubscribe:
            return unsubscribe();
        case Type::Disconnect:
            return disconnect();
        default:
            forbid(type != Type::PingReq, "a client must not send this packet type here");
            return Ping{};
        }
    }

    std::string_view rest_;
    Version version_;
    std::optional<Violation> violation_;
};

} // namespace

bool isMqttText(std::string_view text)
{
    if (text.size() > UINT16_MAX || !isUtf8(text))
        return false;
    for (std::size_t at = 0; at < text.size();) {
        const unsigned lead = static_cast<unsigned char>(text[at++]);
        const unsigned more = lead < 0x80 ? 0 : lead < 0xe0 ? 1 : lead < 0xf0 ? 2 : 3;
        unsigned point = more == 0 ? lead : lead & (0x3fU >> more);
        for (unsigned left = more; left > 0; --left)
            point = point << 6U | (static_cast<unsigned char>(text[at++]) & 0x3fU);
        if (point < 0x20 || (point >= 0x7f && point <= 0x9f) || (point >= 0xfdd0 && point <= 0xfdef) ||
            (point & 0xfffeU) == 0xfffe)
            return false;
    }
    return true;
}

bool isTopicName(std::string_view text)
{
    return !text.empty() && text.find_first_of("+#") == std::string_view::npos && isMqttText(text);
}

Decoded decode(std::string_view input, Version version, std::size_t bytesMax)
{
    if (input.empty())
        return {{}, 0, version};
    const unsigned first = static_cast<unsigned char>(input.front());
    if (version == Version::Unknown && static_cast<Type>(first >> 4U) != Type::Connect)
        return {Violation{Reason::ProtocolError, "it comes before CONNECT"}, 0, version};
    if (constexpr unsigned tlsHandshake = 0x16; version == Version::Unknown && first == tlsHandshake)
        return {Violation{Reason::Malformed, "it begins a TLS handshake, and this node has no --tls-cert"}, 0,
                version};
    std::size_t length = 0;
    std::size_t head = 1;
    for (unsigned digit = moreDigits; (digit & moreDigits) != 0; ++head) {
        if (head > digitsMax)
            return {Violation{Reason::Malformed, "a length has more than four bytes"}, 0, version};
        if (head == input.size())
            return {{}, 0, version};
        digit = static_cast<unsigned char>(input[head]);
        length |= std::size_t{digit & ~moreDigits} << (7 * (head - 1));
    }
    const std::size_t cut = std::min(length, head + length - std::min(head + length, bytesMax));
    length -= cut;
    if (cut > 0 && static_cast<Type>(first >> 4U) != Type::Publish)
        return {Violation{Reason::PacketTooLarge,
                          version == Version::Unknown
                              ? "it is a CONNECT of more than 256 KiB"
                              : "it is larger than this node accepts (--max-payload-bytes)"},
                0, version};
    if (input.size() < head + length)
        return {{}, 0, version, head + length};
    PacketReader reader(input.substr(head, length), version);
    Packet packet = reader.packet(first);
    if (const auto& violation = reader.violation())
        return {*violation, head + length, reader.version()};
    if (auto* publish = std::get_if<Publish>(&packet))
        publish->bytesCut = cut;
    return {std::move(packet), head + length, reader.version()};
}

} // namespace dsmsg::mqtt
