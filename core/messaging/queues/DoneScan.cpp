// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/queues/DoneScan.h"

#include <algorithm>

namespace dsmsg::messaging {

namespace {

/// DoneTimes does not say how large the messages are, so few are read at once.
constexpr std::size_t timedPerRead = 32;
constexpr std::uint32_t untimedPerRead = 256;
constexpr int readsPerWalkedPage = 8;

} // namespace

bool DoneScan::isNeededByBridge(const QueueHead& queue, Seq seq) const
{
    return std::ranges::any_of(*bridges_.all(),
                               [&](const auto& named) { return named.second.needs(seq, queue.name); });
}

/// The message may still be an open job of another queue, one with a filter.
bool DoneScan::mayGo(const StoredMessage& stored) const
{
    return stored.delivery &&
           !ledger_.isOpenAnywhere(stored.message.recipient, stored.seq, stored.message.key);
}

Result<void> DoneScan::takeTimed(const QueueHead& queue, Progress& progress, UnixTime latest,
                                 RemovalDraft& draft)
{
    const std::uint64_t settled = queue.totals.done + queue.totals.dropped;
    if (settled == progress.settled && progress.oldestDone > latest)
        return {};
    const DoneTimes& times = ledger_.doneTimes();
    auto done = times.next(queue.number, {});
    progress.settled = settled;
    progress.oldestDone = done ? done->at : UnixTime::max();
    const auto goes = [&] { return done && done->at <= latest && !isNeededByBridge(queue, done->seq); };
    while (goes() && readsLeft_ > 0) {
        std::vector<Seq> seqs;
        for (; goes() && seqs.size() < timedPerRead; done = times.next(queue.number, done))
            seqs.push_back(done->seq);
        std::ranges::sort(seqs);
        --readsLeft_;
        const auto messages = reader_.bySeqs(seqs);
        if (!messages)
            return messages.error();
        for (const StoredMessage& stored : *messages) {
            if (!mayGo(stored) || !draft.take(stored))
                return {};
        }
    }
    return {};
}

Result<void> DoneScan::takeUntimed(const QueueHead& queue, Progress& progress, UnixTime latest,
                                   RemovalDraft& draft)
{
    PageQuery query{.after = progress.walked,
                    .limit = untimedPerRead,
                    .sender = {},
                    .recipient = queue.name,
                    .bytesMax = 1U << 20};
    // The saved progress stops before the first job that is taken, because its removal may be lost.
    Progress beyond = progress;
    Progress* moving = &progress;
    while (moving->walked < moving->walkEnd && moving->walkWaits <= latest && readsLeft_ > 0 &&
           !isNeededByBridge(queue, moving->walked.next())) {
        readsLeft_ -= readsPerWalkedPage;
        const auto page = reader_.page(query);
        if (!page)
            return page.error();
        for (const StoredMessage& stored : page->messages) {
            moving->walked = stored.seq.previous();
            moving->walkWaits = stored.message.receiveTs;
            if (stored.seq > moving->walkEnd || moving->walkWaits > latest ||
                isNeededByBridge(queue, stored.seq))
                return {};
            if (ledger_.isOpen(queue, stored.seq, stored.message.key) ||
                ledger_.doneTimes().has(queue.number, stored.seq))
                continue;
            if (!mayGo(stored) || !draft.take(stored))
                return {};
            moving = &beyond;
        }
        query.after = moving->walked = page->scannedThrough;
        if (!page->more)
            moving->walked = moving->walkEnd;
    }
    return {};
}

Result<RetentionScan::Found> DoneScan::find(UnixTime now, std::optional<UnixTime> oldestHeld,
                                            RemovalQuota quota)
{
    const JobLedger::Heads& queues = ledger_.all();
    std::erase_if(progress_, [&](const auto& known) { return !queues.contains(known.first); });
    readsLeft_ = static_cast<int>(2 * quota.messages / timedPerRead);
    RemovalDraft draft(quota);
    for (auto next = queues.lower_bound(turn_); next != queues.end(); ++next) {
        const QueueHead& queue = next->second;
        // Audit messages are removed only by a rule that names the audit recipient.
        if (!queue.rule.keepDone || queue.number == 0 || queue.name == auditRecipient)
            continue;
        Progress& progress = progress_[queue.name];
        if (progress.number != queue.number || progress.keepChanges != queue.keepChanges)
            progress = {queue.number, queue.keepChanges, queue.reach};

        // Later jobs are mostly not delivered, and would be read in vain.
        const UnixTime latest = std::min(now - *queue.rule.keepDone, oldestHeld.value_or(now));
        auto taken = takeUntimed(queue, progress, latest, draft);
        if (taken)
            taken = takeTimed(queue, progress, latest, draft);
        if (!taken)
            return taken.error();
        if (draft.isFull() || readsLeft_ <= 0) {
            turn_ = queue.name + '\0';
            cutShort_ = true;
            return RetentionScan::Found{draft.ranges(), true};
        }
    }
    turn_.clear();
    return RetentionScan::Found{draft.ranges(), std::exchange(cutShort_, false)};
}

} // namespace dsmsg::messaging
