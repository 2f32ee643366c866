// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/StateHash.h"

#include "core/base/Cbor.h"
#include "core/messaging/Command.h"

namespace dsmsg::messaging {

Bits128 nextHash(const AppliedState& state, const raft::Entry& entry, const AppliedEntry& outcome)
{
    CborWriter writer(64 + 10 * outcome.messages.size());
    writer.unsignedInteger(entry.index.value);
    writer.unsignedInteger(entry.term.value);
    writer.unsignedInteger(static_cast<std::uint64_t>(entry.kind));
    for (const AppliedMessage& message : outcome.messages) {
        writer.unsignedInteger(message.seq.value);
        writer.boolean(message.duplicate);
    }
    writer.unsignedInteger(state.delivery.last.value);
    writer.unsignedInteger(state.delivery.orderHash);
    writer.unsignedInteger(state.delivery.late);
    for (const OrderOutcome& order : outcome.orders) {
        writer.boolean(order.done);
        writer.unsignedInteger(order.cursor.value);
    }
    if (!outcome.removed.empty()) {
        writer.unsignedInteger(state.kept.first.value);
        writer.unsignedInteger(state.kept.messages);
        writer.unsignedInteger(state.kept.bytes);
    }
    if (state.forgetting.hasBegun())
        writer.unsignedInteger(state.forgetting.forgotten);
    if (entry.kind != raft::EntryKind::Command || !rulesOf(entry.data).isSummed)
        return blake2s128({state.hash.view(), writer.buffer(), entry.data});
    writer.unsignedInteger(crc32(entry.data));
    return blake2s128({state.hash.view(), writer.buffer()});
}

} // namespace dsmsg::messaging
