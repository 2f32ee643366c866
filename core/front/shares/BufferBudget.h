// SPDX-License-Identifier: GPL-3.0-or-later
//
// Bounds the memory that connections spend on large messages. Without it, that would be the largest message
// times the number of connections. Small buffers do not count, so they never wait for large ones.
#pragma once

#include <cstddef>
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
        ~Share() { release(); }
        Share(const Share&) = delete;
        Share& operator=(const Share&) = delete;

        /// Counts the buffer with that size. False: others leave no room for it, and the share is unchanged.
        [[nodiscard]] bool resize(std::size_t bytes)
        {
            const std::size_t counted = bytes > smallBufferBytesMax ? bytes : 0;
            const std::size_t others = budget_.used_ - bytes_;
            if (counted > bytes_ && others > 0 && others + counted > largeBuffersBytesMax)
                return false;
            budget_.used_ = others + counted;
            bytes_ = counted;
            return true;
        }
        void release()
        {
            if (bytes_ > 0)
                budget_.used_ -= std::exchange(bytes_, 0);
        }
        std::size_t bytes() const { return bytes_; }

    private:
        BufferBudget& budget_;
        std::size_t bytes_ = 0;
    };

private:
    std::size_t used_ = 0;
};

} // namespace dsmsg::front
