// SPDX-License-Identifier: GPL-3.0-or-later
//
// The order of delivery as runs of messages whose seqs follow each other: in order
// of arrival a million messages are one run of a few bytes, shuffled ones cost about three bytes each. A row
// holds some two kilobytes of runs; the last one is rewritten until it is full, which costs a page a
// transaction, as a row of its own would.
//
// A row also knows how far the seqs reach in all rows up to it. Both numbers ascend, and a message is
// delivered near its place in order of arrival, so that the row of a seq is found from the row of the
// delivery seq of the same number in a few steps, without an index.
//
// Forgotten messages keep their places, as runs without seqs. Neighbouring ones are joined, and so are their
// rows.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/Store.h"
#include "core/storage/sqlite/Database.h"

namespace dsmsg::storage {

struct DeliveryRow
{
    DeliverySeq first;
    std::uint64_t count = 0;
    Seq reach; ///< no seq in this row or before it is greater
    std::vector<messaging::DeliveryRun> runs;

    DeliverySeq end() const { return first + count; } ///< one past the last
};

/// Where a message is in the order of delivery; delivery 0: not there yet.
struct DeliveryPlace
{
    DeliverySeq delivery;
    bool late = false;
};

/// The bytes that `runs` take in a row. A row is full at deliveryRowBytes.
std::size_t encodedBytes(const std::vector<messaging::DeliveryRun>& runs);
inline constexpr std::size_t deliveryRowBytes = 2000; ///< two rows a page

/// Reads and writes rows; knows nothing of transactions.
class DeliveryTable
{
public:
    explicit DeliveryTable(Database& database);

    Result<void> store(const DeliveryRow& row);
    /// Replaces the rows from `runs.first` to `runs.end()` by rows of the usual size that hold these runs.
    /// `runs.reach` is that of the row before them.
    Result<void> replace(const DeliveryRow& runs);
    /// None when the table is empty.
    Result<std::optional<DeliveryRow>> last();
    /// The row that contains `delivery`; none when it is not given out.
    Result<std::optional<DeliveryRow>> containing(DeliverySeq delivery);
    /// Rows without a gap, from the one that contains `delivery` on, until `visit` returns false.
    Result<void> forEach(DeliverySeq delivery, const std::function<bool(const DeliveryRow&)>& visit);
    /// The delivery seqs of `seqs`, which ascend, are close together, and are not forgotten.
    Result<std::vector<DeliveryPlace>> places(std::span<const Seq> seqs);
    /// A lower bound, at most one row early, on the delivery of any seq from `seq` on; none: none was
    /// delivered.
    Result<std::optional<DeliverySeq>> firstReaching(Seq seq);
    /// As messaging::Store::deliveredAfter().
    Result<std::vector<messaging::DeliveryRun>> runsAfter(DeliverySeq after, std::size_t runsMax);

private:
    Result<DeliveryRow> take(const Statement& row) const;
    /// The row that contains `delivery`, or the last one, without its runs; none in an empty table.
    Result<std::optional<DeliveryRow>> headAt(DeliverySeq delivery);
    Database& database_;
    Statement replace_;
    Statement containing_;
    Statement rows_;
    Statement reach_;
    Statement remove_;
};

} // namespace dsmsg::storage
