// SPDX-License-Identifier: GPL-3.0-or-later
//
// An Order is [kind, ...]. Record.h encodes the rules, tokens, bridges and schedules in them.
//
//   [1, recipient, seq]                        [7, change of jobs]
//   [2, retention rule]                        [8, name, bridge or null]
//   [3, [first, count, first, count ...]]      [9, queue, name, schedule or null]
//   [4, recipient, seq or null, filter?]       [10, [first, count ...]]
//   [5, name, token or null, fingerprint?]     [11, batch of steps]
//   [6, queue, rule or null]                   [12, upkeep]
//                                              [13, queue, [job ...]]
//   [15, thing, token]                         [14, room]
//   [16, token, number, heir]                  [17, upkeep of an owner]
//   [18, token, a cursor or a bridge that is set by it]
//   [19, note of a backup]                     [20, change of a flow]
//   [21, step of an output]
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
    Upkeep = 12,
    Offer = 13,
    Budget = 14,
    Claiming = 15,
    Departing = 16,
    Winding = 17,
    ByToken = 18,
    BackingUp = 19,
    Flowing = 20,
    Staging = 21
};

void writeUnlessRemoved(CborWriter& writer, const auto& record)
{
    record ? writeRecord(writer, *record) : writer.null();
}

void readUnlessRemoved(CborReader& reader, auto& record)
{
    if (!reader.skipNull())
        readRecord(reader, record.emplace());
}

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
    writeRecord(writer, order);
}

void write(CborWriter& writer, const Room& order)
{
    writer.array(2);
    writer.unsignedInteger(Budget);
    writeRecord(writer, order);
}

void write(CborWriter& writer, const BackupNote& order)
{
    writer.array(2);
    writer.unsignedInteger(BackingUp);
    writeRecord(writer, order);
}

void write(CborWriter& writer, const FlowChange& order)
{
    writer.array(2);
    writer.unsignedInteger(Flowing);
    writeFlowChange(writer, order);
}

void write(CborWriter& writer, const OutputStep& order)
{
    writer.array(2);
    writer.unsignedInteger(Staging);
    writeOutputStep(writer, order);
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
    writeUnlessRemoved(writer, order.token);
    if (order.replaces)
        writer.unsignedInteger(*order.replaces);
}

void write(CborWriter& writer, const SetQueue& order)
{
    writer.array(order.dropsPosition ? 4 : 3);
    writer.unsignedInteger(Queueing);
    writer.text(order.queue);
    writeUnlessRemoved(writer, order.rule);
    if (order.dropsPosition)
        writer.boolean(true);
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
    writeUnlessRemoved(writer, order.bridge);
}

void write(CborWriter& writer, const SetSchedule& order)
{
    writer.array(4);
    writer.unsignedInteger(Scheduling);
    writer.text(order.queue);
    writer.text(order.name);
    writeUnlessRemoved(writer, order.schedule);
}

void write(CborWriter& writer, const JobOffer& order)
{
    writer.array(3);
    writer.unsignedInteger(Offer);
    writer.text(order.queue);
    writer.array(order.leases.size());
    for (const Job& job : order.leases)
        writeJob(writer, job, {});
}

void write(CborWriter& writer, const Claim& order)
{
    writer.array(3);
    writer.unsignedInteger(Claiming);
    writeThing(writer, order.thing);
    writer.bytes(order.token);
}

void write(CborWriter& writer, const Departure& order)
{
    writer.array(4);
    writer.unsignedInteger(Departing);
    writer.bytes(order.token);
    writer.unsignedInteger(order.number);
    writer.bytes(order.heir);
}

void write(CborWriter& writer, const OwnerUpkeep& order)
{
    writer.array(2);
    writer.unsignedInteger(Winding);
    writeOwnerUpkeep(writer, order);
}

/// The member `by` of an Order; null: it has none.
template <class AnyOrder>
auto* tokenIn(AnyOrder& order)
{
    using Name = std::conditional_t<std::is_const_v<AnyOrder>, const std::string, std::string>;
    return std::visit(
        [](auto& one) -> Name* {
            if constexpr (requires { one.by; })
                return &one.by;
            else
                return nullptr;
        },
        order);
}

