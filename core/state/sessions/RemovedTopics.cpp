// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/sessions/RemovedTopics.h"

#include <algorithm>
#include <map>

#include "core/state/sessions/Retained.h"

namespace dsmsg::messaging {

namespace {

constexpr char removedTopicList = 'T';
constexpr char removedTopicCount = 'U';
constexpr char highestRemovedSeq = 'V';

void raiseRow(queues::QueueRows& rows, const std::string& key, std::uint64_t number)
{
    if (number <= numberIn(rows.find(key).value_or("")))
        return;
    std::string value;
    appendNumber(value, number);
    rows.put(key, value);
}

/// Prefers a long common prefix, so that names that are used only once replace each other.
void eraseSimilarTopic(queues::QueueRows& rows, std::string_view topic)
{
    while (!topic.empty()) {
        topic = topic.substr(0, topic.size() / 2);
        if (const auto row = rows.first(rows.key(0, removedTopicList).append(topic)))
            return rows.erase(std::string(row->key));
    }
}

} // namespace

void noteRemovedTopics(queues::QueueRows& rows, std::span<const RemovedMessage> removed)
{
    std::map<std::string_view, Seq> last;
    Seq highest;
    for (const RemovedMessage& message : removed) {
        if (message.isOwed)
            highest = last[message.recipient] = message.seq; // they ascend
    }
    std::uint64_t count = numberIn(rows.find(rows.key(0, removedTopicCount)).value_or(""));
    for (const auto& [topic, seq] : last) {
        const std::string key = rows.key(0, removedTopicList).append(topic);
        if (!rows.find(key) && ++count > removedTopicsMax)
            eraseSimilarTopic(rows, topic);
        raiseRow(rows, key, seq.value);
    }
    raiseRow(rows, rows.key(0, removedTopicCount), std::min(count, removedTopicsMax));
    raiseRow(rows, rows.key(0, highestRemovedSeq), highest.value);
}

std::vector<std::string> findRemovedTopics(const queues::QueueRows& rows,
                                           std::span<const UnreadTopics> unread,
                                           std::span<const RetentionRule> rules)
{
    constexpr std::size_t listBytes = queues::QueueRows::listBytes;
    std::size_t rowsLeft = 5000;
    std::vector<const RetentionRule*> lastValues;
    for (const RetentionRule& rule : rules) {
        if (rule.limits.lastValue)
            lastValues.push_back(&rule);
    }
    const Seq highest(numberIn(rows.find(rows.key(0, highestRemovedSeq)).value_or("")));
    std::vector<std::string> found;
    for (const auto& [filter, after] : unread) {
        std::string from(filter.parent().empty() ? filter.stem() : filter.parent());
        for (; after < highest && rowsLeft > 0; --rowsLeft) {
            const auto row = rows.first(rows.key(0, removedTopicList) + from, listBytes);
            if (!row)
                break;
            const std::string topic(row->key.substr(listBytes));
            const auto coversIt = [&topic](const RetentionRule* rule) { return rule->covers(topic); };
            if (numberIn(row->value) > after.value && filter.matches(topic) &&
                std::ranges::none_of(lastValues, coversIt))
                found.push_back(topic);
            from = nextToTry(filter, topic);
        }
    }
    return found;
}

} // namespace dsmsg::messaging
