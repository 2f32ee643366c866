// SPDX-License-Identifier: GPL-3.0-or-later
//
// Bounds the memory that connections spend on large messages. Without it, that would be the largest message
// times the number of connections. Small buffers do not count, so they never wait for large ones.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <utility>

#include "core/front/Limits.h"

namespace dsmsg::front {

class BufferBudget
{
public:
    /// The part that one buffer holds.
    class Share
    {
    public:
        /// `budget` outlives the share.
        explicit Share(BufferBudget& budget)
            : budget_(budget)
        {
        }
        Share(Share&& other) noexcept
            : budget_(other.budget_)
            , account_(other.account_)
            , bytes_(std::exchange(other.bytes_, 0))
        {
        }
        ~Share() { release(); }
        Share(const Share&) = delete;
        Share& operator=(const Share&) = delete;

        /// The buffer is for that Account::number, from its next use on. 0: the client has shown no token.
        void setAccount(std::uint64_t account) { account_ = bytes_ == 0 ? account : account_; }
        /// Counts the buffer with that size. False: others leave no room for it, and the share is unchanged.
        [[nodiscard]] bool resize(std::size_t bytes)
        {
            if (bytes <= smallBufferBytesMax) {
                release();
                return true;
            }
            const std::size_t others = budget_.used_ - bytes_;
            const bool holdsOthers = budget_.holders_.count(account_) > (bytes_ > 0 ? 1U : 0U);
            if (bytes > bytes_ && others > 0 && others + bytes > largeBuffersBytesFor(holdsOthers))
                return false;
            if (std::exchange(bytes_, bytes) == 0)
                budget_.holders_.insert(account_);
            budget_.used_ = others + bytes;
            return true;
        }
        void release()
        {
            if (bytes_ == 0)
                return;
            budget_.used_ -= std::exchange(bytes_, 0);
            budget_.holders_.erase(budget_.holders_.find(account_));
        }
        std::size_t bytes() const { return bytes_; }

    private:
        BufferBudget& budget_;
        std::uint64_t account_ = 0;
        std::size_t bytes_ = 0;
    };

private:
    std::size_t used_ = 0;
    std::multiset<std::uint64_t> holders_; ///< the account of each large buffer
};

} // namespace dsmsg::front
