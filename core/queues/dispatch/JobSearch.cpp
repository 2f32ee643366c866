// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/JobSearch.h"

namespace dsmsg::queues {

bool hasLabels(const QueueState& queues, Seq seq, const JobLabels& labels)
{
    if (!labels.areGiven())
        return true;
    const auto own = queues.options().find(seq);
    return own && (labels.name.empty() || own->name == labels.name) &&
           (labels.ref.empty() || own->ref == labels.ref);
}

JobSearch::JobSearch(const QueueState& queues, const TrackedQueue& queue, const JobLabels& labels,
                     StatusSet statuses)
    : queues_(queues)
    , queue_(queue)
    , head_(queues.ledger().find(queue.name))
    , labels_(labels)
    , statuses_(statuses)
{
    if (!labels.ref.empty())
        lists_.push_back({&queues.rows(), queues.options().listOfRef(labels.ref)});
    for (std::size_t place = 0; place < statuses.size() && labels.ref.empty(); ++place) {
        const auto status = static_cast<JobStatus>(place);
        if (statuses[place] && place < messaging::openStatuses)
            lists_.push_back({&queues.localRows(), queues.index().listOfName(queue, status, labels.name)});
        else if (statuses[place] && head_ != nullptr)
            lists_.push_back({&queues.rows(), queues.ledger().listOfSettled(*head_, status, labels.name)});
    }
}

std::optional<Seq> JobSearch::next(Seq from, bool backwards) const
{
    std::optional<Seq> nearest;
    for (const auto& [rows, prefix] : lists_) {
        const auto seq = backwards ? rows->seqBefore(prefix, from) : rows->seqAfter(prefix, from);
        if (seq && (!nearest || (*seq > *nearest) == backwards))
            nearest = seq;
    }
    return nearest;
}

std::optional<JobStatus> JobSearch::selected(Seq seq) const
{
    const JobLedger& ledger = queues_.ledger();
    if (!labels_.ref.empty() &&
        !ledger.takes(queue_.name, queues_.options().recipientIn(lists_.front().prefix, seq)))
        return std::nullopt;
    const auto open = queues_.index().job(queue_, seq);
    if ((!open && (head_ == nullptr || seq <= head_->beganAfter)) || !hasLabels(queues_, seq, labels_))
        return std::nullopt;
    const JobStatus status = open ? open->status : ledger.endOf(queue_.name, seq).status;
    return statuses_[static_cast<std::size_t>(status)] ? std::optional(status) : std::nullopt;
}

} // namespace dsmsg::queues
