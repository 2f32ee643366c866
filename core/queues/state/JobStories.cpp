// SPDX-License-Identifier: GPL-3.0-or-later
//
// A key is the seq, the hash of the queue's name, and a letter for the part of the story. So one search finds
// the rows of a removed message in all queues, and a report of progress rewrites no history.
#include "core/queues/state/JobStories.h"

#include "core/messaging/jobs/Jobs.h"

namespace dsmsg::queues {

namespace {

constexpr char storyList = 'H';
constexpr char reopenedPart = 'a';
constexpr char historyPart = 'h';
constexpr char progressPart = 'p';
constexpr char resultPart = 'r';

} // namespace

void JobStories::load()
{
    wasUsed_ = rows_.first(rows_.key(0, storyList)).has_value();
}

std::string JobStories::keyOf(std::string_view queue, Seq seq) const
{
    std::string key = rows_.key(0, storyList, seq.value);
    messaging::appendNumber(key, messaging::hashOf(queue));
    return key;
}

bool JobStories::has(std::string_view queue, Seq seq) const
{
    return wasUsed_ && rows_.first(rows_.key(0, storyList, seq.value)) && rows_.first(keyOf(queue, seq));
}

std::vector<Attempt> JobStories::historyAt(const std::string& key) const
{
    std::vector<Attempt> history;
    CborReader reader(rows_.find(key + historyPart).value_or(""));
    while (reader.ok() && !reader.finished())
        history.push_back(messaging::readRecord<Attempt>(reader));
    if (!reader.ok())
        rows_.damaged();
    return history;
}

messaging::JobStory JobStories::find(std::string_view queue, Seq seq) const
{
    if (!has(queue, seq))
        return {};
    const std::string key = keyOf(queue, seq);
    return {historyAt(key), std::string(rows_.find(key + progressPart).value_or("")),
            std::string(rows_.find(key + resultPart).value_or(""))};
}

void JobStories::add(std::string_view queue, const JobNote& note)
{
    wasUsed_ = true;
    const std::string key = keyOf(queue, note.seq);
    if (!note.progress.empty())
        rows_.put(key + progressPart, note.progress);
    if (!note.attempt)
        return;
    std::vector<Attempt> history = historyAt(key);
    if (history.size() >= messaging::historyMax)
        history.erase(history.begin() + 1);
    history.push_back(*note.attempt);
    CborWriter writer;
    for (const Attempt& attempt : history)
        writeRecord(writer, attempt);
    rows_.put(key + historyPart, writer.buffer());
    note.result.empty() ? rows_.erase(key + resultPart) : rows_.put(key + resultPart, note.result);
}

void JobStories::reopened(std::string_view queue, Seq seq)
{
    wasUsed_ = true;
    rows_.erase(keyOf(queue, seq) + progressPart);
    rows_.put(keyOf(queue, seq) + reopenedPart, "1");
}

bool JobStories::wasReopened(std::string_view queue, Seq seq) const
{
    return has(queue, seq) && rows_.find(keyOf(queue, seq) + reopenedPart);
}

void JobStories::removed(Seq seq)
{
    while (const auto row = wasUsed_ ? rows_.first(rows_.key(0, storyList, seq.value)) : std::nullopt)
        rows_.erase(std::string(row->key));
}

} // namespace dsmsg::queues
