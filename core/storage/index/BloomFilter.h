// SPDX-License-Identifier: GPL-3.0-or-later
//
// Says of a key that a run certainly lacks it, so that almost every new id is known as new without a read.
// Blocked: all bits of one key lie in one cache line (Putze, Sanders, Singler, "Cache-, Hash- and
// Space-Efficient Bloom Filters", 2007), because a new id asks the filter of every run. 16 bits a key give
// one false positive in about a thousand, 25 bits one in ten thousand; a hit costs as much as the rest of
// applying a message. Small runs are many and take little memory, so they have the wider filters.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "core/storage/index/IndexEntry.h"

namespace dsmsg::storage {

class BloomFilter
{
    static constexpr std::size_t wordsPerBlock = 8;
    struct alignas(64) Block
    {
        std::array<std::uint64_t, wordsPerBlock> words{};
    };

public:
    BloomFilter() = default;
    enum class Width : std::uint8_t
    {
        Wide = 20, ///< keys in a cache line
        Narrow = 32
    };
    BloomFilter(std::uint64_t keysExpected, Width width);

    /// The bits that stand for a key in its block, the same in every filter.
    class Pattern
    {
    public:
        explicit Pattern(const IndexKey& key);

    private:
        friend BloomFilter;
        Block bits_;
    };

    void add(const IndexKey& key);
    bool mayContain(const IndexKey& key) const { return mayContain(key, Pattern(key)); }
    /// Takes the key's precomputed Pattern, for a key that is looked up in many filters.
    bool mayContain(const IndexKey& key, const Pattern& pattern) const
    {
        const Block& block = blocks_[blockOf(key)];
        std::uint64_t missing = 0;
#pragma GCC unroll 8
        for (std::size_t word = 0; word < wordsPerBlock; ++word)
            missing |= pattern.bits_.words[word] & ~block.words[word];
        return missing == 0;
    }
    /// GCC takes a function that only prefetches for one without effect, and drops calls that are not
    /// inlined.
    [[gnu::always_inline]] void prefetch(const IndexKey& key) const
    {
        __builtin_prefetch(&blocks_[blockOf(key)]);
    }

    std::size_t byteCount() const { return blocks_.size() * sizeof(Block); }
    /// Little-endian bytes [from, from + count) of the filter, for storing; multiples of 64.
    std::string bytes(std::size_t from, std::size_t count) const;
    /// The inverse, appended; call with consecutive pieces.
    void appendBytes(std::string_view bytes);

private:
    /// floor(key.high * blocks / 2^64) without 128-bit arithmetic, exact enough to choose a block.
    std::size_t blockOf(const IndexKey& key) const
    {
        const std::uint64_t upper = key.high >> 32;
        const std::uint64_t lower = key.high & 0xffffffff;
        return (upper * blocks_.size() + ((lower * blocks_.size()) >> 32)) >> 32;
    }

    std::vector<Block> blocks_;
};

} // namespace dsmsg::storage
