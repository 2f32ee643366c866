// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Command.h"

#include <algorithm>

#include "core/base/Cbor.h"
#include "core/messaging/TeamsFormat.h"
#include "core/messaging/topics/TopicsFormat.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint64_t batchCommand = 1;
constexpr std::uint64_t plainVersion = 3; ///< knows every order but those of versionOf()

constexpr std::uint64_t queueVersion = 6;
constexpr std::uint64_t bridgeVersion = 7;
constexpr std::uint64_t tokenVersion = 5;
constexpr std::uint64_t setAsideVersion = 10;
constexpr std::uint64_t doubtVersion = 18;

std::size_t fieldsOf(std::uint64_t version)
{
    return version >= stampedVersion ? 6 : 5;
}

std::uint64_t versionOf(const SetBridge& note)
{
    if (note.bridge && !note.bridge->holds.empty())
        return teamsVersion;
    return note.bridge && note.bridge->setAside > 0 ? setAsideVersion : bridgeVersion;
}
std::uint64_t versionOf(const Order& order)
{
    if (const auto* steps = std::get_if<SessionSteps>(&order);
        steps != nullptr && steps->doubt != Duration::zero())
        return doubtVersion;
    if (const auto* upkeep = std::get_if<SessionUpkeep>(&order); upkeep != nullptr && upkeep->isAboutClocks())
        return doubtVersion;
    if (needsTopics(order))
        return topicsVersion;
    if (setsForgetting(order) || std::holds_alternative<Forgetting>(order))
        return stampedVersion;
    if (const auto* note = std::get_if<SetBridge>(&order))
        return versionOf(*note);
    if (const auto* set = std::get_if<SetToken>(&order); set != nullptr && set->token && set->token->hook)
        return hookVersion;
    if (const auto* set = std::get_if<SetToken>(&order))
        return set->replaces || (set->token && !set->token->isLegacy()) ? teamsVersion : tokenVersion;
    if (const auto* set = std::get_if<SetQueue>(&order))
        return !set->rule || isLegacy(*set->rule) ? queueVersion : jobsVersion;
    if (const auto* change = std::get_if<JobChange>(&order))
        return isLegacy(*change) ? queueVersion : jobsVersion;
    if (const auto* set = std::get_if<SetSchedule>(&order))
        return std::max(jobsVersion, set->schedule ? latestOf(set->schedule->message).version : 0);
    return std::holds_alternative<SetCursor>(order) ? 4 : plainVersion;
}

/// The first version that knows these orders.
std::uint64_t versionOf(std::span<const Order> orders)
{
    std::uint64_t version = plainVersion;
    for (const Order& order : orders)
        version = std::max(version, versionOf(order));
    return version;
}

/// Leaves room for messages and orders.
void writeHead(CborWriter& writer, std::uint64_t version, UnixTime watermark)
{
    writer.array(fieldsOf(version));
    writer.unsignedInteger(version);
    writer.unsignedInteger(batchCommand);
    writer.integer(watermark.time_since_epoch().count());
}

} // namespace

std::string encodeBatch(std::span<const Message> messages, UnixTime watermark, std::span<const Order> orders,
                        std::uint64_t leastVersion, UnixTime stamp)
{
    std::size_t bytes = 32 + 64 * orders.size();
    std::uint64_t version = std::max(versionOf(orders), leastVersion);
    for (const Message& message : messages) {
        bytes += 88 + contentBytes(message);
        version = std::max(version, latestOf(message).version);
    }
    CborWriter writer(bytes);
    writeHead(writer, version, watermark);
    writer.array(messages.size());
    CborWriter one;
    for (const Message& message : messages) {
        one.clear();
        encodeMessage(one, message);
        writer.bytes(one.buffer());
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
    std::uint64_t version = plainVersion;
    for (const std::string_view message : messages) {
        bytes += 8 + message.size();
        version = std::max(version, versionOfEncoded(message));
    }
    CborWriter writer(bytes);
    writeHead(writer, version, watermark);
    writer.array(messages.size());
    for (const std::string_view message : messages)
        writer.bytes(message);
    writer.array(0);
    if (version >= stampedVersion)
        writer.integer(0);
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
    const bool known = version >= plainVersion && version <= commandVersion && fields == fieldsOf(version);
    if (!known || reader.unsignedInteger() != batchCommand)
        return std::nullopt;
    return Head{version, UnixTime(readDuration(reader, timeMax))};
}

std::vector<std::string_view> readMessages(CborReader& reader)
{
    std::vector<std::string_view> messages;
    std::uint64_t count = reader.array();
    messages.reserve(count);
    for (; count > 0 && reader.ok(); --count)
        messages.push_back(reader.bytes());
    return messages;
}

std::vector<Order> readOrders(CborReader& reader, std::uint64_t version)
{
    std::vector<Order> orders;
    for (std::uint64_t count = reader.array(); count > 0 && reader.ok(); --count)
        orders.push_back(readOrder(reader));
    if (versionOf(orders) > version)
        reader.fail();
    return orders;
}

} // namespace

UnixTime watermarkOf(std::string_view command)
{
    CborReader reader(command);
    const auto head = readHead(reader);
    return head ? head->watermark : UnixTime{};
}

bool isSummed(std::string_view command)
{
    CborReader reader(command);
    const auto head = readHead(reader);
    return head && head->version >= summedVersion;
}

bool isMarking(std::string_view command)
{
    CborReader reader(command);
    const auto head = readHead(reader);
    return head && head->version >= markingVersion;
}

bool pagesJobs(std::string_view command)
{
    CborReader reader(command);
    const auto head = readHead(reader);
    return head && head->version >= jobsVersion;
}

bool indexesTopics(std::string_view command)
{
    CborReader reader(command);
    const auto head = readHead(reader);
    return head && head->version >= topicsVersion;
}

bool hasTeamsFormat(std::string_view command)
{
    CborReader reader(command);
    const auto head = readHead(reader);
    return head && head->version >= teamsVersion;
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
    batch.messages = readMessages(reader);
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
        return Error{Error::Kind::Invalid, "its version is unknown, or a value of it is out of range"};
    for (const std::string_view encoded : batch->messages) {
        const auto message = decodeMessage(encoded);
        if (!message || message->remnantOf || message->at >= UnixTime(Duration(timeMax)))
            return Error{Error::Kind::Invalid, "a value of one of its messages is out of range"};
    }
    return {};
}

} // namespace dsmsg::messaging
