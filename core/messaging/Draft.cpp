// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Draft.h"

namespace dsmsg::messaging {

namespace {

/// The longest delay, about 63 000 years. Added to any time before the year 11 000, it still fits a command.
constexpr std::chrono::seconds delayMax{2'000'000'000'000};

constexpr const char* neverDue = "ttl ends before the message is due, so no worker could get it. ttl counts "
                                 "from the arrival: make it longer than the delay";

} // namespace

std::string flawOf(const Draft& draft)
{
    if (draft.delay && (*draft.delay < Duration::zero() || *draft.delay > delayMax))
        return "delay must be a number of seconds from 0 to " + std::to_string(delayMax.count());
    if (draft.job && draft.recipient == everybody)
        return "job needs a recipient, because messages to all are in no queue";
    if (draft.job && draft.job->isUniqueForFlow() && !draft.job->yields())
        return "unique_for needs unique, and cannot replace a flow; cancel that flow instead";
    return draft.ttl && draft.delay >= draft.ttl ? neverDue : "";
}

std::string flawOf(const Draft& draft, UnixTime now)
{
    return draft.ttl && draft.at >= now + *draft.ttl ? neverDue : flawOf(draft);
}

std::string keyOf(const Draft& draft)
{
    if (!draft.job || draft.job->unique.empty() || !draft.key.empty())
        return draft.key;
    return "unique:" + toHex(hashMessageId(draft.job->unique, draft.idSpace + '\xff' + draft.recipient));
}

Message messageOf(Draft&& draft, UnixTime receiveTs, const Correction& correction)
{
    if (draft.delay)
        draft.at = receiveTs + *draft.delay;
    if (draft.job)
        draft.key = keyOf(draft);
    return {std::move(static_cast<Properties&>(draft)),
            std::move(draft.msgId),
            std::move(draft.sender),
            std::move(draft.recipient),
            std::move(draft.payload),
            draft.ts.value_or(receiveTs),
            receiveTs,
            correction};
}

} // namespace dsmsg::messaging
