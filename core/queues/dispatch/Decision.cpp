// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/Decision.h"

#include <algorithm>

namespace dsmsg::queues {

const QueueRule& Decision::rule() const
{
    static const QueueRule usual;
    return head != nullptr ? head->rule : usual;
}

Seq Decision::through() const
{
    return std::max({change.through, head != nullptr ? head->through : Seq(),
                     previous != nullptr ? previous->change.through : Seq()});
}

bool Decision::isTouched(Seq seq) const
{
    return touched.contains(seq) || (previous != nullptr && previous->touched.contains(seq));
}

bool Decision::maySetSchedule(const std::string& name) const
{
    return previous == nullptr && std::ranges::all_of(operations, [&](const messaging::Order& operation) {
               const auto* set = std::get_if<SetSchedule>(&operation);
               return set != nullptr && set->name != name;
           });
}

} // namespace dsmsg::queues
