// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/index/BloomFilter.h"

#include <algorithm>
#include <span>

namespace dsmsg::storage {

namespace {

constexpr int probes = 7; // 9 bits each, out of one 64-bit value

/// The finaliser of splitmix64: the block was chosen by `high`, so the bits in it need other bits, and names
/// have no `low`.
std::uint64_t probeBits(const IndexKey& key)
{
    std::uint64_t z = (key.high ^ key.low) + 0x9e3779b97f4a7c15;
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9;
    z = (z ^ (z >> 27)) * 0x94d049bb133111eb;
    return z ^ (z >> 31);
}

void setBits(std::span<std::uint64_t> block, const IndexKey& key)
{
    std::uint64_t bits = probeBits(key);
    for (int i = 0; i < probes; ++i, bits >>= 9)
        block[(bits >> 6) & 7] |= std::uint64_t{1} << (bits & 63);
}

} // namespace

BloomFilter::BloomFilter(std::uint64_t keysExpected, Width width)
    : blocks_(keysExpected / static_cast<std::uint64_t>(width) + 1)
{
}

BloomFilter::Pattern::Pattern(const IndexKey& key)
{
    setBits(bits_.words, key);
}

void BloomFilter::add(const IndexKey& key)
{
    setBits(blocks_[blockOf(key)].words, key);
}

std::string BloomFilter::bytes(std::size_t from, std::size_t count) const
{
    std::string out;
    out.reserve(count);
    const std::size_t end = std::min((from + count) / sizeof(Block), blocks_.size());
    for (std::size_t block = from / sizeof(Block); block < end; ++block) {
        for (const std::uint64_t word : blocks_[block].words)
            appendLittle(out, word);
    }
    return out;
}

void BloomFilter::appendBytes(std::string_view bytes)
{
    while (bytes.size() >= sizeof(Block)) {
        for (std::uint64_t& word : blocks_.emplace_back().words) {
            word = loadLittle<std::uint64_t>(bytes.data());
            bytes.remove_prefix(sizeof word);
        }
    }
}

} // namespace dsmsg::storage
