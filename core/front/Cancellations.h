// SPDX-License-Identifier: GPL-3.0-or-later
//
// Ends a client's pending work when it leaves or its token is no longer valid: a request is cancelled, and a
// streaming connection is closed.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>

#include "core/front/Connection.h"
#include "core/front/access/Principal.h"

namespace dsmsg::front {

class Cancellations
{
public:
    /// The cancellation flag of an open connection. Without a principal, only left() sets it.
    queues::Cancellation watch(ConnectionId connection, const PrincipalPtr& principal = {});
    /// Makes revoke() close the connection, as long as `stream` lives.
    void guard(const Connection& connection, PrincipalPtr principal, std::weak_ptr<const void> stream);

    void left(ConnectionId connection);
    /// Cancels the requests and closes the streams of revoked principals. Also forgets those that have ended.
    void revoke(const std::function<bool(const Principal&)>& isRevoked);

private:
    struct Stream
    {
        Transport& transport;
        PrincipalPtr principal;
        std::weak_ptr<const void> alive;
    };

    std::map<std::pair<ConnectionId, PrincipalPtr>, std::shared_ptr<std::atomic<bool>>> flags_;
    std::multimap<ConnectionId, Stream> streams_;
};

} // namespace dsmsg::front
