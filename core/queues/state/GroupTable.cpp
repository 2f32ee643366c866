// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/state/GroupTable.h"

namespace dsmsg::queues {

namespace {

constexpr char groupList = 'Z';
// Its parts, with their keys and values. A queue is named by its hash.
constexpr char exceptionCounts = 'c'; // queue: the count
constexpr char exceptionRows = 'e';   // queue, Group::key: Group
constexpr char usesByEnd = 't';       // Group::usedUntil, the key in `useRows`
constexpr char useRows = 'u';         // queue, Group::key: a Group without an exception

std::uint64_t orderOf(UnixTime time)
{
    return static_cast<std::uint64_t>(std::max<std::int64_t>(time.time_since_epoch().count(), 0));
}

} // namespace

void GroupTable::load()
{
    wasUsed_ = rows_.first(rows_.key(0, groupList)).has_value();
}

std::string GroupTable::listOf(char part, std::uint64_t number) const
{
    return withSeq(rows_.key(0, groupList) + part, Seq(number));
}

Group GroupTable::decode(std::string_view value) const
{
    CborReader reader(value);
    auto group = messaging::readRecord<Group>(reader);
    if (!reader.finished())
        rows_.damaged();
    return group;
}

bool GroupTable::hasAny(std::string_view queue) const
{
    return wasUsed_ && (exceptionCount(queue) > 0 || rows_.first(listOf(useRows, messaging::hashOf(queue))));
}

Group GroupTable::find(std::string_view queue, const std::string& key) const
{
    const std::uint64_t number = wasUsed_ ? messaging::hashOf(queue) : 0;
    for (const char part : {useRows, exceptionRows}) {
        if (const auto value = wasUsed_ ? rows_.find(listOf(part, number) + key) : std::nullopt)
            return decode(*value);
    }
    return {key};
}

std::uint64_t GroupTable::exceptionCount(std::string_view queue) const
{
    return messaging::numberIn(rows_.find(listOf(exceptionCounts, messaging::hashOf(queue))).value_or(""));
}

std::optional<Group> GroupTable::exceptionAfter(std::string_view queue, const std::string& key) const
{
    const std::string list = listOf(exceptionRows, messaging::hashOf(queue));
    const auto row = rows_.first(list + key + '\0', list.size());
    return row ? std::optional(decode(row->value)) : std::nullopt;
}

void GroupTable::set(std::string_view queue, const Group& group)
{
    const Group before = find(queue, group.key);
    wasUsed_ = true;
    const std::uint64_t number = messaging::hashOf(queue);
    const std::string exceptionKey = listOf(exceptionRows, number) + group.key;
    const std::string useKey = listOf(useRows, number) + group.key;
    rows_.erase(listOf(usesByEnd, orderOf(before.usedUntil)) + useKey);
    if (before.isException() != group.isException()) {
        rows_.erase(before.isException() ? exceptionKey : useKey);
        const Seq count(group.isException() ? exceptionCount(queue) + 1 : exceptionCount(queue) - 1);
        const std::string counter = listOf(exceptionCounts, number);
        count ? rows_.put(counter, withSeq({}, count)) : rows_.erase(counter);
    }
    CborWriter writer;
    writeRecord(writer, group);
    rows_.put(group.isException() ? exceptionKey : useKey, writer.buffer());
    if (!group.isException())
        rows_.put(listOf(usesByEnd, orderOf(group.usedUntil)) + useKey, {});
}

void GroupTable::forget(std::string_view queue)
{
    while (const auto group = wasUsed_ ? exceptionAfter(queue, {}) : std::nullopt)
        set(queue, {group->key});
}

void GroupTable::expire(UnixTime now)
{
    const std::string first = listOf(usesByEnd, 0);
    const std::string end = listOf(usesByEnd, orderOf(now));
    for (std::size_t left = 2 * messaging::changesMax; left > 0; --left) {
        const auto row = rows_.first(first, QueueRows::listBytes + 1);
        if (!row || row->key >= end)
            return;
        const std::string key(row->key);
        rows_.erase(key);
        rows_.erase(key.substr(first.size()));
    }
}

} // namespace dsmsg::queues
