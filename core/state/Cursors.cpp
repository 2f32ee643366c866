// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/Cursors.h"

#include "core/messaging/topics/TopicsFormat.h"

namespace dsmsg::messaging {

void Cursors::load(const std::vector<StatePart>& parts)
{
    filtered_.clear();
    for (const StatePart& part : parts) {
        if (part.key.starts_with(inboxFilterMark))
            filtered_.emplace(part.key.substr(inboxFilterMark.size()), part.value);
    }
}

Result<OrderOutcome> Cursors::carryOut(const MoveCursor& order, const Context& context)
{
    auto cursor = store_.findCursor(order.recipient);
    if (!cursor)
        return cursor.error();
    const Seq before = cursor->value_or(Seq());
    if (order.seq > context.lastSeq)
        return OrderOutcome{false, before};
    auto placed = *cursor && order.seq <= before
                      ? OrderOutcome{true, before}
                      : place({order.recipient, order.seq}, !*cursor, order.by, context);
    if (placed && placed->done)
        owners_.noteUse({Possession::Cursor, order.recipient}, order.by, context.access, context.stamp);
    return placed;
}

Result<OrderOutcome> Cursors::carryOut(const SetCursor& order, const Context& context)
{
    if (!order.seq) {
        const auto removed = remove(order.recipient);
        return removed ? Result<OrderOutcome>(OrderOutcome{true}) : removed.error();
    }
    const auto cursor = store_.findCursor(order.recipient);
    if (!cursor)
        return cursor.error();
    if (*order.seq > context.lastSeq)
        return OrderOutcome{false, cursor->value_or(Seq())};
    if (order.filter && !filtered_.contains(order.recipient)) {
        if (filtered_.size() >= filteredInboxesMax)
            return OrderOutcome{false, Seq(), true};
        if (auto why = owners_.refusal(context.access, order.by, Possession::InboxFilter, filtered_.size()))
            return OrderOutcome::refused(std::move(*why));
    }
    auto placed = place({order.recipient, *order.seq}, !*cursor, order.by, context);
    if (!placed || !placed->done)
        return placed;
    if (auto set = order.setsFilter ? setFilter(order.recipient, order.filter) : Result<void>(); !set)
        return set.error();
    // An operator who moves the cursor of another token does not use that inbox.
    const Thing thing{Possession::Cursor, order.recipient};
    if (!order.by.empty() && owners_.keeperOf(thing).empty())
        owners_.noteUse(thing, order.by, context.access, context.stamp);
    owners_.setParts(thing, filtered_.count(order.recipient));
    return placed;
}

Result<void> Cursors::remove(const std::string& inbox)
{
    const auto cursor = store_.findCursor(inbox);
    if (!cursor)
        return cursor.error();
    if (!filtered_.contains(inbox)) // what it has not read waits for the next consumer of that name
        former_.add({inbox, false, {}, cursor->value_or(Seq())});
    owners_.release({Possession::Cursor, inbox});
    const Result<void> removed = store_.removeCursors(inbox);
    return removed ? setFilter(inbox, std::nullopt) : removed;
}

Result<OrderOutcome> Cursors::place(const InboxCursor& cursor, bool isNew, const std::string& by,
                                    const Context& context)
{
    if (isNew) {
        const auto count = store_.cursorCount();
        if (!count)
            return count.error();
        if (*count >= cursorsMax)
            return OrderOutcome{false, Seq(), true};
        if (auto why = owners_.refusal(context.access, by, Possession::Cursor, *count))
            return OrderOutcome::refused(std::move(*why));
    }
    if (auto set = store_.setCursor(cursor); !set)
        return set.error();
    return OrderOutcome{true, cursor.seq};
}

Result<void> Cursors::setFilter(const std::string& inbox, const std::optional<TopicFilter>& filter)
{
    const auto before = filtered_.extract(inbox);
    if (before && (!filter || filter->text() != before.mapped()))
        former_.add({before.mapped(), true, {}, Seq(UINT64_MAX)});
    if (filter)
        filtered_.emplace(inbox, filter->text());
    else if (!before)
        return {};
    return store_.setPart({std::string(inboxFilterMark) + inbox, filter ? filter->text() : std::string()});
}

} // namespace dsmsg::messaging
