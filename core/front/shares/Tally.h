// SPDX-License-Identifier: GPL-3.0-or-later
//
// Counts by a key. A count of 0 takes no memory.
#pragma once

#include <cstddef>
#include <map>

namespace dsmsg::front {

template <class Key>
class Tally
{
public:
    std::size_t of(const Key& key) const
    {
        const auto found = counts_.find(key);
        return found != counts_.end() ? static_cast<std::size_t>(found->second) : 0;
    }
    void add(const Key& key, std::ptrdiff_t more)
    {
        const auto count = counts_.try_emplace(key).first;
        count->second += more;
        if (count->second == 0)
            counts_.erase(count);
    }

private:
    std::map<Key, std::ptrdiff_t> counts_;
};

} // namespace dsmsg::front
