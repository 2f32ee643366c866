// SPDX-License-Identifier: GPL-3.0-or-later
//
// A row under the seq of a message holds its encoded options, and the key of a second row if it has a unique
// name. That row holds the seq. The rows belong to no queue, because a
// message may come before its queue.
#include "core/messaging/queues/JobOptionTable.h"
#include "core/messaging/queues/JobIndex.h"

namespace dsmsg::messaging {

namespace {

constexpr char optionList = 'O';
constexpr char uniqueList = 'U';

std::string uniqueKey(const QueueRows& rows, std::string_view unique, std::string_view recipient,
                      std::string_view idSpace)
{
    // No UTF-8 text has the byte between the two.
    return rows.key(0, uniqueList, hashOf(std::string(idSpace).append("\xff").append(recipient))) +
           shortName(unique);
}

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

Seq JobOptionTable::lastNamed(std::string_view unique, std::string_view recipient,
                              std::string_view idSpace) const
{
    return Seq(numberIn(rows_.find(uniqueKey(rows_, unique, recipient, idSpace)).value_or("")));
}

std::string JobOptionTable::nameKeyOf(Seq seq) const
{
    const auto value = rows_.find(rows_.key(0, optionList, seq.value));
    if (!value)
        return {};
    CborReader reader(*value);
    readRecord<JobOptions>(reader);
    return std::string(reader.bytes());
}

void JobOptionTable::add(const MessageView& message, Seq seq)
{
    wasUsed_ = true;
    JobOptions options = jobOptionsIn(message);
    const std::string unique = std::exchange(options.unique, {});
    const std::string key =
        unique.empty() ? "" : uniqueKey(rows_, unique, message.recipient, message.idSpace);
    CborWriter writer;
    writeRecord(writer, options);
    writer.bytes(key);
    rows_.put(rows_.key(0, optionList, seq.value), writer.buffer());
    if (!key.empty())
        rows_.put(key, JobIndex::placeOf(seq));
}

void JobOptionTable::claimName(Seq seq)
{
    if (const std::string key = nameKeyOf(seq); !key.empty())
        rows_.put(key, JobIndex::placeOf(seq));
}

void JobOptionTable::removed(Seq seq)
{
    if (!wasUsed_)
        return;
    if (const std::string key = nameKeyOf(seq);
        !key.empty() && numberIn(rows_.find(key).value_or("")) == seq.value)
        rows_.erase(key);
    rows_.erase(rows_.key(0, optionList, seq.value));
}

} // namespace dsmsg::messaging
