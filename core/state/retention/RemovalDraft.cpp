// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/retention/RemovalDraft.h"

#include <algorithm>

#include "core/base/Sort.h"

namespace dsmsg::messaging {

namespace {

constexpr RemovalQuota largestQuota{8 * removalsMax, 128U << 20};

/// One removal rewrites at most this many rows of messages, about; apply stands still meanwhile. A row holds
/// some hundred messages.
constexpr std::uint64_t stretchesPerRemoval = 512;
constexpr std::uint64_t stretchSeqs = 256;

/// Ascending `seqs` up to what lies in too many stretches.
void cutScattered(std::vector<Seq>& seqs)
{
    std::uint64_t stretches = 0;
    std::uint64_t current = UINT64_MAX;
    const auto end = std::ranges::find_if(seqs, [&](Seq seq) {
        if (seq.value / stretchSeqs != current) {
            current = seq.value / stretchSeqs;
            ++stretches;
        }
        return stretches > stretchesPerRemoval;
    });
    seqs.erase(end, seqs.end());
}

} // namespace

RemovalQuota RemovalQuota::after(std::uint64_t arrivedMessages, std::uint64_t arrivedBytes)
{
    const RemovalQuota least;
    return {std::clamp(2 * arrivedMessages, least.messages, largestQuota.messages),
            std::clamp(2 * arrivedBytes, least.bytes, largestQuota.bytes)};
}

bool RemovalDraft::take(const StoredMessage& stored)
{
    if (isFull())
        return false;
    const std::uint64_t copies =
        left_.fanOut != nullptr ? left_.fanOut->copiesOf(stored.message.recipient) : 0;
    left_.messages -= std::min(left_.messages, 1 + copies / 2);
    left_.bytes -= std::min(left_.bytes, contentBytes(stored.message));
    seqs_.push_back(stored.seq);
    return true;
}

std::vector<SeqRange> RemovalDraft::ranges() const
{
    std::vector<Seq> seqs = seqs_;
    sortAscending(seqs);
    cutScattered(seqs);
    return rangesOf(std::move(seqs));
}

std::vector<Order> removalsOf(std::span<const SeqRange> ranges)
{
    std::vector<Order> orders;
    std::uint64_t room = 0;
    for (SeqRange rest : ranges) {
        while (rest.count > 0) {
            if (room == 0) {
                orders.emplace_back(Removal{});
                room = removalsMax;
            }
            const std::uint64_t count = std::min(room, rest.count);
            std::get<Removal>(orders.back()).ranges.push_back({rest.first, count});
            rest = {rest.first + count, rest.count - count};
            room -= count;
        }
    }
    return orders;
}

} // namespace dsmsg::messaging
