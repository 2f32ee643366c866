// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/retention/RetentionPreview.h"

namespace dsmsg::messaging {

RetentionPreview::RetentionPreview(MessageReader& reader, RetentionRule rule, UnixTime now,
                                   const KeptMessages& kept)
    : reader_(reader)
    , rule_(std::move(rule))
    , walk_{rule_, now, kept.messages, kept.bytes, kept.first.previous()}
    , counting_(rule_.recipient &&
                (rule_.limits.messages > 0 || rule_.limits.bytes > 0 || rule_.limits.lastValue))
    , after_(walk_.after)
{
    if (rule_.recipient)
        walk_.messages = walk_.bytes = 0;
}

Result<bool> RetentionPreview::step(Holders& holders)
{
    PageQuery query;
    query.after = after_;
    query.limit = 1000;
    query.bytesMax = 1u << 20;
    rule_.select(query);
    const auto page = reader_.page(query);
    if (!page)
        return page.error();
    after_ = page->scannedThrough;
    if (counting_) {
        count(*page);
        counting_ = page->more;
        after_ = counting_ ? after_ : walk_.after;
        return true;
    }
    const bool goesOn = take(*page, holders) && page->more;
    effect_.complete = !goesOn;
    return goesOn;
}

void RetentionPreview::count(const Page& page)
{
    for (const StoredMessage& stored : page.messages) {
        if (rule_.limits.lastValue)
            last_.add(stored);
        ++walk_.messages;
        walk_.bytes += contentBytes(stored.message);
    }
}

/// Counts the page's messages that the rule would remove. False: the rule keeps all later ones.
bool RetentionPreview::take(const Page& page, Holders& holders)
{
    for (const StoredMessage& stored : page.messages) {
        // Bridges and the ordering window only delay a removal, so their messages are counted.
        Respect respect = walk_.respect();
        respect.delays = false;
        const bool goes = walk_.takes(stored) || last_.of(stored.message.recipient) > stored.seq;
        if (!goes && !rule_.limits.lastValue)
            return false;
        if (!goes || walk_.sparesAsAudit(stored) || holders.of(stored, respect))
            continue;
        const Message& message = stored.message;
        ++effect_.messages;
        effect_.bytes += contentBytes(message);
        effect_.oldest = std::min(effect_.oldest.value_or(message.receiveTs), message.receiveTs);
        effect_.newest = std::max(effect_.newest.value_or(message.receiveTs), message.receiveTs);
        if (effect_.recipients.size() < recipientsMax || effect_.recipients.contains(message.recipient))
            ++effect_.recipients[message.recipient];
        else
            ++effect_.ofOthers;
    }
    return true;
}

} // namespace dsmsg::messaging
