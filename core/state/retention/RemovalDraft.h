// SPDX-License-Identifier: GPL-3.0-or-later
//
// The messages that one log entry removes. Only one such entry is in flight at a time, so its size grows with
// the rate at which clients send: otherwise a fast sender would outrun every rule.
#pragma once

#include <vector>

#include "core/messaging/Orders.h"
#include "core/messaging/Store.h"
#include "core/messaging/topics/FanOut.h"

namespace dsmsg::messaging {

/// How much one entry may remove.
struct RemovalQuota
{
    std::uint64_t messages = removalsMax;
    std::uint64_t bytes = 32U << 20; ///< rows of large messages take long to rewrite
    const FanOut* fanOut = nullptr;  ///< the copies of a message count towards `messages`

    /// A quota of twice what has arrived since the last search; bounded, as removals stall the apply thread.
    static RemovalQuota after(std::uint64_t arrivedMessages, std::uint64_t arrivedBytes);
};

class RemovalDraft
{
public:
    explicit RemovalDraft(RemovalQuota quota)
        : left_(quota)
    {
    }

    bool empty() const { return seqs_.empty(); }
    std::size_t size() const { return seqs_.size(); }
    bool isFull() const { return left_.messages == 0 || left_.bytes == 0; }
    /// False if the draft is full; the message is then not added.
    bool take(const StoredMessage& stored);
    /// The seqs to remove. Omits the last messages if the ranges would touch too many rows.
    std::vector<SeqRange> ranges() const;

private:
    std::vector<Seq> seqs_;
    RemovalQuota left_;
};

/// The Orders that remove `ranges`, each with at most removalsMax messages.
std::vector<Order> removalsOf(std::span<const SeqRange> ranges);

} // namespace dsmsg::messaging
