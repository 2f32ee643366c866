// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/DeliveryOrder.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace dsmsg::messaging {

bool appendRun(std::vector<DeliveryRun>& runs, const DeliveryRun& run)
{
    const bool continues = !runs.empty() && runs.back().late == run.late &&
                           run.firstSeq == (runs.back().firstSeq ? runs.back().endSeq() : Seq());
    if (continues)
        runs.back().count += run.count;
    else
        runs.push_back(run);
    return continues;
}

void DeliveryOrder::load(std::vector<HeldMessage> held)
{
    std::ranges::sort(held);
    inOrder_.assign(held.begin(), held.end());
    overtaken_.clear();
    runs_.clear();
}

bool DeliveryOrder::oldestIsInOrder() const
{
    return !inOrder_.empty() && (overtaken_.empty() || inOrder_.front() < overtaken_.front());
}

void DeliveryOrder::advance(UnixTime watermark, DeliveryState& state)
{
    if (watermark <= state.watermark)
        return;
    state.watermark = watermark;
    for (auto time = oldest(); time && *time <= watermark; time = oldest()) {
        if (oldestIsInOrder()) {
            deliver(inOrder_.front().seq, false, state);
            inOrder_.pop_front();
        } else {
            std::ranges::pop_heap(overtaken_, std::greater<>{});
            deliver(overtaken_.back().seq, false, state);
            overtaken_.pop_back();
        }
    }
}

void DeliveryOrder::add(const HeldMessage& message, DeliveryState& state)
{
    if (message.orderTs <= state.watermark)
        return deliver(message.seq, true, state);
    if (inOrder_.empty() || inOrder_.back() < message)
        return inOrder_.push_back(message);
    overtaken_.push_back(message);
    std::ranges::push_heap(overtaken_, std::greater<>{});
}

void DeliveryOrder::deliver(Seq seq, bool late, DeliveryState& state)
{
    ++state.last;
    if (late)
        ++state.late;
    if (seq < state.highest)
        ++state.reordered;
    state.highest = std::max(state.highest, seq);
    state.orderHash = extendOrderHash(state.orderHash, seq);
    appendRun(runs_, {seq, 1, late});
}

std::vector<DeliveryRun> DeliveryOrder::takeRuns()
{
    return std::exchange(runs_, {});
}

std::optional<UnixTime> DeliveryOrder::oldest() const
{
    if (oldestIsInOrder())
        return inOrder_.front().orderTs;
    return overtaken_.empty() ? std::nullopt : std::optional(overtaken_.front().orderTs);
}

std::vector<HeldMessage> DeliveryOrder::waiting() const
{
    std::vector<HeldMessage> all(inOrder_.begin(), inOrder_.end());
    all.insert(all.end(), overtaken_.begin(), overtaken_.end());
    return all;
}

std::optional<UnixTime> DeliveryOrder::watermarkLeaving(std::size_t count) const
{
    if (held() <= count)
        return std::nullopt;
    std::vector<HeldMessage> all = waiting();
    const auto last = all.begin() + static_cast<std::ptrdiff_t>(all.size() - count - 1);
    std::ranges::nth_element(all, last);
    return last->orderTs;
}

} // namespace dsmsg::messaging
