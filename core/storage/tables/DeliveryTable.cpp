// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs are encoded as two numbers of variable length (LEB128) each: how far the first seq lies from the end
// of the run before (zigzag; in the first run of a row from 0), then the count times two, plus one when they
// are late. A run of forgotten messages is its count, then 0.
#include "core/storage/tables/DeliveryTable.h"

#include <algorithm>
#include <array>

#include "core/base/Hash.h"
#include "core/storage/sqlite/Bytes.h"

namespace dsmsg::storage {

namespace {

void appendNumber(std::string& out, std::uint64_t value)
{
    for (; value >= 0x80; value >>= 7)
        out.push_back(static_cast<char>(value | 0x80));
    out.push_back(static_cast<char>(value));
}

/// Takes one number off `rest`; none when it is malformed.
std::optional<std::uint64_t> takeNumber(std::string_view& rest)
{
    std::uint64_t value = 0;
    for (unsigned shift = 0; shift < 64 && !rest.empty(); shift += 7) {
        const auto byte = static_cast<unsigned char>(rest.front());
        rest.remove_prefix(1);
        value |= std::uint64_t{byte & 0x7Fu} << shift;
        if (byte < 0x80)
            return value;
    }
    return std::nullopt;
}

std::uint64_t zigzag(std::uint64_t from, std::uint64_t to)
{
    const auto difference = static_cast<std::int64_t>(to - from);
    return (static_cast<std::uint64_t>(difference) << 1) ^ static_cast<std::uint64_t>(difference >> 63);
}

std::uint64_t unzigzag(std::uint64_t from, std::uint64_t value)
{
    return from + ((value >> 1) ^ (~(value & 1) + 1));
}

std::string encode(const std::vector<messaging::DeliveryRun>& runs)
{
    std::string out;
    Seq end;
    for (const messaging::DeliveryRun& run : runs) {
        if (!run.firstSeq) {
            appendNumber(out, run.count);
            appendNumber(out, 0);
            continue;
        }
        appendNumber(out, zigzag(end.value, run.firstSeq.value));
        appendNumber(out, run.count << 1 | (run.late ? 1u : 0u));
        end = run.endSeq();
    }
    return out;
}

/// None when it is malformed, or not `count` messages.
std::optional<std::vector<messaging::DeliveryRun>> decode(std::string_view bytes, std::uint64_t count)
{
    std::vector<messaging::DeliveryRun> runs;
    Seq end;
    while (!bytes.empty()) {
        const auto distance = takeNumber(bytes);
        const auto length = takeNumber(bytes);
        if (length == 0U && distance > 0U && *distance <= count) {
            count -= *distance;
            runs.push_back({Seq(), *distance, false});
            continue;
        }
        if (!distance || !length || *length >> 1 == 0 || *length >> 1 > count)
            return std::nullopt;
        count -= *length >> 1;
        runs.push_back({Seq(unzigzag(end.value, *distance)), *length >> 1, (*length & 1) != 0});
        end = runs.back().endSeq();
    }
    return count == 0 ? std::optional(std::move(runs)) : std::nullopt;
}

std::uint32_t checksum(DeliverySeq first, std::uint64_t count, Seq reach, std::string_view runs)
{
    std::array<char, 24> fields{};
    storeLittle(&fields[0], first.value);
    storeLittle(&fields[8], count);
    storeLittle(&fields[16], reach.value);
    return crc32(runs, crc32({fields.data(), fields.size()}));
}

} // namespace

std::size_t encodedBytes(const std::vector<messaging::DeliveryRun>& runs)
{
    return encode(runs).size();
}

DeliveryTable::DeliveryTable(Database& database)
    : database_(database)
    , replace_(database, QLatin1String("INSERT OR REPLACE INTO delivery (first, count, reach, crc, runs)"
                                       " VALUES (?, ?, ?, ?, ?)"))
    , containing_(database,
                  QLatin1String("SELECT first, count, reach, crc, runs FROM delivery WHERE first <= ?"
                                " ORDER BY first DESC LIMIT 1"))
    , rows_(database, QLatin1String("SELECT first, count, reach, crc, runs FROM delivery WHERE first >="
                                    " coalesce((SELECT max(first) FROM delivery WHERE first <= ?), 0)"
                                    " ORDER BY first"))
    , reach_(database,
             QLatin1String(
                 "SELECT first, count, reach FROM delivery WHERE first <= ? ORDER BY first DESC LIMIT 1"))
    , remove_(database, QLatin1String("DELETE FROM delivery WHERE first >= ? AND first < ?"))
{
}

Result<void> DeliveryTable::store(const DeliveryRow& row)
{
    const std::string runs = encode(row.runs);
    return replace_.run(qint64(toSql(row.first.value)), qint64(row.count), qint64(toSql(row.reach.value)),
                        qint64(checksum(row.first, row.count, row.reach, runs)), rawBlob(runs));
}

Result<void> DeliveryTable::replace(const DeliveryRow& runs)
{
    if (auto removed = remove_.run(qint64(toSql(runs.first.value)), qint64(toSql(runs.end().value)));
        !removed)
        return removed;
    const std::size_t rows = encodedBytes(runs.runs) / deliveryRowBytes + 1;
    const std::size_t runsPerRow = runs.runs.size() / rows + 1;
    DeliveryRow row{runs.first, 0, runs.reach, {}};
    for (const messaging::DeliveryRun& run : runs.runs) {
        row.runs.push_back(run);
        row.count += run.count;
        row.reach = std::max(row.reach, run.firstSeq ? run.endSeq().previous() : Seq());
        if (row.runs.size() < runsPerRow && row.end() < runs.end())
            continue;
        if (auto stored = store(row); !stored)
            return stored;
        row = {row.end(), 0, row.reach, {}};
    }
    return {};
}

Result<DeliveryRow> DeliveryTable::take(const Statement& row) const
{
    DeliveryRow taken{
        DeliverySeq(fromSql(row.integer(0))), fromSql(row.integer(1)), Seq(fromSql(row.integer(2))), {}};
    const QByteArray bytes = row.bytes(4);
    const bool intact =
        row.integer(3) == std::int64_t{checksum(taken.first, taken.count, taken.reach, viewOf(bytes))};
    auto runs = intact ? decode(viewOf(bytes), taken.count) : std::nullopt;
    if (!runs)
        return Error{Error::Kind::Corrupt, database_.path().toStdString() + ": the order of delivery from " +
                                               std::to_string(taken.first.value) + " on is damaged"};
    taken.runs = std::move(*runs);
    return taken;
}

Result<std::optional<DeliveryRow>> DeliveryTable::last()
{
    const Finisher finisher(containing_);
    auto found = containing_.first(qint64(INT64_MAX));
    if (!found)
        return found.error();
    if (!*found)
        return std::optional<DeliveryRow>();
    auto row = take(containing_);
    if (!row)
        return row.error();
    return std::optional(std::move(*row));
}

Result<std::optional<DeliveryRow>> DeliveryTable::containing(DeliverySeq delivery)
{
    const Finisher finisher(containing_);
    auto found = containing_.first(qint64(toSql(delivery.value)));
    if (!found)
        return found.error();
    if (!*found)
        return std::optional<DeliveryRow>();
    auto row = take(containing_);
    if (!row)
        return row.error();
    return delivery < row->end() ? std::optional(std::move(*row)) : std::nullopt;
}

Result<void> DeliveryTable::forEach(DeliverySeq delivery,
                                    const std::function<bool(const DeliveryRow&)>& visit)
{
    const Finisher finisher(rows_);
    if (auto started = rows_.start(qint64(toSql(delivery.value))); !started)
        return started;
    std::optional<DeliverySeq> expected;
    while (true) {
        auto more = rows_.next();
        if (!more)
            return more.error();
        if (!*more)
            return {};
        auto row = take(rows_);
        if (!row)
            return row.error();
        if (expected && row->first != *expected)
            return Error{Error::Kind::Corrupt, database_.path().toStdString() +
                                                   ": the order of delivery from " +
                                                   std::to_string(expected->value) + " on is missing"};
        expected = row->end();
        if (!visit(*row))
            return {};
    }
}

Result<std::optional<DeliveryRow>> DeliveryTable::headAt(DeliverySeq delivery)
{
    const Finisher finisher(reach_);
    const auto found = reach_.first(qint64(toSql(delivery.value)));
    if (!found)
        return found.error();
    if (!*found)
        return std::optional<DeliveryRow>();
    return std::optional(DeliveryRow{DeliverySeq(fromSql(reach_.integer(0))),
                                     fromSql(reach_.integer(1)),
                                     Seq(fromSql(reach_.integer(2))),
                                     {}});
}

/// Safe although rows may be rewritten between its reads: deliveries that were all below `seq` stay so.
Result<std::optional<DeliverySeq>> DeliveryTable::firstReaching(Seq seq)
{
    // Walks back while the row reaches `seq`, then forward while it does not.
    DeliverySeq at(seq.value);
    std::optional<DeliverySeq> notBefore;
    std::optional<DeliverySeq> reaching;
    while (at && (!reaching || !notBefore)) {
        const auto head = headAt(at);
        if (!head)
            return head.error();
        const std::optional<DeliveryRow>& row = *head;
        if (!row || (notBefore && row->end() <= at))
            return reaching;
        if (row->reach < seq) {
            notBefore = at = row->end();
        } else {
            reaching = row->first;
            at = row->first.previous();
        }
    }
    return notBefore ? notBefore : reaching;
}

Result<std::vector<DeliveryPlace>> DeliveryTable::places(std::span<const Seq> seqs)
{
    std::vector<DeliveryPlace> places(seqs.size());
    const auto begin = seqs.empty() ? std::optional<DeliverySeq>() : firstReaching(seqs.front());
    if (!begin)
        return begin.error();
    const std::optional<DeliverySeq> from = *begin;
    if (!from)
        return places;
    std::size_t missing = places.size();
    auto read = forEach(*from, [&](const DeliveryRow& row) {
        DeliverySeq next = row.first;
        for (const messaging::DeliveryRun& run : row.runs) {
            auto seq = run.firstSeq ? std::ranges::lower_bound(seqs, run.firstSeq) : seqs.end();
            for (; seq != seqs.end() && *seq < run.endSeq(); ++seq, --missing)
                places[static_cast<std::size_t>(seq - seqs.begin())] = {next + (*seq - run.firstSeq),
                                                                        run.late};
            next = next + run.count;
        }
        return missing > 0;
    });
    if (!read)
        return read.error();
    return places;
}

Result<std::vector<messaging::DeliveryRun>> DeliveryTable::runsAfter(DeliverySeq after, std::size_t runsMax)
{
    std::vector<messaging::DeliveryRun> runs;
    auto read = forEach(after.next(), [&](const DeliveryRow& row) {
        std::uint64_t known = after.next() - row.first;
        for (const messaging::DeliveryRun& run : row.runs) {
            const std::uint64_t passed = std::min(known, run.count);
            known -= passed;
            if (passed < run.count)
                appendRun(runs, run.after(passed));
        }
        return runs.size() <= runsMax;
    });
    if (!read)
        return read.error();
    runs.resize(std::min(runs.size(), runsMax));
    return runs;
}

} // namespace dsmsg::storage
