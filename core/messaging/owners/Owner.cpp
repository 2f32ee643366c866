// SPDX-License-Identifier: GPL-3.0-or-later
//
// A thing is [kind, name], and an upkeep [number, work, [thing ...], is last]. An owner is an array of its
// members in the order of their declaration, which ends before `left` while it has a token.
#include "core/messaging/owners/Owner.h"

#include "core/messaging/Message.h"
#include "core/messaging/MessageCodec.h"
#include "core/messaging/jobs/Endpoint.h"

namespace dsmsg::messaging {

namespace {

constexpr char beforeScheduleName = '\xff'; // no UTF-8 text has it
constexpr std::uint64_t fieldsOfPresentOwner = 4;
constexpr std::uint64_t fieldsOfLeaver = 11;

template <class Enumeration>
Enumeration readUpTo(CborReader& reader, Enumeration last)
{
    const std::uint64_t value = reader.unsignedInteger();
    if (value > static_cast<std::uint64_t>(last))
        reader.fail();
    return reader.ok() ? static_cast<Enumeration>(value) : last;
}

} // namespace

Thing Thing::queue(std::string_view name)
{
    return {name.starts_with(endpointPrefix) ? Possession::Endpoint : Possession::Queue, std::string(name)};
}

Thing Thing::schedule(std::string_view queue, std::string_view name)
{
    return {Possession::Schedule, (std::string(queue) + beforeScheduleName).append(name)};
}

std::pair<std::string, std::string> Thing::scheduleNames() const
{
    const std::size_t end = name.find(beforeScheduleName);
    return {name.substr(0, end), name.substr(end + 1)};
}

void writeThing(CborWriter& writer, const Thing& thing)
{
    writer.array(2);
    writer.unsignedInteger(static_cast<std::uint64_t>(thing.kind));
    writer.bytes(thing.name);
}

Thing readThing(CborReader& reader)
{
    if (reader.array() != 2)
        reader.fail();
    return {readUpTo(reader, Possession::Retained), std::string(reader.bytes())};
}

void writeOwner(CborWriter& writer, const Owner& owner)
{
    writer.array(owner.left ? fieldsOfLeaver : fieldsOfPresentOwner);
    writer.unsignedInteger(owner.number);
    writer.bytes(owner.name);
    writer.array(owner.owns.size());
    for (const std::uint64_t count : owner.owns)
        writer.unsignedInteger(count);
    writer.unsignedInteger(owner.uses);
    if (!owner.left)
        return;
    writer.integer(owner.left->time_since_epoch().count());
    writer.unsignedInteger(static_cast<std::uint64_t>(owner.work));
    writer.bytes(owner.heir);
    writer.boolean(owner.isPurged);
    writer.unsignedInteger(owner.rate);
    writer.array(2 * owner.names.size());
    for (const Grant& grant : owner.names) {
        writer.unsignedInteger(static_cast<std::uint64_t>(grant.act));
        writer.bytes(grant.names);
    }
    writer.unsignedInteger(owner.through.value);
}

Owner readOwner(CborReader& reader)
{
    const std::uint64_t fields = reader.array();
    Owner owner{reader.unsignedInteger(), std::string(reader.bytes())};
    if (reader.array() != owner.owns.size() || (fields != fieldsOfPresentOwner && fields != fieldsOfLeaver))
        reader.fail();
    for (std::uint64_t& count : owner.owns)
        count = reader.unsignedInteger();
    owner.uses = reader.unsignedInteger();
    if (fields != fieldsOfLeaver)
        return owner;
    owner.left = UnixTime(readDuration(reader, timeMax));
    owner.work = readUpTo(reader, Owner::Work::Messages);
    owner.heir = reader.bytes();
    owner.isPurged = reader.boolean();
    owner.rate = readUpTo(reader, std::uint32_t{UINT32_MAX});
    for (std::uint64_t left = reader.array(); left > 1 && reader.ok(); left -= 2)
        owner.names.push_back({readUpTo(reader, Act::Subscribe), std::string(reader.bytes())});
    owner.through = Seq(reader.unsignedInteger());
    return owner;
}

void writeOwnerUpkeep(CborWriter& writer, const OwnerUpkeep& order)
{
    writer.array(4);
    writer.unsignedInteger(order.number);
    writer.unsignedInteger(static_cast<std::uint64_t>(order.work));
    writer.array(order.things.size());
    for (const Thing& thing : order.things)
        writeThing(writer, thing);
    writer.boolean(order.isLast);
}

OwnerUpkeep readOwnerUpkeep(CborReader& reader)
{
    if (reader.array() != 4)
        reader.fail();
    OwnerUpkeep order{reader.unsignedInteger(), readUpTo(reader, Owner::Work::Messages)};
    for (std::uint64_t left = reader.array(); left > 0 && reader.ok(); --left)
        order.things.push_back(readThing(reader));
    order.isLast = reader.boolean();
    return order;
}

} // namespace dsmsg::messaging
