// SPDX-License-Identifier: GPL-3.0-or-later
//
// Unstored messages on their way from the Raft thread to the front. The front can look at any time, so a
// stored message that it reads from the disk overtakes none of them.
#pragma once

#include <atomic>
#include <functional>
#include <list>
#include <mutex>
#include <optional>

#include "core/messaging/sessions/Unstored.h"

namespace dsmsg::node {

/// The Raft thread adds, and the front makes the other calls.
class UnstoredInbox
{
public:
    /// Drops the batch if the front is too far behind. The front sees that by the gap in the numbers.
    void add(messaging::UnstoredBatch batch)
    {
        constexpr std::size_t bytesMax = std::size_t{32} << 20;
        const std::lock_guard lock(mutex_);
        if (!wake_ || bytes_ >= bytesMax)
            return;
        if (bytes_.fetch_add(sizeof batch + batch.messages.size()) == 0)
            wake_();
        batches_.push_back(std::move(batch));
    }
    std::optional<messaging::UnstoredBatch> take()
    {
        if (bytes_ == 0)
            return std::nullopt;
        const std::lock_guard lock(mutex_);
        messaging::UnstoredBatch batch = std::move(batches_.front());
        batches_.pop_front();
        bytes_ -= sizeof batch + batch.messages.size();
        return batch;
    }
    /// `wake` is called when the inbox is no longer empty, and must only post an event. Empty: drop
    /// everything.
    void setWake(std::function<void()> wake)
    {
        const std::lock_guard lock(mutex_);
        wake_ = std::move(wake);
        batches_.clear();
        bytes_ = 0;
    }

private:
    std::mutex mutex_;
    std::list<messaging::UnstoredBatch> batches_;
    std::atomic<std::size_t> bytes_ = 0;
    std::function<void()> wake_;
};

} // namespace dsmsg::node
