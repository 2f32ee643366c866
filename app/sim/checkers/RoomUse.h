// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every node counts what it keeps, and no sender is refused for a room that was never set. Removals judges
// what the room removes.
#pragma once

#include "app/sim/checkers/RoomModel.h"

namespace dsmsg::sim {

class RoomUse final : public Checker
{
public:
    explicit RoomUse(const RoomModel& room)
        : room_(room)
    {
    }
    std::string name() const override { return "RoomUse"; }

    void onAccounts(const ClusterView&, const NodeView& node, const AccountsView& view) override
    {
        const std::uint64_t bytes = RoomModel::usedAtLeast(view.kept) + view.historyBytes;
        if (view.messages != view.kept.messages || view.bytes != bytes)
            fail(nameOfSlot(node.slot), "'s accounts have ", view.messages, " messages of ", view.bytes,
                 " bytes, and it keeps ", view.kept.messages, " of ", bytes);
    }
    void onOutcome(const ClusterView&, const Address& address, const replica::SendResult& result) override
    {
        // A leader that was deposed and does not know it yet refuses by an earlier room.
        const auto* denied = std::get_if<replica::Denied>(&result);
        if (denied != nullptr && denied->cause == replica::Denied::Cause::NoRoom && !room_.wasEverSet())
            fail(address.first, " to ", address.second,
                 " gets no_room, and the cluster has never had a room");
    }

private:
    const RoomModel& room_;
};

} // namespace dsmsg::sim
