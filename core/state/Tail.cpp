// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/Tail.h"

namespace dsmsg::messaging {

Result<void> TailEntry::writeTo(Store& store) const
{
    const Result<void> added = batch.count > 0 ? store.addBatch(batch) : Result<void>();
    return added ? store.addDeliveries(deliveries) : added;
}

std::vector<const TailEntry*> Tail::entriesUpTo(const TailEntry* newest)
{
    std::vector<const TailEntry*> entries;
    for (; newest != nullptr; newest = newest->before.get())
        entries.push_back(newest);
    std::ranges::reverse(entries);
    return entries;
}

std::optional<Seq> Tail::find(const IdHash& id) const
{
    const auto found = ids_.find(id);
    return found != ids_.end() ? std::optional(found->second) : std::nullopt;
}

bool Tail::hasExpiries() const
{
    return std::ranges::any_of(entriesUpTo(newest_.get()),
                               [](const TailEntry* entry) { return !entry->batch.expiries.empty(); });
}

std::size_t Tail::weightOf(const TailEntry& entry)
{
    constexpr std::size_t ofEntry = 4096;
    constexpr std::size_t ofDelivery = 128;
    std::size_t weight = ofEntry + entry.entry->data.size();
    for (const DeliveryRun& run : entry.deliveries)
        weight += ofDelivery * run.count;
    return weight;
}

void Tail::add(std::shared_ptr<TailEntry> entry)
{
    for (std::size_t i = 0; i < entry->batch.ids.size(); ++i)
        ids_.emplace(entry->batch.ids[i], entry->batch.firstSeq + i);
    weight_ += weightOf(*entry);
    entry->before = std::move(newest_);
    newest_ = std::move(entry);
}

void Tail::clear()
{
    newest_.reset();
    ids_.clear();
    weight_ = 0;
}

} // namespace dsmsg::messaging
