// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/MessageCodec.h"

#include <algorithm>

#include "core/messaging/sessions/Steps.h"

namespace dsmsg::messaging {

Duration readDuration(CborReader& reader, std::int64_t most)
{
    const std::int64_t value = reader.integer();
    if (value < -most || value > most)
        reader.fail();
    return Duration(value);
}

namespace {

constexpr std::size_t commonFields = 10; ///< after the map of properties

// The positional formats are told apart by the length of their array.
constexpr std::size_t messageFields = 11;
constexpr std::size_t keyedFields = 13; ///< of a message with a key or a time
constexpr std::size_t remnantFields = 7;
constexpr std::size_t markedFields = 8; ///< of a tombstone with Marks, which share one number
constexpr std::size_t stampedFields = 9;
constexpr std::size_t briefFields = 10; ///< of a stamped tombstone with a brief id
constexpr int markBits = 32;
constexpr std::int64_t unknownWidth = -1;
constexpr std::int64_t noTtl = 0;

constexpr std::int64_t offsetMax = std::int64_t{1} << 62;
constexpr std::int64_t halfWidthMax = std::int64_t{1} << 60;
constexpr std::int64_t ttlMax = std::int64_t{1} << 60;

/// Of a Message or a MessageView: what a remnant keeps too.
void writeTimes(CborWriter& writer, const auto& message)
{
    writer.integer(message.originalTs.time_since_epoch().count());
    writer.integer(message.receiveTs.time_since_epoch().count());
    writer.integer(message.correction.appliedOffset.count());
    const auto& halfWidth = message.correction.halfWidth;
    writer.integer(halfWidth ? halfWidth->count() : unknownWidth);
    writer.unsignedInteger(static_cast<std::uint64_t>(message.correction.method));
}

void readTimes(CborReader& reader, MessageView& message)
{
    message.originalTs = UnixTime(readDuration(reader, timeMax));
    message.receiveTs = UnixTime(readDuration(reader, timeMax));
    message.correction.appliedOffset = readDuration(reader, offsetMax);
    const Duration halfWidth = readDuration(reader, halfWidthMax);
    if (halfWidth.count() < unknownWidth)
        reader.fail();
    else if (halfWidth.count() != unknownWidth)
        message.correction.halfWidth = halfWidth;
    const std::uint64_t method = reader.unsignedInteger();
    if (method > static_cast<std::uint64_t>(CorrectionMethod::Hybrid))
        reader.fail();
    else
        message.correction.method = static_cast<CorrectionMethod>(method);
}

void readRemnant(CborReader& reader, MessageView& message, std::uint64_t fields)
{
    IdHash id;
    const std::string_view bytes = reader.bytes();
    if (bytes.size() == id.bytes.size())
        std::ranges::copy(bytes, reinterpret_cast<char*>(id.bytes.data()));
    else
        reader.fail();
    message.remnantOf = id;
    readTimes(reader, message);
    message.correction.verified = reader.boolean();
    if (fields < markedFields)
        return;
    const std::uint64_t marks = reader.unsignedInteger();
    message.tombstoneMarks = {static_cast<std::uint32_t>(marks >> markBits),
                              static_cast<std::uint32_t>(marks)};
    if (fields >= stampedFields)
        message.removedAt = UnixTime(readDuration(reader, timeMax));
    message.briefId = fields == briefFields && reader.boolean();
}

/// Reads a due time, and clamps it to timeMax. Leaders of earlier versions could write up to twice that, and
/// their entries must still be applied. checkCommand() refuses new ones.
UnixTime readDue(CborReader& reader)
{
    const Duration due = readDuration(reader, 2 * timeMax);
    if (due.count() < -timeMax)
        reader.fail();
    return UnixTime(std::min(due, Duration(timeMax)));
}

void writeCommon(CborWriter& writer, const Message& message)
{
    writer.text(message.msgId);
    writer.text(message.sender);
    writer.text(message.recipient);
    writer.bytes(message.payload);
    writeTimes(writer, message);
    writer.boolean(message.correction.verified);
}

void readCommon(CborReader& reader, MessageView& message)
{
    message.msgId = reader.text();
    message.sender = reader.text();
    message.recipient = reader.text();
    message.payload = reader.bytes();
    readTimes(reader, message);
    if (message.msgId.empty())
        reader.fail();
    message.correction.verified = reader.boolean();
}

void writeFixed(CborWriter& writer, const Message& message)
{
    const bool keyed = !message.key.empty() || message.at;
    writer.array(keyed ? keyedFields : messageFields);
    writeCommon(writer, message);
    writer.integer(message.ttl ? message.ttl->count() : noTtl);
    if (!keyed)
        return;
    writer.text(message.key);
    if (message.at)
        writer.integer(message.at->time_since_epoch().count());
    else
        writer.null();
}

void readFixed(CborReader& reader, MessageView& message)
{
    const std::uint64_t fields = reader.array();
    if (fields >= remnantFields && fields <= briefFields)
        return readRemnant(reader, message, fields);
    if (fields != messageFields && fields != keyedFields)
        return reader.fail();
    readCommon(reader, message);
    const Duration ttl = readDuration(reader, ttlMax);
    if (ttl.count() < noTtl)
        reader.fail();
    else if (ttl.count() != noTtl)
        message.ttl = ttl;
    if (fields == messageFields)
        return;
    message.key = reader.text();
    if (!reader.skipNull())
        message.at = readDue(reader);
}

/// Checks the major type in the first three bits (RFC 8949, section 3).
bool beginsWithMap(std::string_view encoded)
{
    return !encoded.empty() && static_cast<unsigned char>(encoded.front()) >> 5 == 5;
}

} // namespace

void encodeMessage(CborWriter& writer, const Message& message)
{
    if (!hasTagged(message))
        return writeFixed(writer, message);
    writeProperties(writer, message);
    writer.array(commonFields);
    writeCommon(writer, message);
}

Result<MessageView> decodeMessage(std::string_view encoded)
{
    Result<MessageView> message = MessageView();
    if (auto decoded = decodeMessage(encoded, *message); !decoded)
        message = decoded.error();
    return message;
}

Result<void> decodeMessage(std::string_view encoded, MessageView& message)
{
    CborReader reader(encoded);
    if (beginsWithMap(encoded)) {
        static_cast<PropertiesView&>(message) = viewProperties(reader, encoded);
        if (reader.array() != commonFields || message.ttl > Duration(ttlMax))
            reader.fail();
        readCommon(reader, message);
    } else {
        readFixed(reader, message);
    }
    if (!reader.finished())
        return Error{Error::Kind::Corrupt, "A message in the log is damaged."};
    return {};
}

bool isOwedToSessions(const MessageView& message)
{
    // The header "mqtt-qos": "0" in CBOR. Decoding the headers would allocate for each removed message.
    constexpr std::string_view atMostOnce = "\150mqtt-qos\1410";
    return !message.ttl && (message.idSpace != mqttIdSpace || !message.encoded.contains(atMostOnce));
}

bool isTombstone(std::string_view encoded)
{
    CborReader reader(encoded);
    const std::uint64_t fields = beginsWithMap(encoded) ? 0 : reader.array();
    return fields >= remnantFields && fields <= briefFields;
}

std::string encodeRemnant(const MessageView& message, TombstoneForm form, std::optional<UnixTime> removedAt)
{
    const IdHash id = message.id();
    CborWriter writer(96);
    const std::size_t unstamped = form == TombstoneForm::Marked ? markedFields : remnantFields;
    const std::size_t stamped = message.briefId ? briefFields : stampedFields;
    writer.array(removedAt ? stamped : unstamped);
    writer.bytes(id.view());
    writeTimes(writer, message);
    writer.boolean(message.correction.verified);
    if (form == TombstoneForm::Marked || removedAt) {
        const Marks marks = marksOf(message);
        writer.unsignedInteger(std::uint64_t{marks.recipient} << markBits | marks.content);
    }
    if (removedAt)
        writer.integer(removedAt->time_since_epoch().count());
    if (removedAt && message.briefId)
        writer.boolean(true);
    return writer.take();
}

Message MessageView::toMessage() const
{
    CborReader reader(encoded);
    return {encoded.empty() ? Properties{ttl, std::string(key), at} : readProperties(reader),
            std::string(msgId),
            std::string(sender),
            std::string(recipient),
            std::string(payload),
            originalTs,
            receiveTs,
            correction};
}

} // namespace dsmsg::messaging
