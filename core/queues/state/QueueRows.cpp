// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/state/QueueRows.h"

#include "core/messaging/jobs/Jobs.h"

namespace dsmsg::queues {

std::string shortName(std::string_view text)
{
    if (text.size() < shortNameBytesMax)
        return std::string(text);
    std::string name(text.substr(0, shortNameBytesMax - sizeof(std::uint64_t)));
    messaging::appendNumber(name, messaging::hashOf(text));
    return name;
}

std::string withName(std::string prefix, std::string_view name)
{
    prefix += static_cast<char>(name.size());
    prefix += name;
    return prefix;
}

std::string withSeq(std::string prefix, Seq seq)
{
    messaging::appendNumber(prefix, seq.value);
    return prefix;
}

std::optional<Seq> QueueRows::seqAfter(const std::string& prefix, Seq after) const
{
    const auto row = first(withSeq(prefix, after) + '\0', prefix.size());
    return row ? std::optional(Seq(messaging::lastNumberIn(row->key))) : std::nullopt;
}

/// The rows can only be searched forwards. So this search steps back by growing distances, and then bisects.
std::optional<Seq> QueueRows::seqBefore(const std::string& prefix, Seq before) const
{
    const std::uint64_t end = before ? before.value : UINT64_MAX;
    const auto firstFrom = [&](std::uint64_t from) {
        const auto row = first(withSeq(prefix, Seq(from)), prefix.size());
        return row ? std::min(messaging::lastNumberIn(row->key), end) : end;
    };
    if (firstFrom(0) == end)
        return std::nullopt;
    std::uint64_t clear = end; // no row lies between this and `end`
    std::uint64_t found = end;
    while (found == end && clear > 0) {
        const std::uint64_t from = clear - std::min(clear, end - clear + 1);
        found = firstFrom(from);
        clear = found == end ? from : clear;
    }
    while (found + 1 < clear) {
        const std::uint64_t middle = found + (clear - found) / 2;
        if (const std::uint64_t later = firstFrom(middle); later == end)
            clear = middle;
        else
            found = later;
    }
    return Seq(found);
}

Result<void> QueueRows::load(const std::function<bool(std::uint64_t, std::string_view)>& read)
{
    reset();
    last_ = 0;
    dropped_.clear();
    while (const auto row = first(key(last_ + 1, 0), 1)) {
        const std::uint64_t queue = messaging::numberIn(row->key.substr(1, numberBytes));
        const bool isSound = std::exchange(last_, queue) < queue && queue + 1 != std::uint64_t{1}
                                                                                     << (8 * numberBytes);
        if (isSound && row->key != key(queue, 0))
            dropped_.insert(queue);
        else if (!isSound || !read(queue, row->value))
            damaged();
    }
    return health();
}

void QueueRows::drop(std::uint64_t queue)
{
    erase(key(queue, 0));
    if (firstOf(queue))
        dropped_.insert(queue);
}

void QueueRows::tidy(std::size_t& budget)
{
    constexpr std::size_t bytesPerRow = 256; // a large row counts for several
    while (budget > 0 && !dropped_.empty()) {
        if (const auto row = firstOf(*dropped_.begin())) {
            budget -= std::min(budget, 1 + row->value.size() / bytesPerRow);
            erase(std::string(row->key));
        } else {
            dropped_.erase(dropped_.begin());
        }
    }
}

} // namespace dsmsg::queues
