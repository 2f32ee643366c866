// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps of one session that the cluster has not confirmed yet, and the answers that wait behind them.
// Confirmations come in the order of the steps, so answers leave in the order of their packets.
#pragma once

#include <deque>
#include <functional>

#include "core/front/sessions/Session.h"

namespace dsmsg::mqtt {

class PendingSteps
{
public:
    using Then = std::function<void(const front::Confirmation&)>;

    bool isEmpty() const { return entries_.empty(); }
    bool isFull() const { return entries_.size() >= entriesMax || bytes_ >= bytesMax; }
    bool isAnswerNext() const { return !entries_.empty() && !entries_.front().bytes; }

    /// Records the step of size `bytes` that the session has just added. `then` gets its confirmation.
    void add(
        std::size_t bytes, Then then = [](const front::Confirmation&) {})
    {
        bytes_ += bytes;
        entries_.push_back({std::move(then), bytes});
    }

    /// Calls `answer` when all steps so far are confirmed, which may be at once.
    void afterAll(Then answer)
    {
        if (entries_.empty())
            answer({});
        else
            entries_.push_back({std::move(answer), std::nullopt});
    }

    /// Removes the first entry, and then runs its callback.
    void finishFirst(const front::Confirmation& confirmation)
    {
        const Entry first = std::move(entries_.front());
        entries_.pop_front();
        bytes_ -= first.bytes.value_or(0);
        first.then(confirmation);
    }

private:
    struct Entry
    {
        Then then;
        std::optional<std::size_t> bytes; ///< none: an answer without a step
    };
    static constexpr std::size_t entriesMax = 2048;
    static constexpr std::size_t bytesMax = std::size_t{1} << 20;

    std::deque<Entry> entries_;
    std::size_t bytes_ = 0; ///< the sum over `entries_`
};

} // namespace dsmsg::mqtt