JobOffer readJobOffer(CborReader& reader)
{
    JobOffer order{std::string(reader.text()), {}};
    for (std::uint64_t left = reader.array(); left > 0 && reader.ok(); --left)
        order.leases.push_back(readJob(reader, {}));
    return order;
}

SetToken readSetToken(CborReader& reader, bool replaces)
{
    SetToken order{std::string(reader.text()), std::nullopt};
    readUnlessRemoved(reader, order.token);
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
    readUnlessRemoved(reader, order.schedule);
    return order;
}

Order readOrderOfOneValue(CborReader& reader, std::uint64_t kind)
{
    if (kind == Winding)
        return readOwnerUpkeep(reader);
    if (kind == Stepping)
        return readSessionSteps(reader);
    if (kind == Upkeep)
        return readSessionUpkeep(reader);
    if (kind == Jobs)
        return readJobChange(reader);
    if (kind == Flowing)
        return readFlowChange(reader);
    if (kind == Staging)
        return readOutputStep(reader);
    if (kind == Retention)
        return readRecord<RetentionRule>(reader);
    if (kind == Budget)
        return readRecord<Room>(reader);
    if (kind == BackingUp)
        return readRecord<BackupNote>(reader);
    if (kind == Forget)
        return Forgetting{readRanges(reader, forgettingsMax)};
    if (kind != Remove)
        reader.fail();
    return Removal{readRanges(reader, removalsMax)};
}

Order readOrderOf(CborReader& reader, std::uint64_t kind, std::uint64_t fields)
{
    if (kind == Cursor && fields == 3) {
        std::string recipient(reader.text());
        return MoveCursor{std::move(recipient), Seq(reader.unsignedInteger())};
    }
    if (kind == Place && (fields == 3 || fields == 4))
        return readSetCursor(reader, fields == 4);
    if (kind == Admit && (fields == 3 || fields == 4))
        return readSetToken(reader, fields == 4);
    if (kind == Queueing && (fields == 3 || fields == 4)) {
        SetQueue order{std::string(reader.text()), std::nullopt};
        readUnlessRemoved(reader, order.rule);
        order.dropsPosition = fields == 4 && reader.boolean();
        if (order.dropsPosition && order.rule)
            reader.fail();
        return order;
    }
    if (kind == Bridging && fields == 3) {
        SetBridge order{std::string(reader.text()), std::nullopt};
        readUnlessRemoved(reader, order.bridge);
        return order;
    }
    if (kind == Scheduling && fields == 4)
        return readSetSchedule(reader);
    if (kind == Offer && fields == 3)
        return readJobOffer(reader);
    if (kind == Claiming && fields == 3)
        return Claim{readThing(reader), std::string(reader.bytes())};
    if (kind == Departing && fields == 4)
        return Departure{std::string(reader.bytes()), reader.unsignedInteger(), std::string(reader.bytes())};
    if (fields != 2)
        reader.fail();
    return readOrderOfOneValue(reader, kind);
}

