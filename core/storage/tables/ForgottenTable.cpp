// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/tables/ForgottenTable.h"

#include <algorithm>

#include "core/base/Hash.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

using messaging::SeqRange;

namespace {

qint64 checksumOfRange(const SeqRange& range)
{
    std::string fields;
    appendLittle(fields, range.first.value);
    appendLittle(fields, range.count);
    return crc32(fields);
}

} // namespace

ForgottenTable::ForgottenTable(Database& database)
    : database_(database)
    , all_(database, QLatin1String("SELECT first_seq, count, crc FROM forgotten ORDER BY first_seq"))
    , insert_(database, QLatin1String("INSERT INTO forgotten (first_seq, count, crc) VALUES (?, ?, ?)"))
    , remove_(database, QLatin1String("DELETE FROM forgotten WHERE first_seq >= ? AND first_seq < ?"))
{
}

Result<void> ForgottenTable::load(std::uint64_t count)
{
    if (count == 0)
        return {};
    const Error damaged{Error::Kind::Corrupt,
                        database_.path().toStdString() + ": the list of forgotten messages is damaged"};
    const auto ranges = rowsOf<SeqRange>(all_, [&]() -> Result<SeqRange> {
        const SeqRange range{Seq(fromSql(all_.integer(0))), fromSql(all_.integer(1))};
        return all_.integer(2) == checksumOfRange(range) ? Result<SeqRange>(range) : damaged;
    });
    if (!ranges)
        return ranges.error();
    seqs_.add(*ranges);
    return seqs_.size() == count ? Result<void>() : damaged;
}

Result<void> ForgottenTable::add(std::span<const SeqRange> ranges)
{
    seqs_.add(ranges);
    added_.insert(added_.end(), ranges.begin(), ranges.end());
    Seq stored;
    for (const SeqRange& range : ranges) {
        if (range.first < stored)
            continue;
        const SeqRange whole = seqs_.around(range.first).value_or(range);
        stored = whole.end();
        const qint64 first = toSql(whole.first.value);
        if (auto removed = whole == range ? Result<void>() : remove_.run(first, qint64(toSql(stored.value)));
            !removed)
            return removed;
        if (auto inserted = insert_.run(first, qint64(toSql(whole.count)), checksumOfRange(whole)); !inserted)
            return inserted;
    }
    return {};
}

void ForgottenTable::rolledBack()
{
    if (added_.empty())
        return;
    std::ranges::sort(added_, {}, &SeqRange::first);
    messaging::SeqSet added;
    added.add(std::exchange(added_, {}));
    const std::vector<SeqRange> before = added.missing(seqs_.ranges());
    seqs_ = {};
    seqs_.add(before);
}

} // namespace dsmsg::storage
