// SPDX-License-Identifier: GPL-3.0-or-later
//
// Delays clients until this node knows more of the tokens (replica/TokenWatch.h). Right after a start all
// clients wait, so that a restart costs them no refusal. A client with a wrong token waits for a second: the
// token may be newer than this node's state, and guessing tokens becomes slow.
#pragma once

#include <QObject>
#include <functional>
#include <map>

#include "core/base/LogThrottle.h"
#include "core/front/Connection.h"
#include "core/front/PendingRequests.h"
#include "core/front/access/Authenticator.h"

namespace dsmsg::front {

class Lobby
{
public:
    /// All arguments outlive this object.
    Lobby(Authenticator& authenticator, PendingRequests& requests, const Clock& clock, const Limits& limits)
        : authenticator_(authenticator)
        , requests_(requests)
        , clock_(clock)
        , limits_(limits)
    {
    }

    struct Waiter
    {
        Connection connection;
        Proof proof;
        PrincipalPtr principal; ///< as it is known so far
        std::size_t bytes = 0;  ///< the memory that `then` holds
        Then<PrincipalPtr> then;
    };

    bool delays(const Principal& principal) const;
    /// Calls `then` with the principal as known at the end of the wait, or at once when the lobby is full.
    void hold(Waiter waiter);
    /// Call after Authenticator::changed().
    void tokensChanged();
    void left(ConnectionId connection);

private:
    Waiter release(std::uint64_t number);
    void turnAway(std::uint64_t number);

    Authenticator& authenticator_;
    PendingRequests& requests_;
    const Clock& clock_;
    const Limits& limits_;
    std::map<std::uint64_t, Waiter> waiters_; ///< in the order of their arrival
    std::uint64_t lastNumber_ = 0;
    std::size_t bytes_ = 0;
    LogThrottle rejections_;
    QObject timers_;
};

} // namespace dsmsg::front
