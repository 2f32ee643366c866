// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/owners/PurgeScan.h"

#include "core/messaging/owners/OwnerNames.h"

namespace dsmsg::messaging {

/// `walked_` stops before the first message that is taken, because its removal may be lost.
Result<RetentionScan::Found> PurgeScan::find(Holders& holders, RemovalQuota quota)
{
    const Owner leaver = owners_.leaverAfter(0, Owner::Work::Messages);
    if (leaver.number == 0)
        return RetentionScan::Found();
    if (std::exchange(leaver_, leaver.number) != leaver.number)
        walked_ = {};
    const PageQuery query{.after = walked_,
                          .limit = pageMessagesMax,
                          .sender = {},
                          .recipient = {},
                          .bytesMax = 1U << 20,
                          .principal = std::make_shared<const Token>(readerOf(leaver.names))};
    const auto page = reader_.page(query);
    if (!page)
        return page.error();

    RemovalDraft draft(quota);
    for (const StoredMessage& stored : page->messages) {
        if (stored.seq > leaver.through)
            break;
        const bool isOwn = stored.message.recipient != everybody;
        if (isOwn && holders.of(stored, {.consumers = false})) // the ordering window or a lease, which end
            return RetentionScan::Found{draft.ranges()};
        if (isOwn && !draft.take(stored))
            break;
        walked_ = draft.empty() ? stored.seq : walked_;
    }
    if (!draft.empty())
        return RetentionScan::Found{draft.ranges(), true};
    walked_ = page->scannedThrough;
    const bool isDone = !page->more || walked_ >= leaver.through;
    return RetentionScan::Found{.ranges = {}, .more = true, .purged = isDone ? leaver.number : 0};
}

} // namespace dsmsg::messaging
