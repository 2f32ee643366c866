// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sets of seqs, kept as ranges. Memory grows with the number of ranges, not of seqs.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "core/base/Ids.h"

namespace dsmsg::messaging {

/// Consecutive seqs.
struct SeqRange
{
    Seq first;
    std::uint64_t count = 0;

    Seq end() const { return first + count; } ///< one past the last
    bool operator==(const SeqRange&) const = default;
};

/// Adds `range`, which begins no earlier than the last of `ranges`, and joins the two if they touch.
void appendRange(std::vector<SeqRange>& ranges, SeqRange range);
/// The ranges of `seqs`, which may repeat and come in any order.
std::vector<SeqRange> rangesOf(std::vector<Seq> seqs);
/// Sorts the ranges, and joins those that touch or overlap.
void normalise(std::vector<SeqRange>& ranges);
/// The shortest range that covers both.
SeqRange hullOf(SeqRange one, SeqRange other);
std::uint64_t countOf(std::span<const SeqRange> ranges);
/// The suffix of `ranges` that begins with the first range that ends after `seq`.
std::span<const SeqRange> rangesFrom(std::span<const SeqRange> ranges, Seq seq);
bool isAmong(std::span<const SeqRange> ranges, Seq seq);

/// All ranges in arguments and results ascend, and do not overlap.
class SeqSet
{
public:
    std::uint64_t size() const { return size_; }
    std::span<const SeqRange> ranges() const { return ranges_; }
    bool contains(Seq seq) const { return isAmong(ranges_, seq); }
    /// The whole range that contains `seq`.
    std::optional<SeqRange> around(Seq seq) const;
    std::uint64_t countUpTo(Seq seq) const;
    /// The parts of `ranges` that are not in the set.
    std::vector<SeqRange> missing(std::span<const SeqRange> ranges) const;

    void add(std::span<const SeqRange> ranges);
    void add(const SeqRange& range) { add({&range, 1}); }

private:
    std::vector<SeqRange> ranges_; ///< no two touch
    std::uint64_t size_ = 0;
};

} // namespace dsmsg::messaging
