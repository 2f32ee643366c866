// SPDX-License-Identifier: GPL-3.0-or-later
//
// A key is the seq, the hash of the queue's name, and a letter for the part of the history. So one search
// finds the rows of a removed message in all queues, and a report of progress rewrites no attempt.
#include "core/queues/state/JobHistories.h"

#include "core/queues/state/QueueHead.h"

namespace dsmsg::queues {

namespace {

constexpr char historyList = 'H';
constexpr char reopenedPart = 'a';
constexpr char attemptsPart = 'h';
constexpr char progressPart = 'p';
constexpr char resultPart = 'r';

/// What a row takes in the store, whose leaves and pages are not full.
std::uint64_t historyRowBytes(std::string_view key, std::string_view value)
{
    return value.empty() ? 0 : key.size() + value.size() + std::min<std::size_t>(16 + value.size() / 3, 1024);
}

} // namespace

void JobHistories::load()
{
    wasUsed_ = rows_.first(rows_.key(0, historyList)).has_value();
    growth_.clear();
}

std::string JobHistories::keyOf(std::string_view queue, Seq seq) const
{
    std::string key = rows_.key(0, historyList, seq.value);
    messaging::appendNumber(key, messaging::hashOf(queue));
    return key;
}

bool JobHistories::has(std::string_view queue, Seq seq) const
{
    return wasUsed_ && rows_.first(rows_.key(0, historyList, seq.value)) && rows_.first(keyOf(queue, seq));
}

std::vector<Attempt> JobHistories::attemptsAt(const std::string& key) const
{
    std::vector<Attempt> attempts;
    CborReader reader(rows_.find(key + attemptsPart).value_or(""));
    while (reader.ok() && !reader.finished())
        attempts.push_back(messaging::readRecord<Attempt>(reader));
    if (!reader.ok())
        rows_.damaged();
    return attempts;
}

messaging::JobHistory JobHistories::find(std::string_view queue, Seq seq) const
{
    if (!has(queue, seq))
        return {};
    const std::string key = keyOf(queue, seq);
    return {attemptsAt(key), std::string(rows_.find(key + progressPart).value_or("")),
            std::string(rows_.find(key + resultPart).value_or(""))};
}

std::optional<UnixTime> JobHistories::resultAt(std::string_view queue, Seq seq) const
{
    if (!wasUsed_ || !rows_.find(keyOf(queue, seq) + resultPart))
        return std::nullopt;
    const std::vector<Attempt> attempts = attemptsAt(keyOf(queue, seq));
    return attempts.empty() ? std::nullopt : std::optional(attempts.back().ended);
}

std::uint64_t JobHistories::bytesOf(Seq seq) const
{
    if (!wasUsed_)
        return 0;
    std::uint64_t bytes = 0;
    const std::string prefix = rows_.key(0, historyList, seq.value);
    for (auto row = rows_.first(prefix); row; row = rows_.first(std::string(row->key) + '\0', prefix.size()))
        bytes += historyRowBytes(row->key, row->value);
    return bytes;
}

void JobHistories::replace(const std::string& key, std::string_view value)
{
    const auto sizeWith = [&](std::string_view one) {
        return static_cast<std::int64_t>(historyRowBytes(key, one));
    };
    growth_.back().bytes += sizeWith(value) - sizeWith(rows_.find(key).value_or(""));
    value.empty() ? rows_.erase(key) : rows_.put(key, value);
}

void JobHistories::add(std::string_view queue, const JobNote& note)
{
    growth_.push_back({std::string(queue), note.seq});
    wasUsed_ = true;
    const std::string key = keyOf(queue, note.seq);
    if (!note.progress.empty())
        replace(key + progressPart, note.progress);
    if (!note.attempt)
        return;
    std::vector<Attempt> attempts = attemptsAt(key);
    if (attempts.size() >= messaging::historyMax)
        attempts.erase(attempts.begin() + 1);
    attempts.push_back(*note.attempt);
    CborWriter writer;
    for (const Attempt& attempt : attempts)
        writeRecord(writer, attempt);
    replace(key + attemptsPart, writer.buffer());
    replace(key + resultPart, note.result);
}

void JobHistories::reopened(std::string_view queue, Seq seq)
{
    wasUsed_ = true;
    growth_.push_back({std::string(queue), seq});
    replace(keyOf(queue, seq) + progressPart, {});
    replace(keyOf(queue, seq) + reopenedPart, "1");
}

bool JobHistories::wasReopened(std::string_view queue, Seq seq) const
{
    return has(queue, seq) && rows_.find(keyOf(queue, seq) + reopenedPart);
}

void JobHistories::removed(Seq seq)
{
    while (const auto row = wasUsed_ ? rows_.first(rows_.key(0, historyList, seq.value)) : std::nullopt)
        rows_.erase(std::string(row->key));
}

std::uint32_t attemptsOfDone(const QueueHead& queue, Seq seq, const messaging::JobHistory& history)
{
    if (!history.attempts.empty())
        return history.attempts.back().outcome == messaging::outcomes::done
                   ? std::max(history.attempts.back().number, 1U)
                   : 0;
    return !queue.traits().listsAttempts && queue.historiesAfter &&
                   seq > std::max(*queue.historiesAfter, queue.beganAfter)
               ? 1
               : 0;
}

} // namespace dsmsg::queues
