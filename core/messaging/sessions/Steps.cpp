// SPDX-License-Identifier: GPL-3.0-or-later
//
// A batch is [run, number, at, disk full, [step ...]], a step [connection, kind, [members ...]], and an
// upkeep [[run ...], at]. Members stand in the order of their declaration.
#include "core/messaging/sessions/Steps.h"

#include <limits>

#include "core/messaging/MessageCodec.h"

namespace dsmsg::messaging {

namespace {

constexpr std::uint8_t qosMax = 2;
constexpr std::uint64_t deliveryFields = 5;

void expectFields(CborReader& reader, std::uint64_t count)
{
    if (reader.array() != count)
        reader.fail();
}

template <class Number>
Number readSmall(CborReader& reader, Number most = std::numeric_limits<Number>::max())
{
    const std::uint64_t number = reader.unsignedInteger();
    if (number > most)
        reader.fail();
    return static_cast<Number>(number);
}

void writeStep(CborWriter& writer, const steps::Connect& step)
{
    writer.array(6);
    writer.bytes(step.client);
    writer.bytes(step.owner.token);
    writer.boolean(step.owner.vouched);
    writer.boolean(step.clean);
    writer.integer(step.expiry.count());
    step.will ? writeWill(writer, *step.will) : writer.null();
}

void readStep(CborReader& reader, steps::Connect& step)
{
    expectFields(reader, 6);
    step = {std::string(reader.bytes()),
            {std::string(reader.bytes()), reader.boolean()},
            reader.boolean(),
            readDuration(reader, timeMax)};
    if (!reader.skipNull())
        step.will = readWill(reader);
}

void writeStep(CborWriter& writer, const steps::Publish& step)
{
    writer.array(step.lacksRoom ? 3 : 2);
    writer.boolean(step.retain);
    writer.unsignedInteger(step.packetId);
    if (step.lacksRoom)
        writer.boolean(true);
}

void readStep(CborReader& reader, steps::Publish& step)
{
    const std::uint64_t fields = reader.array();
    step = {reader.boolean(), readSmall<std::uint16_t>(reader), fields == 3 && reader.boolean()};
    if (fields != (step.lacksRoom ? 3U : 2U))
        reader.fail();
}

void writeStep(CborWriter& writer, const steps::Release& step)
{
    writer.array(1);
    writer.unsignedInteger(step.packetId);
}

void readStep(CborReader& reader, steps::Release& step)
{
    expectFields(reader, 1);
    step = {readSmall<std::uint16_t>(reader)};
}

void writeStep(CborWriter& writer, const Subscription& step)
{
    writeSubscription(writer, step);
}

void readStep(CborReader& reader, Subscription& step)
{
    step = readSubscription(reader);
}

void writeStep(CborWriter& writer, const steps::Unsubscribe& step)
{
    writer.array(1);
    writer.bytes(step.name);
}

void readStep(CborReader& reader, steps::Unsubscribe& step)
{
    expectFields(reader, 1);
    step.name = reader.bytes();
}

void writeStep(CborWriter& writer, const steps::Progress& step)
{
    writeProgress(writer, step);
}

void readStep(CborReader& reader, steps::Progress& step)
{
    step = readProgress(reader);
}

void writeStep(CborWriter& writer, const steps::Disconnect& step)
{
    writer.array(2);
    writer.boolean(step.withWill);
    step.expiry ? writer.integer(step.expiry->count()) : writer.null();
}

void readStep(CborReader& reader, steps::Disconnect& step)
{
    expectFields(reader, 2);
    step.withWill = reader.boolean();
    if (!reader.skipNull())
        step.expiry = readDuration(reader, timeMax);
}

void writeStep(CborWriter& writer, const steps::Stop&)
{
    writer.array(0);
}

void readStep(CborReader& reader, steps::Stop&)
{
    expectFields(reader, 0);
}

template <class... Kinds>
void readKindOfStep(CborReader& reader, std::variant<Kinds...>& what)
{
    const std::uint64_t kind = reader.unsignedInteger();
    std::uint64_t at = 0;
    if (!((at++ == kind && (readStep(reader, what.template emplace<Kinds>()), true)) || ...))
        reader.fail();
}

std::uint64_t fieldCountOf(const SessionSteps& order)
{
    if (order.lacksRoom)
        return 8;
    if (order.follows)
        return 7;
    return order.doubt != Duration::zero() ? 6 : 5;
}

} // namespace

Result<TopicFilter> filterOfSubscription(std::string_view name)
{
    if (!name.starts_with(sharePrefix))
        return TopicFilter::parse(name, topicBytesMax);
    const std::string_view rest = name.substr(sharePrefix.size());
    const std::size_t groupEnd = rest.find_first_of("/+#");
    if (groupEnd == 0 || groupEnd == std::string_view::npos || rest[groupEnd] != '/' ||
        name.size() > filterBytesMax)
        return Error{Error::Kind::Invalid, "a shared subscription is $share/GROUP/FILTER, of at most " +
                                               std::to_string(filterBytesMax) + " bytes"};
    return TopicFilter::parse(rest.substr(groupEnd + 1));
}

void writeSubscription(CborWriter& writer, const Subscription& subscription)
{
    writer.array(7);
    writer.bytes(subscription.name);
    writer.unsignedInteger(subscription.qos);
    writer.boolean(subscription.noLocal);
    writer.boolean(subscription.keepsRetain);
    writer.unsignedInteger(subscription.id);
    writer.unsignedInteger(subscription.after.value);
    writer.boolean(subscription.owesRetained);
}

Subscription readSubscription(CborReader& reader)
{
    expectFields(reader, 7);
    Subscription subscription{
        std::string(reader.bytes()),      readSmall(reader, qosMax),     reader.boolean(), reader.boolean(),
        readSmall<std::uint32_t>(reader), Seq(reader.unsignedInteger()), reader.boolean()};
    if (!filterOfSubscription(subscription.name))
        reader.fail();
    return subscription;
}

void writeProgress(CborWriter& writer, const steps::Progress& progress)
{
    writer.array(2);
    writer.unsignedInteger(progress.cursor.value);
    writer.array(deliveryFields * progress.open.size());
    for (const OpenDelivery& open : progress.open) {
        writer.unsignedInteger(open.seq.value);
        writer.unsignedInteger(open.packetId);
        writer.unsignedInteger(open.qos);
        writer.boolean(open.retain);
        writer.boolean(open.released);
    }
}

steps::Progress readProgress(CborReader& reader)
{
    expectFields(reader, 2);
    steps::Progress progress{Seq(reader.unsignedInteger())};
    const std::uint64_t values = reader.array();
    if (values % deliveryFields != 0)
        reader.fail();
    for (std::uint64_t left = values / deliveryFields; left > 0 && reader.ok(); --left)
        progress.open.push_back({Seq(reader.unsignedInteger()), readSmall<std::uint16_t>(reader),
                                 readSmall(reader, qosMax), reader.boolean(), reader.boolean()});
    return progress;
}

void writeWill(CborWriter& writer, const Will& will)
{
    CborWriter message;
    encodeMessage(message, will.message);
    writer.array(3);
    writer.bytes(message.buffer());
    writer.boolean(will.retain);
    writer.integer(will.delay.count());
}

Will readWill(CborReader& reader)
{
    expectFields(reader, 3);
    const auto message = decodeMessage(reader.bytes());
    if (!message || message->remnantOf) {
        reader.fail();
        return {};
    }
    return {message->toMessage(), reader.boolean(), readDuration(reader, timeMax)};
}

void writeSessionSteps(CborWriter& writer, const SessionSteps& order)
{
    writer.array(fieldCountOf(order));
    writer.unsignedInteger(order.run);
    writer.unsignedInteger(order.number);
    writer.integer(order.at.time_since_epoch().count());
    writer.boolean(order.diskFull);
    writer.array(order.steps.size());
    for (const Step& step : order.steps) {
        writer.array(3);
        writer.unsignedInteger(step.connection);
        writer.unsignedInteger(step.what.index());
        std::visit([&](const auto& what) { writeStep(writer, what); }, step.what);
    }
    if (fieldCountOf(order) > 5)
        writer.integer(order.doubt.count());
    if (fieldCountOf(order) > 6)
        writer.boolean(order.follows);
    if (order.lacksRoom)
        writer.boolean(true);
}

SessionSteps readSessionSteps(CborReader& reader)
{
    const std::uint64_t fields = reader.array();
    SessionSteps order{reader.unsignedInteger(),
                       reader.unsignedInteger(),
                       {},
                       UnixTime(readDuration(reader, timeMax)),
                       reader.boolean()};
    constexpr std::uint64_t reservedMax = 1024; // the count is not trusted
    std::uint64_t left = reader.array();
    order.steps.reserve(std::min(left, reservedMax));
    for (; left > 0 && reader.ok(); --left) {
        expectFields(reader, 3);
        Step& step = order.steps.emplace_back();
        step.connection = reader.unsignedInteger();
        readKindOfStep(reader, step.what);
    }
    if (fields > 5)
        order.doubt = readDuration(reader, timeMax);
    order.follows = fields > 6 && reader.boolean();
    order.lacksRoom = fields > 7 && reader.boolean();
    if (fields != fieldCountOf(order) || order.doubt < Duration::zero())
        reader.fail();
    return order;
}

void writeSessionUpkeep(CborWriter& writer, const SessionUpkeep& order)
{
    writer.array(order.isAboutClocks() ? 4 : 2);
    writer.array(order.silentRuns.size());
    for (const std::uint64_t run : order.silentRuns)
        writer.unsignedInteger(run);
    writer.integer(order.at.time_since_epoch().count());
    if (order.isAboutClocks()) {
        writer.integer(order.doubt.count());
        writer.boolean(order.retimes);
    }
}

SessionUpkeep readSessionUpkeep(CborReader& reader)
{
    const std::uint64_t fields = reader.array();
    SessionUpkeep order;
    for (std::uint64_t left = reader.array(); left > 0 && reader.ok(); --left)
        order.silentRuns.push_back(reader.unsignedInteger());
    order.at = UnixTime(readDuration(reader, timeMax));
    if (fields == 4) {
        order.doubt = readDuration(reader, timeMax);
        order.retimes = reader.boolean();
    }
    if (fields != (order.isAboutClocks() ? 4 : 2) || order.doubt < Duration::zero())
        reader.fail();
    return order;
}

} // namespace dsmsg::messaging
