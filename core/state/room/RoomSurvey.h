// SPDX-License-Identifier: GPL-3.0-or-later
//
// Says what takes the room, who holds it, and what another room would do. Need is never counted, so this
// estimates it from a few pages that are spread over each of the largest accounts.
#pragma once

#include "core/messaging/room/RoomReport.h"
#include "core/state/retention/Holders.h"
#include "core/state/room/RoomPolicy.h"

namespace dsmsg::messaging {

class RoomSurvey
{
public:
    /// The arguments outlive this.
    RoomSurvey(const StateMachine& machine, MessageReader& reader)
        : machine_(machine)
        , reader_(reader)
    {
    }

    /// Samples all of the largest accounts.
    Result<void> sampleAll(Holders& holders, UnixTime now);
    /// For regular calls: samples one of them in turn, and none while the room is nearly empty.
    Result<void> sampleNext(Holders& holders, UnixTime now);
    /// Reads nothing. `gate`: see RoomScan::gate().
    RoomReport report(const RoomGate* gate) const;
    /// What `room` would remove and refuse. Accounts without a sample count as history.
    RoomReport preview(const Room& room) const;

private:
    struct Sample
    {
        std::optional<UnixTime> oldest{};
        Holder oldestHolder{};
        double needed = 0; ///< as a part of the account
        Holder mainHolder{};
        double mainHeld = 0; ///< likewise
    };

    Result<void> findOldest(const Account& account, Holders& holders, UnixTime now, Sample& sample);
    Result<void> sample(const Account& account, Holders& holders, UnixTime now);

    const StateMachine& machine_;
    MessageReader& reader_;
    std::map<std::string, Sample> samples_; ///< of some of the largest accounts
    std::size_t turn_ = 0;
    UnixTime sampledAt_{}; ///< by sampleNext()
};

} // namespace dsmsg::messaging
