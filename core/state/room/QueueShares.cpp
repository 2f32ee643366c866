// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/room/QueueShares.h"

#include "core/state/StateMachine.h"

namespace dsmsg::messaging {

Result<QueueShares::Job> QueueShares::jobAt(const std::string& queue, double place, bool isOpen) const
{
    const queues::QueueState& queues = machine_.queues();
    const auto between = [place](Seq first, Seq last) {
        return first + static_cast<std::uint64_t>(place * static_cast<double>(last - std::min(first, last)));
    };
    if (isOpen) {
        const queues::TrackedQueue& tracked = queues.index().all().find(queue)->second;
        const auto first = queues.index().jobAfter(tracked, {});
        if (!first)
            return Job();
        const Seq from = between(first->seq.previous(), machine_.applied().lastSeq);
        const Seq seq = queues.index().jobAfter(tracked, from).value_or(*first).seq;
        const auto read = reader_.bySeqs({&seq, 1});
        if (!read)
            return read.error();
        return read->empty() ? Job() : Job({read->front().message.recipient, seq});
    }
    const queues::QueueHead& head = *queues.ledger().find(queue);
    PageQuery query = head.messages();
    query.after = between(std::max(head.beganAfter, machine_.applied().kept.first.previous()), head.reach);
    query.limit = 1;
    const auto page = reader_.page(query);
    if (!page)
        return page.error();
    return page->messages.empty()
               ? Job()
               : Job({page->messages.front().message.recipient, page->messages.front().seq});
}

Result<void> QueueShares::chargeRows(bool areOpen)
{
    constexpr std::uint64_t samplesMax = 32;
    constexpr std::uint64_t bytesPerSampleMin = 4096;
    const queues::QueueState& queues = machine_.queues();
    const auto add = [&](std::string_view recipient, Seq seq, std::uint64_t bytes) {
        if (const Account* account = machine_.accounts().find(recipient, seq))
            (areOpen ? account->rows.ofIndex : account->rows.ofLedger) += bytes;
    };
    std::vector<std::pair<const std::string*, std::uint64_t>> filtered;
    std::uint64_t all = 0;
    for (const auto& [name, tracked] : queues.index().all()) {
        const queues::QueueHead* head = queues.ledger().find(name);
        const bool hasRows = areOpen ? tracked.open() > 0 : head != nullptr && head->number != 0;
        const std::uint64_t bytes = !hasRows  ? 0
                                    : areOpen ? queues.localRows().bytesOf(tracked.number)
                                              : queues.rows().bytesOf(head->number);
        if (bytes > 0 && head != nullptr && head->rule.filter)
            all += filtered.emplace_back(&name, bytes).second;
        else if (bytes > 0)
            add(name, machine_.applied().lastSeq, bytes);
    }
    const std::uint64_t step = std::max(all / samplesMax, bytesPerSampleMin);
    std::uint64_t next = step / 2; // the place of the next sample in the current queue
    for (const auto& [name, bytes] : filtered) {
        for (; next < bytes; next += step) {
            const auto job = jobAt(*name, static_cast<double>(next) / static_cast<double>(bytes), areOpen);
            if (!job)
                return job.error();
            if (const Job& found = *job)
                add(found->first, found->second, step);
        }
        next -= bytes;
    }
    return {};
}

Result<void> QueueShares::charge()
{
    charged_ = machine_.queues().otherRowBytes();
    skipped_ = 0;
    for (const auto& [name, account] : machine_.accounts().byName())
        account.rows = {};
    const auto open = chargeRows(true);
    return open ? chargeRows(false) : open;
}

Result<void> QueueShares::chargeIfDue()
{
    constexpr int skippedMax = 100;
    const std::uint64_t bytes = machine_.queues().otherRowBytes();
    const std::uint64_t change = std::max(bytes, charged_) - std::min(bytes, charged_);
    const bool isDue = change > machine_.room().percent(1) / 4 ||
                       (bytes > machine_.room().percent(1) && ++skipped_ > skippedMax);
    return isDue ? charge() : Result<void>();
}

} // namespace dsmsg::messaging
