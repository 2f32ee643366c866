// SPDX-License-Identifier: GPL-3.0-or-later
//
// An entry of a leaf is the length of its key, the length of its value, the key and the value. A length is
// one byte, or 255 and four more, little-endian.
#include "core/messaging/PagedMap.h"

#include <algorithm>

#include "core/base/BigEndian.h"

namespace dsmsg::messaging {

namespace {

constexpr unsigned char longLength = 255;
constexpr std::size_t longLengthBytes = 4;
constexpr std::size_t nodeOverheadBytes = 200;

void appendLength(std::string& out, std::size_t length)
{
    out += static_cast<char>(std::min<std::size_t>(length, longLength));
    for (std::size_t byte = 0; length >= longLength && byte < longLengthBytes; ++byte)
        out += static_cast<char>(length >> (8 * byte));
}

/// Moves `at` past the length. A truncated length is returned as more than `bytes` has.
inline std::size_t takeLength(std::string_view bytes, std::size_t& at)
{
    if (at >= bytes.size())
        return bytes.size() + 1;
    const auto small = static_cast<unsigned char>(bytes[at++]);
    if (small < longLength)
        return small;
    if (bytes.size() - at < longLengthBytes)
        return bytes.size() + 1;
    std::size_t length = 0;
    for (std::size_t byte = 0; byte < longLengthBytes; ++byte)
        length |= std::size_t{static_cast<unsigned char>(bytes[at++])} << (8 * byte);
    return length;
}

/// As operator<. Keys are short, so a call of memcmp would cost more than the comparison. Even a call
/// of this function would add a third.
[[gnu::always_inline]] inline bool isBefore(std::string_view a, std::string_view b)
{
    constexpr std::size_t word = sizeof(std::uint64_t);
    const std::size_t common = std::min(a.size(), b.size());
    if (common < word)
        return a < b;
    const std::size_t last = common - word;
    for (std::size_t at = 0; at < last; at += word) {
        if (loadBigEndian(a.data() + at) != loadBigEndian(b.data() + at))
            return loadBigEndian(a.data() + at) < loadBigEndian(b.data() + at);
    }
    const auto x = loadBigEndian(a.data() + last);
    const auto y = loadBigEndian(b.data() + last);
    return x != y ? x < y : a.size() < b.size();
}

/// Adds to four offsets at a time. A queue is mostly changed at its front, so nearly all of a leaf move.
void addToEach(std::span<std::uint32_t> offsets, std::uint32_t shift)
{
    using Four [[gnu::vector_size(16)]] = std::uint32_t;
    std::size_t at = 0;
    for (Four four{}; at + 4 <= offsets.size(); at += 4) {
        std::memcpy(&four, &offsets[at], sizeof four);
        four += shift;
        std::memcpy(&offsets[at], &four, sizeof four);
    }
    for (; at < offsets.size(); ++at)
        offsets[at] += shift;
}

} // namespace

inline PagedMap::Item PagedMap::Node::at(std::size_t index) const
{
    std::size_t at = starts[index];
    const std::size_t keyBytes = takeLength(entries, at);
    const std::size_t valueBytes = takeLength(entries, at);
    return {{entries.data() + at, keyBytes}, {entries.data() + at + keyBytes, valueBytes}};
}

/// A binary search that first tries the result of the last search, and its neighbour.
std::size_t PagedMap::Node::lowerBound(std::string_view key) const
{
    std::size_t low = 0;
    std::size_t high = starts.size();
    for (std::size_t probes = 0; low < high; ++probes) {
        const std::size_t middle = probes < 2 ? std::clamp(hint, low, high - 1) : (low + high) / 2;
        if (isBefore(at(middle).key, key))
            low = middle + 1;
        else
            high = middle;
    }
    return hint = low;
}

void PagedMap::Node::splice(std::size_t index, std::size_t count, std::string_view entry)
{
    const auto startOf = [this](std::size_t of) { return of < starts.size() ? starts[of] : entries.size(); };
    const std::size_t from = startOf(index);
    const std::size_t bytes = startOf(index + count) - from;
    entries.replace(from, bytes, entry);
    const auto shift = static_cast<std::uint32_t>(entry.size() - bytes); // wraps around when it shrinks
    addToEach(std::span(starts).subspan(index + count), shift);
    const auto place = starts.begin() + static_cast<std::ptrdiff_t>(index);
    if (entry.empty())
        starts.erase(place);
    else if (count == 0)
        starts.insert(place, static_cast<std::uint32_t>(from));
}

bool PagedMap::Node::parse()
{
    starts.clear();
    for (std::size_t at = 0; at < entries.size();) {
        starts.push_back(static_cast<std::uint32_t>(at));
        const std::size_t keyBytes = takeLength(entries, at);
        const std::size_t bytes = keyBytes + takeLength(entries, at);
        if (bytes > entries.size() - at)
            return false;
        at += bytes;
    }
    return true;
}

void PagedMap::damaged() const
{
    if (!failure_)
        failure_ = Error{Error::Kind::Corrupt, "The stored state of queues is damaged"};
}

PagedMap::Nodes::iterator PagedMap::nodeOf(std::string_view key) const
{
    store_.countLookup();
    // The first seven bytes name the space, the queue and the list. The lists of a queue get different
    // fingers.
    const std::uint64_t list = key.size() >= sizeof list ? loadBigEndian(key.data()) >> 8 : 0;
    Finger& finger = fingers_[(list + 11 * (list >> 8)) % fingerCount];
    if (finger.generation != generation_ || isBefore(key, finger.node->first) ||
        !isBefore(key, finger.node->second.end))
        finger = {search(key), generation_};
    const auto node = finger.node;
    node->second.used = ++uses_;
    return node;
}

PagedMap::Nodes::iterator PagedMap::search(std::string_view key) const
{
    const auto after = nodes_.upper_bound(key);
    return after != nodes_.begin() && key < std::prev(after)->second.end ? std::prev(after) : load(key);
}

PagedMap::Nodes::iterator PagedMap::load(std::string_view key) const
{
    auto stored = store_.leafAt(key);
    if (!stored && !failure_)
        failure_ = stored.error();
    std::optional<Leaf> leaf = stored ? std::move(*stored) : std::nullopt;
    if (!leaf || !leaf->first.starts_with(space_)) {
        // The map is empty, unless its first leaf is lost.
        const auto last = store_.leafAt(spaceEnd(space_));
        if (!last && !failure_)
            failure_ = last.error();
        if (last && last->value_or(Leaf()).first.starts_with(space_))
            damaged();
        leaf = Leaf{spaceBegin(space_), spaceEnd(space_), {}};
    }
    Node node{std::move(leaf->end), std::move(leaf->entries), {}};
    node.stored = true;
    // The leaves of a space cover it without a gap or an overlap.
    if (!node.parse() || node.end <= key || nodes_.contains(leaf->first))
        damaged();
    if (failure_) {
        leaf->first = key;
        node = {std::string(key) + '\0', {}, {}};
    }
    grown_ += node.entries.size() + nodeOverheadBytes;
    const auto [loaded, isNew] = nodes_.try_emplace(std::move(leaf->first), std::move(node));
    if (isNew)
        loaded->second.measured = sizeOf(loaded);
    return loaded;
}

/// Shrinks the cache to its limit by dropping the least recently used leaves. Unwritten leaves stay.
void PagedMap::evict() const
{
    if (grown_ <= sizes_.cacheBytes / 4)
        return;
    grown_ = 0;
    ++generation_;
    std::vector<Nodes::iterator> clean;
    for (auto node = nodes_.begin(); node != nodes_.end(); ++node) {
        if (!node->second.dirty)
            clean.push_back(node);
    }
    std::ranges::sort(clean, std::ranges::greater(), [](Nodes::iterator node) { return node->second.used; });
    std::size_t bytes = 0;
    for (const Nodes::iterator node : clean) {
        bytes += node->second.entries.capacity() + nodeOverheadBytes;
        if (bytes > sizes_.cacheBytes)
            nodes_.erase(node);
    }
}

std::optional<std::string_view> PagedMap::find(std::string_view key) const
{
    evict();
    const Node& node = nodeOf(key)->second;
    const std::size_t index = node.lowerBound(key);
    if (index == node.starts.size())
        return std::nullopt;
    const Item item = node.at(index);
    return item.key == key ? std::optional(item.value) : std::nullopt;
}

std::optional<PagedMap::Item> PagedMap::first(std::string_view from, std::size_t prefixBytes) const
{
    evict();
    const std::string_view prefix = from.substr(0, prefixBytes);
    for (const Node* node = &nodeOf(from)->second; !failure_; node = &nodeOf(node->end)->second) {
        if (const std::size_t index = node->lowerBound(from); index < node->starts.size()) {
            const Item item = node->at(index);
            return item.key.starts_with(prefix) ? std::optional(item) : std::nullopt;
        }
        if (!node->end.starts_with(prefix))
            break;
    }
    return std::nullopt;
}

void PagedMap::touch(Nodes::iterator node)
{
    if (!std::exchange(node->second.dirty, true))
        dirty_.push_back(node);
    if (!std::exchange(node->second.resized, true))
        resized_.push_back(node);
}

std::size_t PagedMap::sizeOf(Nodes::const_iterator node) const
{
    constexpr std::size_t rowBytes = 48;
    const auto& [first, leaf] = *node;
    if (leaf.entries.empty() || first >= measuredBefore_)
        return 0;
    // The store has the first key twice more, in its indexes. Its pages are about four fifths full, but a row
    // above half a page shares its page with no other.
    constexpr std::size_t pageBytes = 4096;
    const std::size_t row = leaf.entries.size() + leaf.end.size() + first.size() + rowBytes;
    return std::max(row * 5 / 4, row > pageBytes / 2 ? pageBytes * 3 / 4 : 0) + first.size() * 5 / 2;
}

void PagedMap::remeasure(Nodes::iterator node) const
{
    const std::size_t size = sizeOf(node);
    leafSizes_.resize(node->first, std::exchange(node->second.measured, size), size);
}

const LeafSizes& PagedMap::leafSizes() const
{
    for (const Nodes::iterator node : resized_) {
        node->second.resized = false;
        remeasure(node);
    }
    resized_.clear();
    return leafSizes_;
}

void PagedMap::measure(std::size_t& budget)
{
    constexpr std::size_t workOfLeaf = 16;
    for (; budget > 0 && !failure_ && measuredBefore_ != spaceEnd(space_);
         budget -= std::min(budget, workOfLeaf)) {
        evict();
        const auto node = nodeOf(measuredBefore_.empty() ? spaceBegin(space_) : measuredBefore_);
        measuredBefore_ = node->second.end;
        remeasure(node);
    }
}

void PagedMap::put(std::string_view key, std::string_view value)
{
    evict();
    const auto place = nodeOf(key);
    Node& node = place->second;
    const std::size_t index = node.lowerBound(key);
    entry_.clear();
    appendLength(entry_, key.size());
    appendLength(entry_, value.size());
    entry_.append(key).append(value);
    node.splice(index, index < node.starts.size() && node.at(index).key == key ? 1 : 0, entry_);
    touch(place);
    if (node.entries.size() > sizes_.leafBytes && node.starts.size() > 1)
        split(place, index);
}

/// Splits a leaf, if possible after the new key. Keys mostly ascend, so leaves end up full, not half full.
void PagedMap::split(Nodes::iterator node, std::size_t inserted)
{
    Node& left = node->second;
    const std::size_t count = left.starts.size();
    const std::size_t cut = std::clamp(inserted + 1, count / 2, count - 1);
    std::string first(left.at(cut).key);
    Node right{std::exchange(left.end, first), left.entries.substr(left.starts[cut]), {}, uses_};
    right.parse();
    left.entries.resize(left.starts[cut]);
    left.entries.shrink_to_fit();
    left.starts.resize(cut);
    grown_ += sizes_.leafBytes;
    touch(nodes_.try_emplace(std::move(first), std::move(right)).first);
}

void PagedMap::erase(std::string_view key)
{
    evict();
    const auto place = nodeOf(key);
    Node& node = place->second;
    const std::size_t index = node.lowerBound(key);
    if (index == node.starts.size() || node.at(index).key != key)
        return;
    node.splice(index, 1, {});
    touch(place);
    constexpr std::size_t everyFew = 4; // an oversized neighbour is not rechecked after every key
    if (node.entries.size() < sizes_.leafBytes / 8 && node.starts.size() % everyFew == 0)
        absorbNext(place);
}

void PagedMap::absorbNext(Nodes::iterator node)
{
    Node& left = node->second;
    if (!left.end.starts_with(space_))
        return;
    const auto next = nodeOf(left.end);
    Node& right = next->second;
    if (next->first != left.end)
        return damaged();
    if (!left.entries.empty() && left.entries.size() + right.entries.size() > sizes_.leafBytes)
        return;
    left.entries += right.entries;
    left.parse();
    left.end = std::move(right.end);
    if (right.stored)
        absorbed_.push_back(next->first);
    if (right.dirty)
        std::erase(dirty_, next);
    if (right.resized)
        std::erase(resized_, next);
    leafSizes_.resize(next->first, right.measured, 0);
    ++generation_;
    nodes_.erase(next);
}

Result<void> PagedMap::write()
{
    if (failure_)
        return *failure_;
    for (const std::string& first : absorbed_) {
        if (auto removed = store_.removeLeaves(first, first + '\0'); !removed)
            return removed;
    }
    std::ranges::sort(dirty_, {}, [](Nodes::iterator node) { return std::string_view(node->first); });
    for (const Nodes::iterator node : dirty_) {
        if (auto put = store_.putLeaf({node->first, node->second.end, node->second.entries}); !put)
            return put;
    }
    return {};
}

void PagedMap::committed()
{
    leafSizes(); // before a leaf can leave the cache
    for (const Nodes::iterator node : dirty_) {
        node->second.dirty = false;
        node->second.stored = true;
    }
    dirty_.clear();
    absorbed_.clear();
}

void PagedMap::reset()
{
    resized_.clear();
    leafSizes_ = {};
    measuredBefore_.clear();
    dirty_.clear();
    absorbed_.clear();
    ++generation_;
    nodes_.clear();
    grown_ = 0;
    failure_.reset();
}

} // namespace dsmsg::messaging
