// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/storage/state/Undelivered.h"

#include <algorithm>

#include "core/messaging/Command.h"

namespace dsmsg::storage {

namespace {

/// Appends the messages of the row that are not delivered.
Result<void> collect(const BatchRow& row, DeliveryTable& deliveries,
                     std::vector<messaging::HeldMessage>& held)
{
    std::vector<Seq> seqs;
    std::vector<UnixTime> times;
    const auto note = [&](Seq seq, const auto&, const messaging::MessageView& message) {
        seqs.push_back(seq);
        times.push_back(message.orderTs());
        return true;
    };
    const auto batch = unpackBatch(row.firstSeq, row.count, row.segments);
    if (auto read = batch ? batch->forEach(row.firstSeq, note) : batch.error(); !read)
        return read;
    const auto places = deliveries.places(seqs);
    if (!places)
        return places.error();
    for (std::size_t n = 0; n < seqs.size(); ++n) {
        if (!(*places)[n].delivery)
            held.push_back({times[n], seqs[n]});
    }
    return {};
}

} // namespace

Result<std::vector<messaging::HeldMessage>> readUndelivered(BatchTable& batches, DeliveryTable& deliveries,
                                                            const messaging::AppliedState& applied)
{
    const std::uint64_t delivered = applied.delivery.last.value;
    std::vector<messaging::HeldMessage> held;
    Seq last = applied.lastSeq;
    while (last && held.size() + delivered < applied.lastSeq.value) {
        const auto row = batches.required(last);
        if (auto collected = row ? collect(*row, deliveries, held) : row.error(); !collected)
            return collected.error();
        last = row->firstSeq.previous();
    }
    if (held.size() + delivered != applied.lastSeq.value)
        return Error{Error::Kind::Corrupt, "The state has " + std::to_string(applied.lastSeq.value) +
                                               " messages, " + std::to_string(delivered) +
                                               " of them delivered and " + std::to_string(held.size()) +
                                               " waiting for it"};
    return held;
}

} // namespace dsmsg::storage
