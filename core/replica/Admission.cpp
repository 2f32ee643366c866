// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Admission.h"

namespace dsmsg::replica {

Result<std::vector<Foreseen>> Admission::admit(const std::vector<messaging::IdHash>& ids)
{
    const auto known = machine_.findIds(ids);
    if (!known)
        return known.error();
    std::vector<Foreseen> all;
    all.reserve(ids.size());
    for (std::size_t i = 0; i < ids.size(); ++i) {
        auto one = admitOne(ids[i], (*known)[i]);
        if (!one)
            return one.error();
        all.push_back(std::move(*one));
    }
    return all;
}

Result<Foreseen> Admission::admitOne(const messaging::IdHash& id, std::optional<Seq> known)
{
    if (const auto twin = pending_.find(id); twin != pending_.end())
        return Foreseen{twin->second, true, {}};
    if (known && !messaging::isAmong(forgotten_, *known)) {
        auto first = reader_.bySeq(*known);
        if (!first)
            return first.error();
        return Foreseen{*known, true, std::move(*first)};
    }
    const Seq last = order_.empty() ? machine_.applied().lastSeq : order_.back().first;
    const Seq seq = last.next();
    pending_.emplace(id, seq);
    order_.emplace_back(seq, id);
    return Foreseen{seq, false, {}};
}

void Admission::caughtUp()
{
    const Seq applied = machine_.applied().lastSeq;
    while (!order_.empty() && order_.front().first <= applied) {
        pending_.erase(order_.front().second);
        order_.pop_front();
    }
}

void Admission::drop()
{
    pending_.clear();
    order_.clear();
}

} // namespace dsmsg::replica
