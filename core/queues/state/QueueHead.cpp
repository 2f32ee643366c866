// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/state/QueueHead.h"

#include "core/queues/state/FormerConsumers.h"

#include "core/messaging/MessageCodec.h"

namespace dsmsg::queues {

namespace {

constexpr std::uint64_t ledgerHeadFields = 10;
constexpr std::uint64_t laterHeadFields = 13;
constexpr std::uint64_t failedHeadFields = 17;

} // namespace

void writeQueueHead(CborWriter& writer, const QueueHead& queue)
{
    writer.array(!queue.historiesAfter     ? ledgerHeadFields
                 : queue.totals.failed > 0 ? failedHeadFields
                                           : laterHeadFields);
    writer.text(queue.name);
    for (const std::uint64_t number : {queue.through.value, queue.reach.value, queue.leases})
        writer.unsignedInteger(number);
    writeRecord(writer, queue.rule);
    const JobTotals& totals = queue.totals;
    for (const std::uint64_t number : {totals.done, totals.retried, totals.dead, totals.dropped})
        writer.unsignedInteger(number);
    writer.array(2 * queue.starts.size());
    for (const Starts& starts : queue.starts) {
        writer.integer(starts.at.time_since_epoch().count());
        writer.unsignedInteger(starts.count);
    }
    if (!queue.historiesAfter)
        return;
    for (const std::uint64_t number : {queue.historiesAfter->value, queue.beganAfter.value, totals.expired})
        writer.unsignedInteger(number);
    if (totals.failed > 0) {
        writer.unsignedInteger(totals.failed);
        writer.text(queue.failing.name);
        writer.unsignedInteger(queue.failing.jobs);
        writer.integer(queue.failing.last.time_since_epoch().count());
    }
    if (queue.rule.isEndpoint())
        writeRecord(writer, queue.health);
}

QueueHead readQueueHead(CborReader& reader, std::uint64_t rows)
{
    const std::uint64_t fields = reader.array();
    if (fields != ledgerHeadFields && fields != laterHeadFields && fields != failedHeadFields)
        reader.fail();
    QueueHead queue{std::string(reader.text()), rows};
    for (std::uint64_t* number : {&queue.through.value, &queue.reach.value, &queue.leases})
        *number = reader.unsignedInteger();
    queue.rule = messaging::readRecord<QueueRule>(reader);
    JobTotals& totals = queue.totals;
    for (std::uint64_t* number : {&totals.done, &totals.retried, &totals.dead, &totals.dropped})
        *number = reader.unsignedInteger();
    for (std::uint64_t left = reader.array(); left > 1 && reader.ok(); left -= 2) {
        const UnixTime at(messaging::readDuration(reader, messaging::timeMax));
        queue.starts.push_back({at, reader.unsignedInteger()});
    }
    if (fields != ledgerHeadFields) {
        for (std::uint64_t* number :
             {&queue.historiesAfter.emplace().value, &queue.beganAfter.value, &totals.expired})
            *number = reader.unsignedInteger();
        if (fields == failedHeadFields) {
            totals.failed = reader.unsignedInteger();
            queue.failing = {std::string(reader.text()), reader.unsignedInteger(),
                             UnixTime(messaging::readDuration(reader, messaging::timeMax))};
        }
        if (queue.rule.isEndpoint())
            messaging::readRecord(reader, queue.health);
    }
    return queue;
}

bool standsForName(const QueueRule& rule, const messaging::TopicFilter& filter)
{
    return rule.isEndpoint() && !filter.hasWildcards();
}

} // namespace dsmsg::queues
