// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/node/Figures.h"

#include <algorithm>
#include <utility>

#include "core/base/Hash.h"

namespace dsmsg::node {

namespace {

using Row = Figures::Row;
using RowOrder = bool (*)(const Row&, const Row&);
constexpr Figures::Values noValues{};

std::uint64_t rankOf(const Figures::Values& values)
{
    constexpr std::uint64_t failing = std::uint64_t{1} << 40;
    std::uint64_t rank = values.back() > 0 || values[values.size() - 2] > 0 ? failing : 0;
    for (const std::uint32_t value : values)
        rank += value;
    return rank;
}

bool hasLowerKey(const Row& one, const Row& other)
{
    return one.key < other.key;
}

/// Sums come first. The key decides a tie, so that the same rows stay while nothing changes.
bool isMoreNotable(const Row& one, const Row& other)
{
    const auto rank = [](const Row& row) {
        return row.key < Figures::subjects ? UINT64_MAX : rankOf(row.values);
    };
    return rank(one) != rank(other) ? rank(one) > rank(other) : one.key < other.key;
}

} // namespace

/// A weak hash would let a tenant choose a name that shows the figures of another.
std::uint64_t Figures::keyOf(Subject subject, std::string_view name)
{
    if (name.empty())
        return static_cast<std::uint64_t>(subject);
    const auto prefix = static_cast<char>(subject);
    const Bits128 hash = blake2s128({{&prefix, 1}, name});
    std::uint64_t key = 0;
    for (std::size_t i = 0; i < sizeof key; ++i)
        key = key << 8 | hash.bytes[i];
    return std::max<std::uint64_t>(key, subjects);
}

std::uint32_t Figures::valueOf(std::uint64_t count)
{
    return static_cast<std::uint32_t>(std::min<std::uint64_t>(count, UINT32_MAX));
}

std::uint32_t Figures::riseOf(std::uint64_t before, std::uint64_t now)
{
    return valueOf(now - std::min(before, now));
}

void Figures::note(Subject subject, std::string_view name, const Values& values)
{
    Values& sum = sums_.at(static_cast<std::size_t>(subject));
    for (std::size_t i = 0; i < values.size(); ++i)
        sum[i] = valueOf(std::uint64_t{sum[i]} + values[i]);
    if (name.empty() || rankOf(values) <= rankMin_)
        return;
    rows.push_back({keyOf(subject, name), values});
    if (rows.size() >= 2 * namedMax)
        trim();
}

void Figures::trim()
{
    const auto sums = std::ranges::count_if(rows, [](const Row& row) { return row.key < subjects; });
    const std::size_t most = namedMax + static_cast<std::size_t>(sums);
    if (rows.size() <= most)
        return;
    std::sort(rows.begin(), rows.end(), RowOrder(isMoreNotable));
    rows.resize(most);
    rankMin_ = rankOf(rows.back().values);
    isPartial = true;
}

void Figures::finish()
{
    for (std::size_t subject = 0; subject < subjects; ++subject)
        rows.push_back({subject, std::exchange(sums_.at(subject), {})});
    std::erase_if(rows, [](const Row& row) { return row.values == noValues; });
    trim();
    std::sort(rows.begin(), rows.end(), RowOrder(hasLowerKey));
    rows.shrink_to_fit();
    rankMin_ = 0;
}

void Figures::join(const Figures& other)
{
    isPartial = isPartial || other.isPartial;
    const std::size_t own = rows.size();
    std::size_t place = 0;
    for (const Row& row : other.rows) {
        while (place < own && rows[place].key < row.key)
            ++place;
        if (place == own || rows[place].key != row.key) {
            rows.push_back(row);
            continue;
        }
        Values& values = rows[place].values;
        for (std::size_t i = 0; i < values.size(); ++i)
            values[i] = i < levels ? std::max(values[i], row.values[i])
                                   : valueOf(std::uint64_t{values[i]} + row.values[i]);
    }
    finish();
}

void Figures::dropEvents()
{
    for (Row& row : rows)
        std::fill(row.values.begin() + levels, row.values.end(), 0);
    finish();
}

bool Figures::hasEvents() const
{
    return std::ranges::any_of(rows, [](const Row& row) {
        return !std::equal(row.values.begin() + levels, row.values.end(), noValues.begin());
    });
}

const Figures::Values* Figures::find(std::uint64_t key) const
{
    const auto found = std::ranges::lower_bound(rows, key, {}, &Row::key);
    if (found != rows.end() && found->key == key)
        return &found->values;
    return isPartial && key >= subjects ? nullptr : &noValues;
}

} // namespace dsmsg::node
