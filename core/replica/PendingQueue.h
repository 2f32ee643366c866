// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state of a queue as it will be when the previous turn is applied. That turn is in the log; the
// dispatcher must not decide on the messages that it touches until it is applied.
#pragma once

#include <algorithm>
#include <set>

#include "core/messaging/QueueState.h"

namespace dsmsg::replica {

struct PendingQueue
{
    const messaging::Queue* queue = nullptr;      ///< the applied queue state; null: there is none yet
    const messaging::JobChange* change = nullptr; ///< by that turn, its lines ascending; null: none
    const std::set<Seq>* touched = nullptr;       ///< the jobs that it changes; null with `change`

    Seq through() const
    {
        const Seq applied = queue != nullptr ? queue->through : Seq();
        return change != nullptr ? std::max(applied, change->through) : applied;
    }
    bool isTouched(Seq seq) const { return touched != nullptr && touched->contains(seq); }
    bool isJob(Seq seq) const { return isTouched(seq) || (queue != nullptr && queue->find(seq) != nullptr); }
    /// The seq from which messages of that key wait (messaging::Line).
    Seq lineOf(std::uint64_t key) const
    {
        if (change != nullptr) {
            const auto line = std::ranges::lower_bound(change->lines, key, {}, &messaging::Line::key);
            if (line != change->lines.end() && line->key == key)
                return line->from;
        }
        const auto line = queue != nullptr ? queue->lines.find(key) : decltype(queue->lines.end()){};
        return queue != nullptr && line != queue->lines.end() ? line->second : Seq();
    }
};

} // namespace dsmsg::replica
