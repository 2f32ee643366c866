// SPDX-License-Identifier: GPL-3.0-or-later
//
// A row holds the encoded options under the seq of their message. The rows belong to no queue, because a
// message may come before its queue.
#include "core/messaging/queues/JobOptionTable.h"

namespace dsmsg::messaging {

namespace {

constexpr char optionList = 'O';

} // namespace

void JobOptionTable::load()
{
    wasUsed_ = rows_.first(rows_.key(0, optionList)).has_value();
}

std::optional<JobOptions> JobOptionTable::find(Seq seq) const
{
    const auto value = wasUsed_ ? rows_.find(rows_.key(0, optionList, seq.value)) : std::nullopt;
    if (!value)
        return std::nullopt;
    CborReader reader(*value);
    auto options = readRecord<JobOptions>(reader);
    if (!reader.ok())
        rows_.damaged();
    return options;
}

void JobOptionTable::add(const MessageView& message, Seq seq)
{
    wasUsed_ = true;
    rows_.put(rows_.key(0, optionList, seq.value), message.job);
}

void JobOptionTable::removed(Seq seq)
{
    if (wasUsed_)
        rows_.erase(rows_.key(0, optionList, seq.value));
}

} // namespace dsmsg::messaging