bool hasLongFilter(const Order& order)
{
    const auto* batch = std::get_if<SessionSteps>(&order);
    return batch != nullptr && std::ranges::any_of(batch->steps, [](const Step& step) {
               const auto* subscription = std::get_if<Subscription>(&step.what);
               return subscription != nullptr && subscription->name.size() > filterBytesMax;
           });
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

bool RetentionRule::covers(std::string_view name) const
{
    if (!recipient)
        return name != auditRecipient;
    if (isPrefix) { // as Grant::reaches() for sending
        const std::string_view prefix = std::string_view(*recipient).substr(0, recipient->size() - 1);
        return name.starts_with(prefix) && name != auditRecipient && (prefix.empty() || name != everybody);
    }
    return isFilter ? filterMatches(*recipient, name) : name == *recipient;
}

bool setsForgetting(const Order& order)
{
    if (const auto* room = std::get_if<Room>(&order))
        return room->isSet();
    if (const auto* rule = std::get_if<RetentionRule>(&order))
        return rule->limits.forgetIdsAfter.has_value();
    const auto* set = std::get_if<SetQueue>(&order);
    return set != nullptr && set->rule && set->rule->keepDone;
}

bool needsTopics(const Order& order)
{
    if (const auto* room = std::get_if<Room>(&order))
        return room->isSet();
    if (const auto* rule = std::get_if<RetentionRule>(&order))
        return rule->isFilter;
    if (const auto* set = std::get_if<SetCursor>(&order))
        return set->setsFilter;
    if (const auto* set = std::get_if<SetQueue>(&order))
        return set->rule && set->rule->filter;
    return std::holds_alternative<SessionSteps>(order) || std::holds_alternative<SessionUpkeep>(order);
}

Need needOfRecord(const Order& order)
{
    const auto unlessRemoved = [](const auto& record) {
        return record ? needOf(RecordView(*record)) : Need();
    };
    if (const auto* set = std::get_if<SetQueue>(&order))
        return set->dropsPosition ? Need{Release::V2_0, "from"} : unlessRemoved(set->rule);
    if (const auto* set = std::get_if<SetToken>(&order))
        return unlessRemoved(set->token);
    if (const auto* set = std::get_if<SetBridge>(&order))
        return unlessRemoved(set->bridge);
    if (const auto* set = std::get_if<SetSchedule>(&order))
        return unlessRemoved(set->schedule);
    if (std::holds_alternative<Room>(order))
        return {Release::V1_2, "room"};
    if (std::holds_alternative<BackupNote>(order))
        return {Release::V2_0, "warn_after"};
    if (hasLongFilter(order))
        return {Release::V1_2, "a long filter"};
    const auto* rule = std::get_if<RetentionRule>(&order);
    return rule != nullptr ? needOf(RecordView(*rule)) : Need();
}

Need needOf(const Order& order)
{
    if (const auto* change = std::get_if<JobChange>(&order)) {
        if (std::ranges::any_of(change->jobs, &Job::hasOutcomeFlags))
            return {Release::V1_2, "fail"};
        if (!change->groups.empty())
            return {Release::V1_2, "group"};
        return change->hasLaterFields() ? Need{Release::V1_1, "history"} : Need();
    }
    if (std::holds_alternative<JobOffer>(order))
        return {Release::V1_1, "offer"};
    if (std::holds_alternative<FlowChange>(order) || std::holds_alternative<OutputStep>(order))
        return {Release::V2_0, "flow"};
    if (const std::string* by = tokenIn(order);
        (by != nullptr && !by->empty()) || std::holds_alternative<Claim>(order) ||
        std::holds_alternative<Departure>(order) || std::holds_alternative<OwnerUpkeep>(order))
        return needOfOwners;
    const auto* steps = std::get_if<SessionSteps>(&order);
    const auto* upkeep = std::get_if<SessionUpkeep>(&order);
    if (steps != nullptr && steps->lacksRoom)
        return {Release::V2_0, "no_room"};
    if (steps != nullptr && std::ranges::any_of(steps->steps, &Step::lacksRoom))
        return {Release::V1_2, "no_room"};
    if (hasLongFilter(order))
        return needOfRecord(order);
    const auto stops = [](const Step& step) { return std::holds_alternative<steps::Stop>(step.what); };
    if (steps != nullptr && std::ranges::any_of(steps->steps, stops))
        return {Release::V1_1, "stop"};
    if (steps != nullptr && steps->follows)
        return {Release::V1_1, "follows"};
    const bool isAboutClocks = (steps != nullptr && steps->doubt != Duration::zero()) ||
                               (upkeep != nullptr && upkeep->isAboutClocks());
    return isAboutClocks ? Need{Release::V1_1, "doubt"} : needOfRecord(order);
}

void writeOrder(CborWriter& writer, const Order& order)
{
    if (const std::string* by = tokenIn(order); by != nullptr && !by->empty()) {
        writer.array(3);
        writer.unsignedInteger(ByToken);
        writer.bytes(*by);
    }
    std::visit([&](const auto& one) { write(writer, one); }, order);
}

bool readsRemoval(CborReader& reader)
{
    return reader.array() == 2 && reader.unsignedInteger() == Remove;
}

Order readOrder(CborReader& reader)
{
    std::uint64_t fields = reader.array();
    const std::uint64_t kind = reader.unsignedInteger();
    if (kind != ByToken || fields != 3)
        return readOrderOf(reader, kind, fields);
    const std::string_view token = reader.bytes();
    fields = reader.array();
    Order order = readOrderOf(reader, reader.unsignedInteger(), fields);
    if (std::string* by = tokenIn(order); by != nullptr && !token.empty())
        *by = token;
    else
        reader.fail();
    return order;
}

} // namespace dsmsg::messaging
