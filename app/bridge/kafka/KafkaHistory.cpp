// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/kafka/KafkaHistory.h"

#include <algorithm>

namespace dsmsg::bridge {

namespace {

constexpr std::size_t spansMax = 200'000; ///< 8 MB

} // namespace

bool KafkaHistory::isAheadOf(const std::optional<KafkaCheckpoint>& stored) const
{
    if (!last_ || !stored)
        return last_.has_value();
    // A cluster that was restored from a backup has another id, and its numbers may be lower.
    return stored->position.clusterId == last_->position.clusterId
               ? stored->position.seq < last_->position.seq
               : stored->offset <= last_->offset;
}

KafkaHistory::Left KafkaHistory::leftAfter(const std::optional<KafkaCheckpoint>& stored) const
{
    bool isEmpty = true;
    bool isUnchanged = proposedSpans_.empty();
    for (const auto& [partition, end] : ends_) {
        const auto seen = seen_.find(partition);
        if (seen == seen_.end())
            return Left::Unclear;
        isEmpty &= seen->second.lowest == 0;
        // end + 1 is the last transaction's marker. Beyond that, records of other producers may hide a loss.
        isUnchanged &= seen->second.lowest == end || seen->second.lowest == end + 1;
    }
    if (isEmpty && !stored)
        return Left::None;
    if (isUnchanged)
        return Left::All;
    const bool isComparable = !stored || stored->position.clusterId == last_->position.clusterId;
    return isComparable && isBackAt(stored ? stored->position.seq : 0) ? Left::None : Left::Unclear;
}

/// Whether each partition has all records up to the message `seq`, and no later one.
bool KafkaHistory::isBackAt(quint64 seq) const
{
    std::map<std::int32_t, Span> next = proposedSpans_; // of each partition, the first span after `seq`
    for (auto span = spans_.rbegin(); span != spans_.rend() && span->seq > seq; ++span)
        next[span->partition] = *span;
    return seq >= since_ && std::ranges::all_of(ends_, [&](const auto& known) {
               const std::int64_t end = seen_.at(known.first).lowest;
               const auto span = next.find(known.first);
               return span == next.end() ? end >= known.second
                                         : end >= span->second.endBefore && end <= span->second.first;
           });
}

void KafkaHistory::see(std::int32_t partition, std::int64_t end)
{
    if (end < 0)
        return;
    Seen& seen = seen_.try_emplace(partition, Seen{end, end}).first->second;
    seen = {std::min(seen.lowest, end), end};
}

void KafkaHistory::see(const KafkaEnds& ends)
{
    for (std::int32_t partition = 0; partition < ends.size(); ++partition)
        see(partition, ends[partition]);
    // A topic that was created anew may have fewer partitions.
    for (auto gone = ends_.lower_bound(static_cast<std::int32_t>(ends.size())); gone != ends_.end(); ++gone)
        see(gone->first, 0);
}

void KafkaHistory::see(const std::vector<KafkaRecord>& records)
{
    for (const KafkaRecord& record : records)
        see(record.receipt.partition, record.receipt.offset);
}

void KafkaHistory::propose(const KafkaCheckpoint& checkpoint, const std::vector<KafkaRecord>& records)
{
    proposed_ = checkpoint.position;
    proposedSpans_.clear();
    for (const KafkaRecord& record : records) {
        const auto [error, partition, offset] = record.receipt;
        if (offset < 0)
            continue;
        const Span span{checkpoint.position.seq, partition, ends_[partition], offset};
        proposedSpans_.try_emplace(partition, span).first->second.end = offset + 1;
    }
}

KafkaHistory::Partitions KafkaHistory::settle(const std::optional<KafkaCheckpoint>& stored)
{
    const Position before = last_ ? last_->position : Position();
    const Position now = stored ? stored->position : Position();
    const bool isCommitted = proposed_ == now;
    const bool isBack = isAheadOf(stored);
    Partitions shortened;
    for (const auto& [partition, seen] : std::exchange(seen_, {})) {
        if (!isBack && seen.lowest < ends_[partition])
            shortened.push_back(partition);
        ends_[partition] = seen.latest;
    }
    const bool isContinued = now == before || (isCommitted && (!last_ || now.clusterId == before.clusterId));
    if (!isContinued || !shortened.empty()) {
        spans_.clear();
        since_ = now.seq;
    }
    for (const auto& [partition, span] : std::exchange(proposedSpans_, {})) {
        if (isCommitted) {
            ends_[partition] = std::max(ends_[partition], span.end);
            spans_.push_back(span);
        }
    }
    for (; spans_.size() > spansMax; spans_.pop_front())
        since_ = std::max(since_, spans_.front().seq);
    proposed_.reset();
    last_ = stored;
    return shortened;
}

} // namespace dsmsg::bridge
