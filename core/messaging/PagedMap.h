// SPDX-License-Identifier: GPL-3.0-or-later
//
// An ordered map from bytes to bytes that is larger than memory. The store keeps it in leaves of some dozen
// entries, and the leaves that were used lately are cached. So a change to many neighbouring keys costs one
// row of the database, where a row for each key would cost ten times as much.
//
// Changes stay in memory until write(). After a failed read the map seems empty there, and health() says why.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/messaging/LeafSizes.h"
#include "core/messaging/Store.h"

namespace dsmsg::messaging {

class PagedMap
{
public:
    struct Sizes
    {
        std::size_t leafBytes = 1900; ///< two fit into a page of the database
        std::size_t cacheBytes = std::size_t{12} << 20;
    };
    /// Views that are valid until the next call of the map. They must not be passed back to it.
    struct Item
    {
        std::string_view key;
        std::string_view value;
    };

    /// Every key begins with `space`. `store` outlives the map.
    PagedMap(Store& store, char space, Sizes sizes)
        : store_(store)
        , space_(space)
        , sizes_(sizes)
    {
    }

    std::optional<std::string_view> find(std::string_view key) const;
    /// The first item from `from` on whose key shares `prefixBytes` with it.
    std::optional<Item> first(std::string_view from, std::size_t prefixBytes) const;
    std::optional<Item> first(std::string_view prefix) const { return first(prefix, prefix.size()); }
    void put(std::string_view key, std::string_view value);
    void erase(std::string_view key);

    Result<void> health() const { return failure_ ? Result<void>(*failure_) : Result<void>(); }
    /// Reports a value that cannot be read.
    void damaged() const;
    /// What the leaves take, or will take when they are written. Too little until measure() has ended.
    const LeafSizes& leafSizes() const;
    /// Reads leaves from before reset() for leafSizes(), and subtracts the work from `budget`.
    void measure(std::size_t& budget);

    /// Whether the unwritten changes are large enough for a transaction of their own.
    bool isOverdue() const { return dirty_.size() * sizes_.leafBytes > sizes_.cacheBytes / 4; }
    /// Writes the changes, within a transaction. They count as unwritten until committed().
    Result<void> write();
    void committed();
    /// Forgets all that is in memory, unwritten changes included.
    void reset();

protected:
    char space() const { return space_; }

private:
    struct Node
    {
        std::string end;
        std::string entries;
        std::vector<std::uint32_t> starts; ///< the offset of each entry
        std::uint64_t used = 0;
        bool dirty = false;
        bool stored = false;          ///< the store has a leaf with its first key
        bool resized = false;         ///< it is in `resized_`
        std::size_t measured = 0;     ///< its part of `leafSizes_`
        mutable std::size_t hint = 0; ///< the last result of lowerBound()

        Item at(std::size_t index) const;
        std::size_t lowerBound(std::string_view key) const;
        /// Replaces `count` entries, 0 or 1, by `entry`, which may be empty.
        void splice(std::size_t index, std::size_t count, std::string_view entry);
        /// Fills `starts`. False: the entries are damaged.
        bool parse();
    };
    using Nodes = std::map<std::string, Node, std::less<>>;
    static constexpr std::size_t fingerCount = 1024; ///< a message may go to hundreds of queues
    struct Finger
    {
        Nodes::iterator node;
        std::uint64_t generation = 0; ///< `node` is valid only in that one
    };

    Nodes::iterator nodeOf(std::string_view key) const;
    Nodes::iterator search(std::string_view key) const;
    Nodes::iterator load(std::string_view key) const;
    void evict() const;
    void touch(Nodes::iterator node);
    /// What the leaf is to count in `leafSizes_`.
    std::size_t sizeOf(Nodes::const_iterator node) const;
    void remeasure(Nodes::iterator node) const;
    void split(Nodes::iterator node, std::size_t inserted);
    void absorbNext(Nodes::iterator node);

    Store& store_;
    const char space_;
    const Sizes sizes_;
    mutable Nodes nodes_; ///< by their first keys
    /// The node last used for each key prefix: most accesses walk along a few lists.
    mutable std::vector<Finger> fingers_ = std::vector<Finger>(fingerCount);
    mutable std::uint64_t generation_ = 1; ///< rises whenever a node is dropped
    mutable std::uint64_t uses_ = 0;
    mutable std::size_t grown_ = 0; ///< bytes that were added to the cache since the last eviction
    mutable std::optional<Error> failure_;
    std::vector<Nodes::iterator> dirty_;
    mutable LeafSizes leafSizes_;
    mutable std::vector<Nodes::iterator> resized_; ///< the dirty leaves that `leafSizes_` is behind on
    std::string measuredBefore_;                   ///< `leafSizes_` has the leaves that begin before this key
    std::vector<std::string> absorbed_; ///< leaves that are to be removed from the store
    std::string entry_;                 ///< a scratch buffer
};

} // namespace dsmsg::messaging
