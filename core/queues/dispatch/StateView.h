// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the dispatcher reads of the state machine. The state machine contains the state of the queues, so it
// lies in a higher layer, and this one cannot name it.
#pragma once

#include <memory>

#include "core/messaging/Store.h"
#include "core/messaging/room/Room.h"

namespace dsmsg::queues {

class StateView
{
public:
    virtual messaging::AppliedState applied() const = 0;
    virtual const std::shared_ptr<const messaging::Access>& access() const = 0;
    virtual Result<std::vector<std::optional<Seq>>> findIds(std::span<const messaging::IdHash> ids) const = 0;
    virtual Result<std::optional<Seq>> findId(const messaging::IdHash& id) const = 0;
    /// The number of MQTT sessions that subscribe to the queue.
    virtual std::uint64_t subscribersOf(const std::string& queue) const = 0;
    virtual const messaging::Room& room() const = 0;

protected:
    ~StateView() = default;
};

} // namespace dsmsg::queues
