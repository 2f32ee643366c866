// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Command.h"

#include <algorithm>

#include "core/base/Cbor.h"
#include "core/messaging/compat/CommandVersions.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t batchCommand = 1;

std::size_t fieldsOf(std::uint64_t version)
{
    return version >= stampedVersion ? 6 : 5;
}

CommandRules rulesOfVersion(std::uint64_t version)
{
    return {version >= summedVersion,
            version >= markingVersion,
            version >= jobsVersion,
            version >= topicsVersion,
            version >= formatsOf(Release::V1_1).command,
            version >= formatsOf(Release::V1_1).command,
            version >= formatsOf(Release::V1_1).command,
            version >= formatsOf(Release::V1_2).command,
            version >= formatsOf(Release::V1_2).command,
            version >= formatsOf(Release::V1_2).command,
            version >= formatsOf(Release::V2_0).command,
            version >= formatsOf(Release::V2_0).command,
            version >= formatsOf(Release::V2_0).command,
            version >= formatsOf(Release::V2_0).command};
}

/// Whether a command of `version` may contain a feature that needs `need.release`.
bool holds(std::uint64_t version, const Need& need)
{
    return need.release <= Release::V1_0 || version >= formatsOf(need.release).command;
}

/// Writes the first fields of a command. The caller appends the messages and the Orders.
void writeHead(CborWriter& writer, std::uint64_t version, UnixTime watermark)
{
    writer.array(fieldsOf(version));
    writer.unsignedInteger(version);
    writer.unsignedInteger(batchCommand);
    writer.integer(watermark.time_since_epoch().count());
}

} // namespace

std::string encodeBatch(std::span<const Message> messages, UnixTime watermark, std::span<const Order> orders,
                        std::uint64_t version, UnixTime stamp)
{
    std::size_t bytes = 32 + 64 * orders.size();
    for (const Message& message : messages)
        bytes += 88 + contentBytes(message);
    CborWriter writer(bytes);
    writeHead(writer, version, watermark);
    writer.array(messages.size());
    for (const Message& message : messages) {
        constexpr std::size_t usualFraming = 30;
        const auto open = writer.beginBytes(usualFraming + message.msgId.size() + message.sender.size() +
                                            message.recipient.size() + message.payload.size());
        encodeMessage(writer, message);
        writer.endBytes(open);
    }
    writer.array(orders.size());
    for (const Order& order : orders)
        writeOrder(writer, order);
    if (version >= stampedVersion)
        writer.integer(stamp.time_since_epoch().count());
    return writer.take();
}

std::string joinBatch(std::span<const std::string_view> messages, UnixTime watermark)
{
    std::size_t bytes = 32;
    for (const std::string_view message : messages)
        bytes += 8 + message.size();
    CborWriter writer(bytes);
    writeHead(writer, formatsOf(Release::V1_0).command, watermark);
    writer.array(messages.size());
    for (const std::string_view message : messages)
        writer.bytes(message);
    writer.array(0);
    writer.integer(0); // no stamp
    return writer.take();
}

namespace {

struct Head
{
    std::uint64_t version = 0;
    UnixTime watermark{};
};

/// Leaves `reader` before the messages. None: a command of another version or kind.
std::optional<Head> readHead(CborReader& reader)
{
    const std::uint64_t fields = reader.array();
    const std::uint64_t version = reader.unsignedInteger();
    const bool known = version >= firstCommandVersion && version <= formatsOf(thisRelease).command &&
                       fields == fieldsOf(version);
    if (!known || reader.unsignedInteger() != batchCommand)
        return std::nullopt;
    return Head{version, UnixTime(readDuration(reader, timeMax))};
}

std::vector<std::string_view> readMessages(CborReader& reader, std::string_view command)
{
    constexpr std::size_t cacheLine = 64;
    constexpr std::size_t lookAhead = 16 * cacheLine;
    std::vector<std::string_view> messages;
    std::uint64_t count = reader.array();
    messages.reserve(count);
    for (std::size_t fetched = 0; count > 0 && reader.ok(); --count) {
        // Each length leads to the next, so the processor would wait for the memory of every message.
        const std::size_t end = std::min(reader.position() + lookAhead, command.size());
        for (fetched = std::max(fetched, reader.position()); fetched < end; fetched += cacheLine)
            __builtin_prefetch(command.data() + fetched);
        messages.push_back(reader.bytes());
    }
    return messages;
}

std::vector<Order> readOrders(CborReader& reader, std::uint64_t version)
{
    std::vector<Order> orders;
    for (std::uint64_t count = reader.array(); count > 0 && reader.ok(); --count) {
        if (!holds(version, needOf(orders.emplace_back(readOrder(reader)))))
            reader.fail();
    }
    return orders;
}

} // namespace

UnixTime watermarkOf(std::string_view command)
{
    CborReader reader(command);
    const auto head = readHead(reader);
    return head ? head->watermark : UnixTime{};
}

CommandRules rulesOf(std::string_view command)
{
    CborReader reader(command);
    return rulesOfVersion(readHead(reader).value_or(Head()).version);
}

bool allowsDowngrade(std::string_view command)
{
    CborReader reader(command);
    return readHead(reader).value_or(Head()).version <= formatsOf(Release::V1_0).command;
}

bool beginsWithRemoval(std::string_view command)
{
    CborReader reader(command);
    return readHead(reader) && reader.array() == 0 && reader.array() > 0 && readsRemoval(reader);
}

Result<Batch> readBatch(std::string_view command)
{
    CborReader reader(command);
    const auto head = readHead(reader);
    if (!head) {
        return Error{Error::Kind::Invalid,
                     "This log entry holds a command that this version does not know. Upgrade this node."};
    }
    Batch batch;
    batch.rules = rulesOfVersion(head->version);
    batch.messages = readMessages(reader, command);
    batch.orders = readOrders(reader, head->version);
    if (head->version >= stampedVersion)
        batch.stamp = UnixTime(readDuration(reader, timeMax));
    if (!reader.finished())
        return Error{Error::Kind::Corrupt, "A batch of messages in the log is damaged."};
    return batch;
}

Result<std::vector<std::string_view>> splitBatch(std::string_view command)
{
    auto batch = readBatch(command);
    if (!batch)
        return batch.error();
    return std::move(batch->messages);
}

Result<void> checkCommand(std::string_view command)
{
    const auto batch = readBatch(command);
    if (!batch)
        return Error{Error::Kind::Invalid, "its version is unknown, or one of its values is out of range"};
    for (const std::string_view encoded : batch->messages) {
        MessageView message;
        if (!decodeMessage(encoded, message) || message.remnantOf ||
            message.at >= UnixTime(Duration(timeMax)))
            return Error{Error::Kind::Invalid, "a value of one of its messages is out of range"};
    }
    return {};
}

} // namespace dsmsg::messaging
