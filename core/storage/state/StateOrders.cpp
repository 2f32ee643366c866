// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state store's part in administrative commands: cursors, rules, tokens, parts, leaves, removals. Reading
// them needs no transaction.
#include "core/storage/state/SqliteStateStore.h"

#include "core/storage/index/TopicNames.h"
#include "core/storage/sqlite/Migrations.h"

namespace dsmsg::storage {

Result<void> SqliteStateStore::indexTopics()
{
    if (std::exchange(indexesTopics_, true))
        return {};
    if (auto inserted = insertJoined(); !inserted)
        return inserted.error();
    return passOn(writeTopicsFrom(*database_, lastSeq_.next()));
}

Result<void> SqliteStateStore::markTombstones()
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    return marksTombstones_ ? Result<void>() : passOn(storage::markTombstones(*database_));
}

Result<messaging::TombstoneForm> SqliteStateStore::tombstoneForm()
{
    const auto marked = marksTombstones_ ? Result<bool>(true) : passOn(marksTombstones(*database_));
    if (!marked)
        return marked.error();
    marksTombstones_ = *marked;
    return *marked ? messaging::TombstoneForm::Marked : messaging::TombstoneForm::Plain;
}

Result<std::vector<messaging::RemovedMessage>>
SqliteStateStore::remove(std::span<const messaging::SeqRange> ranges)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    DSMSG_ASSERT(ranges.empty() || ranges.back().end() <= lastSeq_.next(), "only messages are removed");
    if (auto inserted = insertJoined(); !inserted)
        return inserted.error();
    const auto form = tombstoneForm();
    if (!form)
        return form.error();
    auto removed = remover_.remove(ranges, {*form, removedAt_});
    if (!removed)
        return fail(removed.error());
    wal_.grew(removed->bytes + removed->rows * databasePageBytes);
    indexes_.noteRemoval();
    return std::move(removed->messages);
}

Result<Seq> SqliteStateStore::reachOfRemoval(std::span<const messaging::SeqRange> ranges,
                                             std::size_t bytesMax)
{
    if (auto inserted = insertJoined(); !inserted)
        return inserted.error();
    return passOn(remover_.reach(ranges, bytesMax));
}

Result<Seq> SqliteStateStore::nextKept(Seq from)
{
    if (auto inserted = insertJoined(); !inserted)
        return inserted.error();
    return passOn(remover_.nextKept(from, (inTransaction_ ? lastSeq_ : applied_.lastSeq).next()));
}

Result<std::optional<Seq>> SqliteStateStore::findCursor(const std::string& recipient)
{
    return passOn(cursors_.table().find(recipient));
}

Result<std::size_t> SqliteStateStore::cursorCount()
{
    return cursors_.count();
}

Result<void> SqliteStateStore::setCursor(const messaging::InboxCursor& cursor)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    wal_.grew(databasePageBytes);
    return passOn(cursors_.set(cursor));
}

Result<void> SqliteStateStore::removeCursors(const std::optional<std::string>& recipient)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    wal_.grew(databasePageBytes);
    return passOn(cursors_.remove(recipient));
}

Result<void> SqliteStateStore::setRule(const messaging::RetentionRule& rule)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    wal_.grew(databasePageBytes);
    return passOn(rules_.set(rule));
}

Result<std::vector<messaging::RetentionRule>> SqliteStateStore::rules()
{
    return passOn(rules_.all());
}

Result<void> SqliteStateStore::setToken(const messaging::SetToken& order)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    wal_.grew(databasePageBytes);
    return passOn(tokens_.set(order));
}

Result<std::vector<messaging::Token>> SqliteStateStore::tokens()
{
    return passOn(tokens_.all());
}

Result<void> SqliteStateStore::setPart(const messaging::StatePart& part)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    wal_.grew(databasePageBytes + part.value.size());
    return passOn(parts_.set(part));
}

Result<std::vector<messaging::StatePart>> SqliteStateStore::parts()
{
    return passOn(parts_.all());
}

Result<std::optional<messaging::Leaf>> SqliteStateStore::leafAt(std::string_view key)
{
    return passOn(leaves_.at(key));
}

void SqliteStateStore::countLookup()
{
    // There is one writer, so this need not lock the bus.
    rowsRead_.ofLedger.store(rowsRead_.ofLedger.load(std::memory_order_relaxed) + 1,
                             std::memory_order_relaxed);
}

Result<void> SqliteStateStore::putLeaf(const messaging::Leaf& leaf)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    wal_.grew(databasePageBytes + leaf.bytes() / databasePageBytes * databasePageBytes);
    return passOn(leaves_.put(leaf));
}

Result<void> SqliteStateStore::removeLeaves(std::string_view from, std::string_view end)
{
    DSMSG_ASSERT(inTransaction_, "begin() comes first");
    return passOn(leaves_.remove(from, end));
}

Result<messaging::WrittenLeaves> SqliteStateStore::leavesAfter(std::uint64_t stamp, std::size_t bytesMax)
{
    DSMSG_ASSERT(!inTransaction_, "a snapshot is read between transactions");
    return passOn(leaves_.after(stamp, bytesMax));
}

Result<std::vector<Seq>> SqliteStateStore::expired(UnixTime now, std::size_t limit)
{
    return passOn(expiries_.ended(now, limit));
}

} // namespace dsmsg::storage
