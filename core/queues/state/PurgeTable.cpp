// SPDX-License-Identifier: GPL-3.0-or-later
//
// A key is the hash of the queue's name, `through` and `serial`. A value is the name, these two numbers, the
// former head's number, through, histories after and began after, and whether it is of the own name. The
// former rows have null as their head.
#include "core/queues/state/PurgeTable.h"

#include <utility>
#include <vector>

namespace dsmsg::queues {

namespace {

constexpr char purgesByName = 'W'; ///< its bare prefix is the row of `wasUsed_`
constexpr std::size_t purgesOfNameBytes = QueueRows::listBytes + sizeof(std::uint64_t);

} // namespace

void PurgeTable::load()
{
    wasUsed_ = rows_.find(rows_.key(0, purgesByName)).has_value();
}

void PurgeTable::noteUse()
{
    if (!std::exchange(wasUsed_, true))
        rows_.put(rows_.key(0, purgesByName), {});
}

std::string PurgeTable::listOf(std::string_view queue) const
{
    return rows_.key(0, purgesByName, messaging::hashOf(queue));
}

std::string PurgeTable::keyOf(const Purge& purge) const
{
    return withSeq(withSeq(listOf(purge.former.name), purge.through), Seq(purge.serial));
}

std::optional<Purge> PurgeTable::first(const std::string& from, std::size_t prefixBytes) const
{
    const auto row = rows_.first(from, prefixBytes);
    if (!row)
        return std::nullopt;
    CborReader reader(row->value);
    Purge purge{.through = {}, .former = {std::string(reader.bytes())}};
    QueueHead& former = purge.former;
    for (std::uint64_t* number : {&purge.through.value, &purge.serial, &former.number, &former.through.value,
                                  &former.historiesAfter.emplace().value, &former.beganAfter.value})
        *number = reader.unsignedInteger();
    former.reach = Seq(UINT64_MAX);
    purge.isOfOwnName = reader.boolean();
    if (reader.finished())
        return purge;
    rows_.damaged();
    return std::nullopt;
}

void PurgeTable::put(const Purge& purge)
{
    const QueueHead& former = purge.former;
    CborWriter writer;
    writer.bytes(former.name);
    for (const std::uint64_t number :
         {purge.through.value, purge.serial, former.number, former.through.value,
          former.historiesAfter.value_or(former.reach).value, former.beganAfter.value})
        writer.unsignedInteger(number);
    writer.boolean(purge.isOfOwnName);
    rows_.put(keyOf(purge), writer.buffer());
}

std::optional<Purge> PurgeTable::covering(std::string_view queue, Seq seq) const
{
    return wasUsed_ ? first(withSeq(listOf(queue), seq), purgesOfNameBytes) : std::nullopt;
}

std::optional<Purge> PurgeTable::next(const Purge& purge) const
{
    return first(keyOf(purge) + '\0', purgesOfNameBytes);
}

Seq PurgeTable::position(std::string_view queue) const
{
    Seq through;
    for (auto purge = covering(queue, {}); purge; purge = next(*purge))
        through = purge->through;
    return through;
}

std::optional<std::string> PurgeTable::nameAfter(std::string_view queue) const
{
    auto purge = first(withSeq(listOf(queue), Seq(UINT64_MAX)), QueueRows::listBytes);
    if (!purge)
        purge = first(rows_.key(0, purgesByName, 0), QueueRows::listBytes);
    return purge ? std::optional(purge->former.name) : std::nullopt;
}

void PurgeTable::add(Purge purge)
{
    noteUse();
    std::vector<Purge> earlier;
    for (auto one = covering(purge.former.name, {}); one; one = next(*one))
        earlier.push_back(*one);
    purge.serial = earlier.empty() ? 0 : earlier.back().serial + 1;
    put(purge);
    CborWriter head;
    head.null();
    rows_.putHead(purge.former.number, head.buffer());
    if (earlier.size() < keptMax)
        return;

    // The purge that loses its rows stands for all before it, but it must not hide the own name's position.
    const std::size_t place = earlier.size() - keptMax;
    Purge& oldest = earlier[place];
    for (std::size_t older = 0; older < place; ++older) {
        if (oldest.isOfOwnName || !earlier[older].isOfOwnName)
            erase(earlier[older]);
    }
    if (oldest.former.number != 0)
        rows_.drop(std::exchange(oldest.former.number, 0));
    put(oldest);
}

void PurgeTable::erase(const Purge& purge)
{
    if (purge.former.number != 0)
        rows_.drop(purge.former.number);
    rows_.erase(keyOf(purge));
}

void PurgeTable::keepOnlyOwn(std::string_view queue)
{
    for (auto purge = covering(queue, {}); purge; purge = next(*purge)) {
        if (!purge->isOfOwnName)
            erase(*purge);
    }
}

void PurgeTable::erase(std::string_view queue)
{
    while (const auto purge = covering(queue, {}))
        erase(*purge);
}

} // namespace dsmsg::queues
