// SPDX-License-Identifier: GPL-3.0-or-later
//
// A row under the seq of a message holds its encoded options, its unique name, and when it expires. A row in
// the list of a name is that name and the seq, and holds the expiry again. A row in the list of a reference
// holds the recipient. The rows belong to no queue, because a message may come before its queue.
#include "core/queues/state/JobOptionTable.h"

namespace dsmsg::queues {

namespace {

constexpr char optionList = 'O';
constexpr char uniqueList = 'U';
constexpr char unlistedList = 'V';
constexpr char refList = 'X'; ///< its bare prefix is the row of `hasLabels_`

std::string keyOfUnlisted(std::string name, Seq seq)
{
    name[QueueRows::listBytes - 1] = unlistedList;
    return withSeq(std::move(name), seq);
}

} // namespace

void JobOptionTable::load()
{
    wasUsed_ = rows_.first(rows_.key(0, optionList)).has_value();
    hasLabels_ = rows_.find(rows_.key(0, refList)).has_value();
}

std::string JobOptionTable::listOfRef(std::string_view ref) const
{
    return withName(rows_.key(0, refList), shortName(ref));
}

std::string JobOptionTable::recipientIn(const std::string& list, Seq seq) const
{
    return std::string(rows_.find(withSeq(list, seq)).value_or(""));
}

std::optional<JobOptions> JobOptionTable::find(Seq seq) const
{
    const auto value = wasUsed_ ? rows_.find(rows_.key(0, optionList, seq.value)) : std::nullopt;
    if (!value)
        return std::nullopt;
    CborReader reader(*value);
    auto options = messaging::readRecord<JobOptions>(reader);
    if (!reader.ok())
        rows_.damaged();
    return options;
}

std::uint64_t JobOptionTable::bytesOf(Seq seq) const
{
    constexpr std::uint64_t rowBytes = 24;
    constexpr std::uint64_t listedBytes =
        100; // the lists of names have no order, so their leaves are half empty
    const auto value = rows_.find(rows_.key(0, optionList, seq.value));
    if (!value)
        return 0;
    CborReader reader(*value);
    const bool hasRef = !messaging::readRecord<JobOptions>(reader).ref.empty();
    const bool isUnique = !reader.bytes().empty();
    return rowBytes + value->size() * 5 / 4 + (hasRef ? listedBytes : 0) + (isUnique ? listedBytes : 0);
}

JobOptionTable::Name JobOptionTable::nameOf(std::string_view unique, std::string_view recipient,
                                            std::string_view idSpace) const
{
    // The separator is a byte that no UTF-8 text has.
    const std::uint64_t scope = messaging::hashOf(std::string(idSpace).append("\xff").append(recipient));
    return withName(rows_.key(0, uniqueList, scope), shortName(unique));
}

std::optional<JobOptionTable::Named> JobOptionTable::next(const Name& name, Seq after) const
{
    const auto row = rows_.first(withSeq(name, after.next()), name.size());
    if (!row)
        return std::nullopt;
    return Named{Seq(messaging::lastNumberIn(row->key)),
                 UnixTime(Duration(static_cast<std::int64_t>(messaging::numberIn(row->value))))};
}

Seq JobOptionTable::nextEver(const Name& name, Seq after) const
{
    const Seq listed = next(name, after).value_or(Named()).seq;
    const auto row = rows_.first(keyOfUnlisted(name, after.next()), name.size());
    const Seq unlisted(row ? messaging::lastNumberIn(row->key) : 0);
    return listed && unlisted ? std::min(listed, unlisted) : std::max(listed, unlisted);
}

std::pair<JobOptionTable::Name, std::string> JobOptionTable::entryOf(Seq seq) const
{
    const auto value = wasUsed_ ? rows_.find(rows_.key(0, optionList, seq.value)) : std::nullopt;
    if (!value)
        return {};
    CborReader reader(*value);
    messaging::readRecord<JobOptions>(reader);
    return {Name{reader.bytes()}, std::string(reader.bytes())};
}

void JobOptionTable::add(const messaging::MessageView& message, Seq seq)
{
    wasUsed_ = true;
    JobOptions options = jobOptionsIn(message);
    const std::string unique = std::exchange(options.unique, {});
    if (options.hasLabels() && !std::exchange(hasLabels_, true))
        rows_.put(rows_.key(0, refList), {});
    options.summary.clear();
    options.after.clear();
    options.links.clear();
    options.flow.clear();
    if (!options.ref.empty())
        rows_.put(withSeq(listOfRef(options.ref), seq), message.recipient);
    std::string expiry;
    messaging::appendNumber(
        expiry,
        static_cast<std::uint64_t>(message.expiry().value_or(UnixTime::max()).time_since_epoch().count()));
    CborWriter writer;
    writeRecord(writer, options);
    writer.bytes(unique.empty() ? Name() : nameOf(unique, message.recipient, message.idSpace));
    writer.bytes(expiry);
    rows_.put(rows_.key(0, optionList, seq.value), writer.buffer());
    if (!unique.empty())
        list(seq);
}

void JobOptionTable::list(Seq seq)
{
    if (const auto [name, expiry] = entryOf(seq); !name.empty())
        rows_.put(withSeq(name, seq), expiry);
}

void JobOptionTable::unlist(const Name& name, Seq seq)
{
    rows_.erase(withSeq(name, seq));
    rows_.put(keyOfUnlisted(name, seq), {});
}

void JobOptionTable::removed(Seq seq)
{
    const auto options = find(seq);
    if (!options)
        return;
    if (!options->ref.empty())
        rows_.erase(withSeq(listOfRef(options->ref), seq));
    if (const Name name = nameOf(seq); !name.empty()) {
        rows_.erase(withSeq(name, seq));
        rows_.erase(keyOfUnlisted(name, seq));
    }
    rows_.erase(rows_.key(0, optionList, seq.value));
}

} // namespace dsmsg::queues
