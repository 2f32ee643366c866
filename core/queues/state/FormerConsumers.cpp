// SPDX-License-Identifier: GPL-3.0-or-later
//
// A key is `through`, a letter for the kind of selection, the selection, and `after`.
#include "core/queues/state/FormerConsumers.h"

namespace dsmsg::queues {

namespace {

constexpr char formerList = 'k'; ///< its bare prefix is the row with the length of the list
constexpr char formerFilter = 'f';
constexpr char formerName = 'n';

Seq throughIn(std::string_view key)
{
    return Seq(messaging::numberIn(key.substr(QueueRows::listBytes, sizeof(std::uint64_t))));
}

} // namespace

void FormerConsumers::add(const FormerConsumer& consumer)
{
    const Seq through = std::min(consumer.through, last_);
    if (through <= consumer.after || through < firstKept_)
        return;
    const std::string list = rows_.key(0, formerList);
    const std::string key =
        withSeq(withSeq(list, through) + (consumer.isFilter ? formerFilter : formerName) + consumer.selection,
                consumer.after);
    if (rows_.find(key))
        return;
    rows_.put(key, {});
    std::uint64_t length = messaging::numberIn(rows_.find(list).value_or("")) + 1;
    for (int left = 2; left > 0 && length > 1; --left, --length) {
        const std::string oldest(
            rows_.first(list + '\0', list.size()).value_or(QueueRows::Item{key, {}}).key);
        if (length <= listedMax && throughIn(oldest) >= firstKept_)
            break;
        rows_.erase(oldest);
    }
    rows_.put(list, withSeq({}, Seq(length)));
}

void FormerConsumers::addFiltersOf(const QueueHead& queue, Seq through)
{
    for (const messaging::TopicFilter& filter : queue.rule.allFilters()) {
        add({filter.text(), !standsForName(queue.rule, filter), queue.beganAfter, through});
        if (filter.matches(queue.name))
            add({queue.name, false, queue.beganAfter, through});
    }
}

std::vector<FormerConsumer> FormerConsumers::from(Seq first) const
{
    constexpr std::size_t kindAt = QueueRows::listBytes + sizeof(std::uint64_t);
    std::vector<FormerConsumer> found;
    for (std::string next = rows_.key(0, formerList, first.value);
         const auto row = rows_.first(next, QueueRows::listBytes);) {
        const std::string_view key = row->key;
        found.push_back({std::string(key.substr(kindAt + 1, key.size() - kindAt - 1 - sizeof(std::uint64_t))),
                         key[kindAt] == formerFilter, Seq(messaging::lastNumberIn(key)), throughIn(key)});
        next = std::string(key) + '\0';
    }
    return found;
}

} // namespace dsmsg::queues
