// SPDX-License-Identifier: GPL-3.0-or-later
//
// A key is the hash of the queue's name, and the name of the jobs. A value is the numbers of numbersOf(), the
// time of the last use, and the inspected name.
#include "core/queues/state/JobTallies.h"

#include <numeric>

#include "core/messaging/MessageCodec.h"

namespace dsmsg::queues {

namespace {

constexpr char tallyList = 'Y'; ///< its bare prefix is the row with the number of all names
constexpr std::size_t tallyPrefixBytes = QueueRows::listBytes + sizeof(std::uint64_t);

std::vector<std::uint64_t*> numbersOf(Tally& tally)
{
    JobTotals& totals = tally.totals;
    std::vector numbers{&totals.done,    &totals.failed, &totals.retried, &totals.dead,
                        &totals.dropped, &tally.streak,  &tally.names};
    for (TimeSpread* spread : {&tally.waiting, &tally.running}) {
        numbers.push_back(&spread->microseconds);
        for (std::uint64_t& count : spread->counts)
            numbers.push_back(&count);
    }
    return numbers;
}

} // namespace

void TimeSpread::add(Duration time)
{
    time = std::max(time, Duration::zero());
    std::size_t bucket = 0;
    while (bucket < millisecondLimits.size() && time > Milliseconds(millisecondLimits[bucket]))
        ++bucket;
    ++counts[bucket];
    microseconds += static_cast<std::uint64_t>(time.count());
}

std::uint64_t TimeSpread::count() const
{
    return std::accumulate(counts.begin(), counts.end(), std::uint64_t{0});
}

std::optional<Duration> TimeSpread::limitOf(std::uint64_t percent) const
{
    const std::uint64_t all = count();
    std::uint64_t within = 0;
    for (std::size_t bucket = 0; bucket < millisecondLimits.size() && all > 0; ++bucket) {
        within += counts[bucket];
        if (within * 100 >= all * percent)
            return Milliseconds(millisecondLimits[bucket]);
    }
    return std::nullopt;
}

std::string JobTallies::keyOf(std::string_view queue, std::string_view name) const
{
    return rows_.key(0, tallyList, messaging::hashOf(queue)).append(name);
}

std::optional<Tally> JobTallies::find(std::string_view queue, std::string_view name) const
{
    if (const auto ofQueue = changed_.find(queue); ofQueue != changed_.end()) {
        if (const auto found = ofQueue->second.find(name); found != ofQueue->second.end())
            return found->second;
    }
    const auto value = rows_.find(keyOf(queue, name));
    if (!value)
        return std::nullopt;
    Tally tally;
    CborReader reader(*value);
    for (std::uint64_t* number : numbersOf(tally))
        *number = reader.unsignedInteger();
    tally.used = UnixTime(messaging::readDuration(reader, messaging::timeMax));
    tally.inspected = reader.text();
    if (!reader.finished())
        rows_.damaged();
    return tally;
}

void JobTallies::put(std::string_view queue, std::string_view name, const Tally& tally)
{
    CborWriter writer;
    Tally copy = tally;
    for (const std::uint64_t* number : numbersOf(copy))
        writer.unsignedInteger(*number);
    writer.integer(tally.used.time_since_epoch().count());
    writer.text(tally.inspected);
    rows_.put(keyOf(queue, name), writer.buffer());
}

std::string JobTallies::nameAfter(std::string_view queue, std::string_view after) const
{
    const auto row = rows_.first(keyOf(queue, after) + '\0', tallyPrefixBytes);
    return std::string(row ? row->key.substr(tallyPrefixBytes) : "");
}

Tally& JobTallies::change(const std::string& queue, const std::string& name)
{
    auto& ofQueue = changed_[queue];
    const auto found = ofQueue.find(name);
    return found != ofQueue.end() ? found->second
                                  : ofQueue.emplace(name, find(queue, name).value_or(Tally())).first->second;
}

Tally* JobTallies::change(const std::string& queue, const std::string& name, UnixTime now)
{
    if (!changed_[queue].contains(name) && !rows_.find(keyOf(queue, name))) {
        Tally& whole = change(queue);
        const bool hasPlace =
            whole.names < namesGranted || (whole.names < namesMax && allNames() < allNamesMax);
        if (!hasPlace && !eraseUnused(queue, now))
            return nullptr;
        ++whole.names;
        setAllNames(allNames() + 1);
        put(queue, name, {});
    }
    Tally& tally = change(queue, name);
    tally.used = now;
    return &tally;
}

bool JobTallies::eraseUnused(const std::string& queue, UnixTime now)
{
    std::string& name = change(queue).inspected;
    name = nameAfter(queue, name);
    const auto tally = name.empty() ? std::nullopt : find(queue, name);
    if (!tally || std::chrono::abs(now - tally->used) < unusedTime)
        return false;
    erase(queue, name);
    return true;
}

void JobTallies::erase(const std::string& queue, const std::string& name)
{
    changed_[queue].erase(name);
    rows_.erase(keyOf(queue, name));
    --change(queue).names;
    setAllNames(allNames() - 1);
}

void JobTallies::forget(const std::string& queue)
{
    for (std::string name = nameAfter(queue, {}); !name.empty(); name = nameAfter(queue, name))
        erase(queue, name);
    changed_.erase(queue);
    rows_.erase(keyOf(queue, {}));
}

std::uint64_t JobTallies::allNames() const
{
    return messaging::numberIn(rows_.find(rows_.key(0, tallyList)).value_or(""));
}

void JobTallies::setAllNames(std::uint64_t count)
{
    const std::string key = rows_.key(0, tallyList);
    count > 0 ? rows_.put(key, withSeq({}, Seq(count))) : rows_.erase(key);
}

void JobTallies::write()
{
    for (const auto& [queue, tallies] : std::exchange(changed_, {})) {
        for (const auto& [name, tally] : tallies)
            put(queue, name, tally);
    }
}

} // namespace dsmsg::queues
