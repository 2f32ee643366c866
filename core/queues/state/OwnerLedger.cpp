// SPDX-License-Identifier: GPL-3.0-or-later
//
// An entry is the numbers of owner and deputy, and the count of parts. messaging/owners/Owner.cpp has the
// form of an owner.
#include "core/queues/state/OwnerLedger.h"

#include "core/messaging/KeyNumbers.h"
#include "core/messaging/owners/OwnerNames.h"

namespace dsmsg::queues {

namespace {

// The lists of rows, with their keys.
constexpr char ownersByToken = 'A';       // name
constexpr char ownerRecords = 'B';        // number
constexpr char ownedThings = 'C';         // kind, name
constexpr char thingsByOwner = 'D';       // number, kind, name
constexpr char allLeavers = 'E';          // number
constexpr char leaversWithThings = 'F';   // number, for Owner::Work::Things
constexpr char leaversWithMessages = 'G'; // number, for Owner::Work::Messages
constexpr char lastOwner = 'I';

std::string ownerNumberBytes(std::uint64_t number)
{
    std::string bytes;
    messaging::appendNumber(bytes, number);
    return bytes;
}

bool isPresent(const Owner& owner)
{
    return owner.number != 0 && !owner.left;
}

} // namespace

void OwnerLedger::load()
{
    wasUsed_ = rows_.find(rows_.key(0, lastOwner)).has_value();
    hasLeavers_ = rows_.first(rows_.key(0, allLeavers)).has_value();
}

std::string OwnerLedger::keyOf(const Thing& thing) const
{
    return rows_.key(0, ownedThings) + static_cast<char>(thing.kind) + thing.name;
}

std::string OwnerLedger::keyOf(std::uint64_t owner, const Thing& thing) const
{
    return rows_.key(0, thingsByOwner, owner) + static_cast<char>(thing.kind) + thing.name;
}

OwnerLedger::Entry OwnerLedger::entryOf(const Thing& thing) const
{
    const auto value = wasUsed_ ? rows_.find(keyOf(thing)) : std::nullopt;
    if (!value)
        return {};
    CborReader reader(*value);
    const Entry entry{reader.unsignedInteger(), reader.unsignedInteger(), reader.unsignedInteger()};
    if (!reader.finished())
        rows_.damaged();
    return entry;
}

void OwnerLedger::putEntry(const Thing& thing, const Entry& entry)
{
    CborWriter writer;
    for (const std::uint64_t number : {entry.owner, entry.deputy, entry.parts})
        writer.unsignedInteger(number);
    rows_.put(keyOf(thing), writer.buffer());
}

std::uint64_t OwnerLedger::numberOf(std::string_view token) const
{
    return messaging::numberIn(rows_.find(rows_.key(0, ownersByToken).append(token)).value_or(""));
}

Owner OwnerLedger::ownerNamed(std::string_view token) const
{
    return owner(numberOf(token));
}

Owner OwnerLedger::owner(std::uint64_t number) const
{
    const auto value = number != 0 ? rows_.find(rows_.key(0, ownerRecords, number)) : std::nullopt;
    if (!value)
        return {};
    CborReader reader(*value);
    Owner read = messaging::readOwner(reader);
    if (!reader.finished())
        rows_.damaged();
    return read;
}

Owner OwnerLedger::ownerOf(const Thing& thing) const
{
    return owner(entryOf(thing).owner);
}

Owner OwnerLedger::listedAfter(char list, std::uint64_t number) const
{
    const auto row =
        hasLeavers_ ? rows_.first(rows_.key(0, list, number) + '\0', QueueRows::listBytes) : std::nullopt;
    return owner(row ? messaging::lastNumberIn(row->key) : 0);
}

Owner OwnerLedger::leaverAfter(std::uint64_t number) const
{
    return listedAfter(allLeavers, number);
}

Owner OwnerLedger::leaverAfter(std::uint64_t number, Owner::Work work) const
{
    return listedAfter(work == Owner::Work::Things ? leaversWithThings : leaversWithMessages, number);
}

std::optional<Thing> OwnerLedger::thingAfter(std::uint64_t owner, const Thing& after) const
{
    constexpr std::size_t prefixBytes = QueueRows::listBytes + sizeof owner;
    const auto row = rows_.first(
        keyOf(owner, after) + (after.name.empty() ? std::string() : std::string(1, '\0')), prefixBytes);
    if (!row)
        return std::nullopt;
    return Thing{static_cast<Possession>(row->key.at(prefixBytes)),
                 std::string(row->key.substr(prefixBytes + 1))};
}

std::string OwnerLedger::keeperOf(const Thing& thing) const
{
    const Entry entry = entryOf(thing);
    const Owner first = owner(entry.owner);
    if (!first.left || !first.heir.empty())
        return first.left ? first.heir : first.name;
    const Owner deputy = owner(entry.deputy);
    return isPresent(deputy) ? deputy.name : std::string();
}

bool OwnerLedger::isOrphan(const Thing& thing) const
{
    return hasLeavers_ && ownerOf(thing).left && keeperOf(thing).empty();
}

std::optional<Error> OwnerLedger::refusal(const messaging::Access& access, std::string_view token,
                                          Possession kind, std::size_t used, std::size_t arriving) const
{
    const messaging::Stock stock{used, limitOf(kind)};
    const messaging::TokenPtr known = hasTokenLimit(kind) || stock.isScarce() ? access.named(token) : nullptr;
    if (!known)
        return std::nullopt;
    return messaging::beyondAllowance(*known, kind, stock, ownerNamed(token).charged(kind) + arriving);
}

bool OwnerLedger::lacksUse(const Thing& thing, std::string_view token) const
{
    const Entry entry = entryOf(thing);
    if (entry.owner == 0)
        return true;
    const std::uint64_t number = numberOf(token);
    if (number != 0 && (number == entry.owner || number == entry.deputy))
        return false;
    return !isPresent(owner(entry.deputy));
}

std::uint64_t OwnerLedger::newNumber()
{
    const std::uint64_t number = messaging::numberIn(rows_.find(rows_.key(0, lastOwner)).value_or("")) + 1;
    rows_.put(rows_.key(0, lastOwner), ownerNumberBytes(number));
    wasUsed_ = true;
    return number;
}

/// A request can be decided before its token is revoked, and applied after that. What it makes then joins the
/// other things of that leaver.
std::uint64_t OwnerLedger::enrol(std::string_view token, const messaging::Access& access, UnixTime now)
{
    if (const std::uint64_t number = numberOf(token); number != 0)
        return number;
    Owner made{.name = std::string(token)};
    if (token != messaging::nodeAdministrator && !access.named(token)) {
        for (Owner leaver; (leaver = leaverAfter(leaver.number, Owner::Work::Things)).number != 0;) {
            if (leaver.name == token && leaver.heir != token)
                return leaver.number;
        }
        made.left = now;
        made.work = Owner::Work::Things;
    }
    made.number = newNumber();
    write(made);
    return made.number;
}

void OwnerLedger::write(const Owner& owner)
{
    CborWriter writer;
    messaging::writeOwner(writer, owner);
    rows_.put(rows_.key(0, ownerRecords, owner.number), writer.buffer());
    if (!owner.left)
        return rows_.put(rows_.key(0, ownersByToken) + owner.name, ownerNumberBytes(owner.number));
    const auto list = [&](char letter, bool isListed) {
        isListed ? rows_.put(rows_.key(0, letter, owner.number), {})
                 : rows_.erase(rows_.key(0, letter, owner.number));
    };
    list(allLeavers, true);
    list(leaversWithThings, owner.work == Owner::Work::Things);
    list(leaversWithMessages, owner.work == Owner::Work::Messages);
    hasLeavers_ = true;
}

void OwnerLedger::put(const Owner& owner)
{
    if (!owner.ownsNothing() || (owner.left ? owner.work != Owner::Work::None : owner.uses > 0))
        return write(owner);
    rows_.erase(rows_.key(0, ownerRecords, owner.number));
    if (!owner.left)
        return rows_.erase(rows_.key(0, ownersByToken) + owner.name);
    for (const char list : {allLeavers, leaversWithThings, leaversWithMessages})
        rows_.erase(rows_.key(0, list, owner.number));
    load();
}

void OwnerLedger::count(const Thing& thing, const Entry& entry, int sign)
{
    const auto add = [sign](std::uint64_t& count, std::uint64_t more) {
        count = sign > 0 ? count + more : count - more;
    };
    if (Owner first = owner(entry.owner); first.number != 0) {
        const Possession part =
            thing.kind == Possession::Session ? Possession::Subscription : Possession::InboxFilter;
        add(first.owns[static_cast<std::size_t>(thing.kind)], 1);
        add(first.owns[static_cast<std::size_t>(part)], entry.parts);
        put(first);
    }
    if (Owner deputy = owner(entry.deputy); deputy.number != 0) {
        add(deputy.uses, 1);
        put(deputy);
    }
}

void OwnerLedger::give(const Thing& thing, std::string_view token, const messaging::Access& access,
                       UnixTime now)
{
    if (token.empty())
        return release(thing);
    const Entry before = entryOf(thing);
    const std::uint64_t number = enrol(token, access, now);
    if (number == before.owner)
        return;
    const Entry after{number, before.deputy != number ? before.deputy : 0, before.parts};
    count(thing, after, 1); // first, so that an owner that stays is not erased in between
    count(thing, before, -1);
    if (before.owner != 0)
        rows_.erase(keyOf(before.owner, thing));
    rows_.put(keyOf(number, thing), {});
    putEntry(thing, after);
}

void OwnerLedger::noteUse(const Thing& thing, std::string_view token, const messaging::Access& access,
                          UnixTime now)
{
    if (token.empty() || !lacksUse(thing, token))
        return;
    Entry entry = entryOf(thing);
    const bool hasToken = token == messaging::nodeAdministrator || access.named(token);
    if (entry.owner == 0 || (hasToken && isOrphan(thing)))
        return give(thing, token, access, now);
    if (!hasToken)
        return;
    entry.deputy = enrol(token, access, now);
    count(thing, {.deputy = entry.deputy}, 1);
    putEntry(thing, entry);
}

void OwnerLedger::setParts(const Thing& thing, std::uint64_t parts)
{
    const Entry before = entryOf(thing);
    if (before.owner == 0 || before.parts == parts)
        return;
    count(thing, {before.owner, 0, parts}, 1);
    count(thing, {before.owner, 0, before.parts}, -1);
    putEntry(thing, {before.owner, before.deputy, parts});
}

void OwnerLedger::release(const Thing& thing)
{
    const Entry entry = entryOf(thing);
    if (entry.owner == 0)
        return;
    count(thing, entry, -1);
    rows_.erase(keyOf(entry.owner, thing));
    rows_.erase(keyOf(thing));
}

Owner OwnerLedger::leave(const messaging::Token& token, UnixTime now, Seq through, bool always)
{
    Owner leaver = ownerNamed(token.name);
    if (leaver.number == 0 && !always)
        return {};
    rows_.erase(rows_.key(0, ownersByToken) + token.name);
    leaver.number = leaver.number != 0 ? leaver.number : newNumber();
    leaver.name = token.name;
    leaver.left = now;
    leaver.through = through;
    leaver.work = leaver.ownsNothing() && !always ? Owner::Work::None : Owner::Work::Things;
    leaver.rate = token.limits.rate;
    leaver.names = messaging::namesOf(token);
    put(leaver);
    return leaver;
}

std::vector<std::string> OwnerLedger::tokensWith(std::string_view prefix) const
{
    std::vector<std::string> tokens;
    const std::string first = rows_.key(0, ownersByToken).append(prefix);
    for (auto row = rows_.first(first); row;
         row = rows_.first(rows_.key(0, ownersByToken) + tokens.back() + '\0', first.size()))
        tokens.emplace_back(row->key.substr(QueueRows::listBytes));
    return tokens;
}

} // namespace dsmsg::queues
