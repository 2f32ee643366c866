// SPDX-License-Identifier: GPL-3.0-or-later
//
// The memory that a node spends on large answers: jobs that were read for takes, and all answers that clients
// have not read yet. Takes and pages get shorter as it runs out. Thread-safe.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>

namespace dsmsg {

class AnswerBudget
{
public:
    static constexpr std::size_t bytesMax = std::size_t{64} << 20;

    std::size_t used() const
    {
        return read_.load(std::memory_order_relaxed) + unsent_.load(std::memory_order_relaxed);
    }
    std::size_t free() const { return bytesMax - std::min(bytesMax, used()); }

    /// Counts messages that were read for an answer against the budget, until release().
    void hold(std::size_t bytes) { read_.fetch_add(bytes, std::memory_order_relaxed); }
    void release(std::size_t bytes) { read_.fetch_sub(bytes, std::memory_order_relaxed); }
    std::size_t held() const { return read_.load(std::memory_order_relaxed); }

    void setUnsent(std::size_t bytes) { unsent_.store(bytes, std::memory_order_relaxed); }

private:
    std::atomic<std::size_t> read_ = 0;
    std::atomic<std::size_t> unsent_ = 0;
};

} // namespace dsmsg
