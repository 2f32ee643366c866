// SPDX-License-Identifier: GPL-3.0-or-later
//
// A PagedMap that holds the rows of many queues. A key is the space, the number of the queue, the list, and
// what orders that list. Numbers are local to a map. A queue is dropped at once by erasing its head; tidy()
// erases the rest later.
#pragma once

#include <functional>
#include <set>

#include <QtEndian>

#include "core/messaging/KeyNumbers.h"
#include "core/messaging/PagedMap.h"

namespace dsmsg::queues {

class QueueRows : public messaging::PagedMap
{
public:
    static constexpr std::size_t numberBytes = 5;
    /// The length of the prefix that all keys of one list have.
    static constexpr std::size_t listBytes = 1 + numberBytes + 1;

    using messaging::PagedMap::PagedMap;

    /// Resets the map, and calls `read` with the head of each queue. `read` returns false for a damaged head.
    Result<void> load(const std::function<bool(std::uint64_t queue, std::string_view head)>& read);
    /// Allocates the number for a new queue. 0 is never given out, and is free for rows of no queue.
    std::uint64_t open() { return ++last_; }
    void putHead(std::uint64_t queue, std::string_view head) { put(key(queue, 0), head); }
    void drop(std::uint64_t queue);
    /// Erases rows of dropped queues, and subtracts them from `budget`.
    void tidy(std::size_t& budget);

    /// What the rows of a queue take in the store, about.
    std::uint64_t bytesOf(std::uint64_t queue) const
    {
        return leafSizes().of(key(queue, 0).substr(0, listBytes - 1));
    }
    /// The same for those lists of the number 0.
    std::uint64_t bytesOfLists(std::string_view lists) const
    {
        std::uint64_t bytes = 0;
        for (const char list : lists)
            bytes += leafSizes().of(key(0, list));
        return bytes;
    }

    /// The key prefix of one list of a queue. The list 0 is reserved for the queue's head.
    std::string key(std::uint64_t queue, char list) const
    {
        return {keyBytes(queue, list, 0).data(), listBytes};
    }
    std::string key(std::uint64_t queue, char list, std::uint64_t number) const
    {
        const auto bytes = keyBytes(queue, list, number);
        return {bytes.data(), bytes.size()};
    }

    /// In a list whose keys are `prefix` and a seq: the first one after `after`.
    std::optional<Seq> seqAfter(const std::string& prefix, Seq after) const;
    /// In such a list: the last one before `before`. For 0, the last of all.
    std::optional<Seq> seqBefore(const std::string& prefix, Seq before) const;

private:
    std::array<char, listBytes + sizeof(std::uint64_t)> keyBytes(std::uint64_t queue, char list,
                                                                 std::uint64_t number) const
    {
        std::array<char, listBytes + sizeof number> bytes{};
        storeBigEndian(bytes.data(), queue << 8 * (sizeof queue - 1 - numberBytes));
        bytes.front() = space();
        bytes[listBytes - 1] = list;
        storeBigEndian(bytes.data() + listBytes, number);
        return bytes;
    }
    std::optional<Item> firstOf(std::uint64_t queue) const { return first(key(queue, 0), listBytes - 1); }

    /// No queue with rows has a higher number, so open() never meets old rows.
    std::uint64_t last_ = 0;
    /// The numbers without a head that still have rows. load() finds them again, and tidy() ends them.
    std::set<std::uint64_t> dropped_;
};

/// A text itself if it is short, else its beginning and its hash. Similar names stay neighbours in a list.
std::string shortName(std::string_view text);
inline constexpr std::size_t shortNameBytesMax = 24;
/// `prefix`, followed by the length of a shortName() and that name.
std::string withName(std::string prefix, std::string_view name);
std::string withSeq(std::string prefix, Seq seq);

} // namespace dsmsg::queues
