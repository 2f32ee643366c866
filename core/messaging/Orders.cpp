// SPDX-License-Identifier: GPL-3.0-or-later
//
// An order is [kind, ...]: [1, recipient, seq], [2, recipient or null, age in microseconds, messages, bytes],
// [3, [first, count, first, count ...]], [4, recipient, seq or null], [5, name, token or null] or
// [5, name, token, fingerprint of the one that it replaces], [6, queue,
// rule or null], [7, change], [8, bridge, what is known of it or null],
// [9, queue, name, schedule or null], [10, [first, count ...]]. A rule that forgets ids has that time last.
// With filters and sessions: [4, recipient, seq, filter or null], a rule with null for that time, whose
// recipient is a filter, [11, batch of steps], [12, upkeep].
#include "core/messaging/Orders.h"

namespace dsmsg::messaging {

namespace {

enum Kind : std::uint64_t
{
    Cursor = 1,
    Retention = 2,
    Remove = 3,
    Place = 4,
    Admit = 5,
    Queueing = 6,
    Jobs = 7,
    Bridging = 8,
    Scheduling = 9,
    Forget = 10,
    Stepping = 11,
    Upkeep = 12
};

void write(CborWriter& writer, const MoveCursor& order)
{
    writer.array(3);
    writer.unsignedInteger(Cursor);
    writer.text(order.recipient);
    writer.unsignedInteger(order.seq.value);
}

void write(CborWriter& writer, const RetentionRule& order)
{
    writer.array(2);
    writer.unsignedInteger(Retention);
    writeRule(writer, order);
}

void write(CborWriter& writer, const Removal& order)
{
    writer.array(2);
    writer.unsignedInteger(Remove);
    writeRanges(writer, order.ranges);
}

void write(CborWriter& writer, const Forgetting& order)
{
    writer.array(2);
    writer.unsignedInteger(Forget);
    writeRanges(writer, order.ranges);
}

void write(CborWriter& writer, const SetCursor& order)
{
    writer.array(order.setsFilter ? 4 : 3);
    writer.unsignedInteger(Place);
    writer.text(order.recipient);
    if (order.seq)
        writer.unsignedInteger(order.seq->value);
    else
        writer.null();
    if (order.setsFilter)
        writeFilter(writer, order.filter);
}

void write(CborWriter& writer, const SessionSteps& order)
{
    writer.array(2);
    writer.unsignedInteger(Stepping);
    writeSessionSteps(writer, order);
}

void write(CborWriter& writer, const SessionUpkeep& order)
{
    writer.array(2);
    writer.unsignedInteger(Upkeep);
    writeSessionUpkeep(writer, order);
}

SetCursor readSetCursor(CborReader& reader, bool setsFilter)
{
    SetCursor order{std::string(reader.text()), std::nullopt, setsFilter};
    if (!reader.skipNull())
        order.seq = Seq(reader.unsignedInteger());
    if (setsFilter)
        order.filter = readFilter(reader);
    return order;
}

void write(CborWriter& writer, const SetToken& order)
{
    writer.array(order.replaces ? 4 : 3);
    writer.unsignedInteger(Admit);
    writer.text(order.name);
    if (order.token)
        writeToken(writer, *order.token);
    else
        writer.null();
    if (order.replaces)
        writer.unsignedInteger(*order.replaces);
}

void write(CborWriter& writer, const SetQueue& order)
{
    writer.array(3);
    writer.unsignedInteger(Queueing);
    writer.text(order.queue);
    if (order.rule)
        writeQueueRule(writer, *order.rule);
    else
        writer.null();
}

void write(CborWriter& writer, const JobChange& order)
{
    writer.array(2);
    writer.unsignedInteger(Jobs);
    writeJobChange(writer, order);
}

void write(CborWriter& writer, const SetBridge& order)
{
    writer.array(3);
    writer.unsignedInteger(Bridging);
    writer.text(order.name);
    if (order.bridge)
        writeBridge(writer, *order.bridge);
    else
        writer.null();
}

void write(CborWriter& writer, const SetSchedule& order)
{
    writer.array(4);
    writer.unsignedInteger(Scheduling);
    writer.text(order.queue);
    writer.text(order.name);
    if (order.schedule)
        writeSchedule(writer, *order.schedule);
    else
        writer.null();
}

SetToken readSetToken(CborReader& reader, bool replaces)
{
    SetToken order{std::string(reader.text()), std::nullopt};
    if (!reader.skipNull())
        order.token = readToken(reader);
    if (order.token && order.token->name != order.name)
        reader.fail();
    if (replaces)
        order.replaces = reader.unsignedInteger();
    return order;
}

SetSchedule readSetSchedule(CborReader& reader)
{
    SetSchedule order;
    order.queue = reader.text();
    order.name = reader.text();
    if (!reader.skipNull())
        order.schedule = readSchedule(reader);
    return order;
}

} // namespace

void writeRanges(CborWriter& writer, const std::vector<SeqRange>& ranges)
{
    writer.array(2 * ranges.size());
    for (const SeqRange& range : ranges) {
        writer.unsignedInteger(range.first.value);
        writer.unsignedInteger(range.count);
    }
}

std::vector<SeqRange> readRanges(CborReader& reader, std::uint64_t messagesMax)
{
    std::vector<SeqRange> ranges;
    std::uint64_t total = 0;
    Seq end;
    for (std::uint64_t values = reader.array(); values > 0 && reader.ok(); values -= 2) {
        const SeqRange range{Seq(reader.unsignedInteger()), values > 1 ? reader.unsignedInteger() : 0};
        const bool sound = values > 1 && range.first && range.first >= end && range.count > 0 &&
                           range.count <= messagesMax - total &&
                           range.first.value <= UINT64_MAX - range.count;
        if (!sound) {
            reader.fail();
            break;
        }
        total += range.count;
        end = range.end();
        ranges.push_back(range);
    }
    return ranges;
}

void writeRule(CborWriter& writer, const RetentionRule& rule)
{
    writer.array(rule.limits.forgetIdsAfter || rule.isFilter ? 5 : 4);
    if (rule.recipient)
        writer.text(*rule.recipient);
    else
        writer.null();
    writer.unsignedInteger(static_cast<std::uint64_t>(rule.limits.age.count()));
    writer.unsignedInteger(rule.limits.messages);
    writer.unsignedInteger(rule.limits.bytes);
    if (rule.isFilter)
        writer.null();
    else if (const auto after = rule.limits.forgetIdsAfter)
        writer.unsignedInteger(static_cast<std::uint64_t>(after->count()));
}

RetentionRule readRule(CborReader& reader)
{
    constexpr std::uint64_t ageMax = std::uint64_t{1} << 61;
    const auto readAge = [&reader] {
        const std::uint64_t age = reader.unsignedInteger();
        if (age > ageMax)
            reader.fail();
        return Duration(static_cast<std::int64_t>(age));
    };
    RetentionRule rule;
    const std::uint64_t fields = reader.array();
    if (fields != 4 && fields != 5)
        reader.fail();
    if (!reader.skipNull())
        rule.recipient = reader.text();
    rule.limits = {readAge(), reader.unsignedInteger(), reader.unsignedInteger()};
    rule.isFilter = fields == 5 && reader.skipNull();
    if (rule.isFilter && !TopicFilter::parse(rule.recipient.value_or("")))
        reader.fail();
    if (fields == 5 && !rule.isFilter)
        rule.limits.forgetIdsAfter = readAge();
    return rule;
}

bool setsForgetting(const Order& order)
{
    if (const auto* rule = std::get_if<RetentionRule>(&order))
        return rule->limits.forgetIdsAfter.has_value();
    const auto* set = std::get_if<SetQueue>(&order);
    return set != nullptr && set->rule && set->rule->keepDone;
}

bool needsTopics(const Order& order)
{
    if (const auto* rule = std::get_if<RetentionRule>(&order))
        return rule->isFilter;
    if (const auto* set = std::get_if<SetCursor>(&order))
        return set->setsFilter;
    if (const auto* set = std::get_if<SetQueue>(&order))
        return set->rule && set->rule->filter;
    return std::holds_alternative<SessionSteps>(order) || std::holds_alternative<SessionUpkeep>(order);
}

Need needOf(const Order& order)
{
    const auto* steps = std::get_if<SessionSteps>(&order);
    const auto* upkeep = std::get_if<SessionUpkeep>(&order);
    const bool isAboutClocks = (steps != nullptr && steps->doubt != Duration::zero()) ||
                               (upkeep != nullptr && upkeep->isAboutClocks());
    return isAboutClocks ? Need{Release::V1_1, "doubt"} : Need();
}

void writeOrder(CborWriter& writer, const Order& order)
{
    std::visit([&](const auto& one) { write(writer, one); }, order);
}

bool readsRemoval(CborReader& reader)
{
    return reader.array() == 2 && reader.unsignedInteger() == Remove;
}

Order readOrder(CborReader& reader)
{
    const std::uint64_t fields = reader.array();
    const std::uint64_t kind = reader.unsignedInteger();
    if (kind == Cursor && fields == 3) {
        std::string recipient(reader.text());
        return MoveCursor{std::move(recipient), Seq(reader.unsignedInteger())};
    }
    if (kind == Place && (fields == 3 || fields == 4))
        return readSetCursor(reader, fields == 4);
    if (kind == Stepping && fields == 2)
        return readSessionSteps(reader);
    if (kind == Upkeep && fields == 2)
        return readSessionUpkeep(reader);
    if (kind == Admit && (fields == 3 || fields == 4))
        return readSetToken(reader, fields == 4);
    if (kind == Queueing && fields == 3) {
        SetQueue order{std::string(reader.text()), std::nullopt};
        if (!reader.skipNull())
            order.rule = readQueueRule(reader);
        return order;
    }
    if (kind == Bridging && fields == 3) {
        SetBridge order{std::string(reader.text()), std::nullopt};
        if (!reader.skipNull())
            order.bridge = readBridge(reader);
        return order;
    }
    if (kind == Scheduling && fields == 4)
        return readSetSchedule(reader);
    if (kind == Jobs && fields == 2)
        return readJobChange(reader);
    if (kind == Retention && fields == 2)
        return readRule(reader);
    if (kind == Forget && fields == 2)
        return Forgetting{readRanges(reader, forgettingsMax)};
    if (kind != Remove || fields != 2)
        reader.fail();
    return Removal{readRanges(reader, removalsMax)};
}

} // namespace dsmsg::messaging
