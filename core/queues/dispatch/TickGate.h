// SPDX-License-Identifier: GPL-3.0-or-later
//
// Holds the messages of schedules to what holds for their owners' requests: the token's rate and its right to
// send, reserved names, the room and the quotas. A tick that is not admitted waits, as on a full disk.
#pragma once

#include "core/queues/dispatch/OpenBatch.h"

namespace dsmsg::queues {

class TickGate
{
public:
    explicit TickGate(OpenBatch& batch)
        : batch_(batch)
    {
    }

    /// Begins a pass over the ticks that are due.
    void begin() { hasHeldBack_ = false; }
    /// Turns to a schedule. False: its owner has used up its rate.
    bool opensFor(const std::string& queue, const std::string& name);
    /// Charges one message of that schedule. False: it must wait.
    bool admit(const messaging::Message& message);
    bool hasHeldBack() const { return hasHeldBack_; }
    /// Why a schedule waits, at most once a minute; otherwise empty.
    std::string takeWarning() { return std::exchange(warning_, {}); }

private:
    bool isWithinRate();
    bool holdBack(const std::string& why);

    OpenBatch& batch_;
    /// What is left of the rate of each owner with one. Only the leader sends ticks, so they have a credit of
    /// their own.
    std::map<std::uint64_t, messaging::RateCredit> credits_;
    // The schedule of the last opensFor().
    Thing schedule_;
    Owner owner_;
    messaging::TokenPtr token_; ///< null: it has no owner, or that has left
    bool hasHeldBack_ = false;
    std::string warning_;
    Instant quietUntil_{};
};

} // namespace dsmsg::queues
