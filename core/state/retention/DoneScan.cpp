// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/retention/DoneScan.h"

#include <algorithm>

#include "core/base/Sort.h"

namespace dsmsg::messaging {

namespace {

/// How many jobs of DoneTimes are read at once. Few, because the sizes of their messages are unknown.
constexpr std::size_t timedPerRead = 32;
constexpr std::uint32_t untimedPerRead = 256;
constexpr int readsPerWalkedPage = 8;
constexpr Duration restMin = std::chrono::seconds(1);
/// How much each skipped message delays the next look at them all. Far more than skipping one takes.
constexpr Duration restPerPass = std::chrono::milliseconds(1);

} // namespace

void DoneScan::Progress::pass(UnixTime now, std::size_t messages)
{
    passedAt = passes == 0 ? now : passedAt;
    passes += static_cast<std::int64_t>(messages);
}

void DoneScan::Progress::comeBackIfRested(UnixTime now)
{
    if (passes == 0 || (now >= passedAt && now < passedAt + restMin + passes * restPerPass))
        return;
    walked = walkAgainAfter.value_or(walked);
    walkWaits = oldestDone = {};
    passed.reset();
    walkAgainAfter.reset();
    passes = 0;
}

/// Whether a bridge needs this message and so all later ones of the queue. False for a queue with a filter.
bool DoneScan::waitsForBridge(const queues::QueueHead& queue, Seq seq) const
{
    return !queue.rule.filter && holders_->bridgeOf(seq, queue.name).later != Hold::Later::Unknown;
}

/// Whether the scan skips this message. At one in the ordering window it waits instead.
bool DoneScan::skips(const StoredMessage& stored) const
{
    return stored.delivery && (stored.message.recipient == auditRecipient ||
                               holders_->of(stored, {.keepDone = true, .readers = true}));
}

// In both searches the saved progress stops before the first job that is taken, because its removal may be
// lost.

Result<void> DoneScan::takeTimed(const queues::QueueHead& queue, Progress& progress, UnixTime latest,
                                 RemovalDraft& draft)
{
    const std::uint64_t settled = queue.totals.done + queue.totals.dropped + queue.totals.failed;
    if (settled == progress.settled && progress.oldestDone > latest)
        return {};
    const queues::DoneTimes& times = ledger_.doneTimes();
    auto done = times.next(queue.number, progress.passed);
    progress.settled = settled;
    progress.oldestDone = done ? done->at : UnixTime::max();
    const auto goes = [&] { return done && done->at <= latest && !waitsForBridge(queue, done->seq); };
    for (bool hasTaken = false; goes() && readsLeft_ > 0;) {
        std::vector<Seq> seqs;
        std::optional<queues::DoneTimes::Done> last;
        for (; goes() && seqs.size() < timedPerRead; done = times.next(queue.number, last = done))
            seqs.push_back(done->seq);
        sortAscending(seqs);
        --readsLeft_;
        const auto messages = reader_.bySeqs(seqs);
        if (!messages)
            return messages.error();
        for (const StoredMessage& stored : *messages) {
            if (skips(stored))
                continue;
            if (!stored.delivery || !draft.take(stored))
                return {};
            hasTaken = true;
        }
        if (hasTaken)
            continue;
        progress.passed = last;
        progress.pass(now_, seqs.size());
    }
    return {};
}

Result<void> DoneScan::takeUntimed(const queues::QueueHead& queue, Progress& progress, UnixTime latest,
                                   RemovalDraft& draft)
{
    PageQuery query = queue.messages();
    query.after = progress.walked;
    query.limit = untimedPerRead;
    query.bytesMax = 1U << 20;
    Progress beyond = progress;
    Progress* moving = &progress;
    while (moving->walked < moving->walkEnd && moving->walkWaits <= latest && readsLeft_ > 0 &&
           !waitsForBridge(queue, moving->walked.next())) {
        readsLeft_ -= readsPerWalkedPage;
        const auto page = reader_.page(query);
        if (!page)
            return page.error();
        if (moving->walkAgainAfter)
            moving->pass(now_, page->messages.size());
        for (const StoredMessage& stored : page->messages) {
            moving->walked = stored.seq.previous();
            moving->walkWaits = stored.message.receiveTs;
            if (stored.seq > moving->walkEnd || moving->walkWaits > latest ||
                waitsForBridge(queue, stored.seq))
                return {};
            if (ledger_.isOpen(queue, stored.seq, stored.message.key) ||
                ledger_.doneTimes().find(queue.number, stored.seq))
                continue;
            if (skips(stored)) {
                moving->walkAgainAfter = moving->walkAgainAfter.value_or(moving->walked);
                moving->pass(now_, 1);
                continue;
            }
            if (!stored.delivery || !draft.take(stored))
                return {};
            moving = &beyond;
        }
        query.after = moving->walked = page->scannedThrough;
        if (!page->more)
            moving->walked = moving->walkEnd;
    }
    return {};
}

Result<RetentionScan::Found> DoneScan::find(Holders& holders, UnixTime now,
                                            std::optional<UnixTime> oldestHeld, RemovalQuota quota)
{
    const queues::JobLedger::Heads& queues = ledger_.all();
    std::erase_if(progress_, [&](const auto& known) { return !queues.contains(known.first); });
    readsLeft_ = static_cast<int>(2 * quota.messages / timedPerRead);
    RemovalDraft draft(quota);
    holders_ = &holders;
    now_ = now;
    for (auto next = queues.lower_bound(first_); next != queues.end(); ++next) {
        const queues::QueueHead& queue = next->second;
        // Audit messages are removed only by a rule that names the audit recipient.
        if (!queue.rule.keepDone || queue.number == 0 || queue.name == auditRecipient)
            continue;
        Progress& progress = progress_[queue.name];
        if (progress.number != queue.number || progress.keepChanges != queue.keepChanges)
            progress = {queue.number, queue.keepChanges, queue.reach, queue.beganAfter};
        progress.comeBackIfRested(now);

        // Jobs after `oldestHeld` are mostly not delivered yet, and would be read in vain.
        const UnixTime latest = std::min(now - *queue.rule.keepDone, oldestHeld.value_or(now));
        auto taken = takeUntimed(queue, progress, latest, draft);
        if (taken)
            taken = takeTimed(queue, progress, latest, draft);
        if (!taken)
            return taken.error();
        if (draft.isFull() || readsLeft_ <= 0) {
            first_ = queue.name + '\0';
            cutShort_ = true;
            return RetentionScan::Found{draft.ranges(), true};
        }
    }
    first_.clear();
    return RetentionScan::Found{draft.ranges(), std::exchange(cutShort_, false)};
}

} // namespace dsmsg::messaging
