// SPDX-License-Identifier: GPL-3.0-or-later
//
// A round-robin queue: the keys take turns, however many items each has queued.
#pragma once

#include <cstddef>
#include <deque>
#include <unordered_map>
#include <utility>

namespace dsmsg {

template <class Key, class Item>
class FairQueue
{
public:
    void push(const Key& from, Item item)
    {
        auto& own = waiting_[from];
        if (own.empty())
            turns_.push_back(from);
        own.push_back(std::move(item));
        ++size_;
    }
    /// The item that pop() will return. The queue must not be empty.
    Item& front() { return waiting_.find(turns_.front())->second.front(); }
    /// Removes the next item. The queue must not be empty.
    Item pop()
    {
        const Key from = turns_.front();
        turns_.pop_front();
        const auto own = waiting_.find(from);
        Item item = std::move(own->second.front());
        own->second.pop_front();
        --size_;
        if (own->second.empty())
            waiting_.erase(own);
        else
            turns_.push_back(from);
        return item;
    }
    bool empty() const { return size_ == 0; }
    std::size_t size() const { return size_; }

private:
    std::unordered_map<Key, std::deque<Item>> waiting_; ///< none is empty
    std::deque<Key> turns_;                             ///< each key of waiting_, once
    std::size_t size_ = 0;
};

} // namespace dsmsg
