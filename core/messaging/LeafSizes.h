// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the leaves of a PagedMap take in the store, summed by the beginning of their keys. A leaf counts whole
// for its first key, so each sum may be off by one leaf.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace dsmsg::messaging {

class LeafSizes
{
public:
    /// The longest prefix that of() can tell apart.
    static constexpr std::size_t prefixBytesMax = 7;

    std::uint64_t total() const { return total_; }

    std::uint64_t of(std::string_view prefix) const
    {
        std::uint64_t bytes = 0;
        for (auto sum = sums_.lower_bound(prefix); sum != sums_.end() && sum->first.starts_with(prefix);
             ++sum)
            bytes += sum->second;
        return bytes;
    }

    /// The leaf that begins with `first` was counted with `before` bytes, and has `after` now.
    void resize(std::string_view first, std::uint64_t before, std::uint64_t after)
    {
        if (before == after)
            return;
        const auto sum = sums_.try_emplace(std::string(first.substr(0, prefixBytesMax))).first;
        total_ += after - before;
        sum->second += after - before;
        if (sum->second == 0)
            sums_.erase(sum);
    }

private:
    std::map<std::string, std::uint64_t, std::less<>> sums_;
    std::uint64_t total_ = 0;
};

} // namespace dsmsg::messaging
