// SPDX-License-Identifier: GPL-3.0-or-later
//
// A job has two rows: its time under its seq, and an empty one under its time and its seq.
#include "core/queues/state/DoneTimes.h"

#include <algorithm>

namespace dsmsg::queues {

namespace {

constexpr char doneBySeq = 'd';
constexpr char doneByTime = 't';

std::uint64_t sortableTime(UnixTime time)
{
    return static_cast<std::uint64_t>(std::max(time, UnixTime()).time_since_epoch().count());
}

UnixTime timeOfDigits(std::string_view digits)
{
    return UnixTime(Duration(
        static_cast<std::int64_t>(std::min<std::uint64_t>(messaging::numberIn(digits), messaging::timeMax))));
}

} // namespace

std::string DoneTimes::timeKey(std::uint64_t queue, const Done& done) const
{
    std::string key = rows_.key(queue, doneByTime, sortableTime(done.at));
    messaging::appendNumber(key, done.seq.value);
    return key;
}

void DoneTimes::note(std::uint64_t queue, const Done& done)
{
    std::string time;
    messaging::appendNumber(time, sortableTime(done.at));
    rows_.put(rows_.key(queue, doneBySeq, done.seq.value), time);
    rows_.put(timeKey(queue, done), {});
}

void DoneTimes::erase(std::uint64_t queue, Seq seq)
{
    const std::string key = rows_.key(queue, doneBySeq, seq.value);
    if (const auto time = rows_.find(key)) {
        rows_.erase(timeKey(queue, {timeOfDigits(*time), seq}));
        rows_.erase(key);
    }
}

std::optional<UnixTime> DoneTimes::find(std::uint64_t queue, Seq seq) const
{
    const auto time = rows_.find(rows_.key(queue, doneBySeq, seq.value));
    return time ? std::optional(timeOfDigits(*time)) : std::nullopt;
}

std::optional<DoneTimes::Done> DoneTimes::next(std::uint64_t queue, const std::optional<Done>& after) const
{
    const Done from = after ? Done{after->at, after->seq.next()} : Done{};
    const auto row = rows_.first(timeKey(queue, from), QueueRows::listBytes);
    if (!row)
        return std::nullopt;
    return Done{timeOfDigits(row->key.substr(QueueRows::listBytes, sizeof(std::uint64_t))),
                Seq(messaging::lastNumberIn(row->key))};
}

} // namespace dsmsg::queues
