// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/state/QueueRows.h"

namespace dsmsg::queues {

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
