// SPDX-License-Identifier: MIT
//
// Decides when each send is transmitted, and in which request. It keeps the requests in flight within a
// window, and the waiting sends within a bound. Otherwise a program that sends faster than the cluster stores
// would fill its own memory, and all its sends would share the six connections that QNetworkAccessManager
// makes to a host, with their time limits already running.
//
// Single messages with the same `ack` form a lane. A lane has one request in flight, which keeps the order of
// the calls; the messages that come meanwhile form its next request.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <vector>

#include <QElapsedTimer>

#include "core/client/Call.h"
#include "core/client/Types.h"

namespace dsmsg::client {

/// How much of sending goes on at once.
struct SendWindow
{
    int inFlightMax = 6;               ///< requests in flight; at least 1, which keeps the order of all calls
    qsizetype waitingMax = 4096;       ///< sends
    qint64 waitingBytesMax = 64 << 20; ///< of their bodies, together
};

/// One call of Client::send() or Client::sendBatch(), until its result.
struct Sending
{
    Call::Request request; ///< used when it is sent alone
    Call::Judge judge;
    /// Gets the outcome, whose `elapsed` and `attempts` cover all requests since the program's call.
    std::function<void(const Call::Outcome&)> answered;
    std::function<void(const QString& reason, Milliseconds waited)> rejected; ///< if no attempt was made
    std::optional<Ack> lane{}; ///< none: a batch of the caller, which is sent as it is
    QByteArray shared{};       ///< the message as a part of a batch; empty: it is sent alone
    bool needsQuorum = false;  ///< its batch needs at least Ack::Quorum, as POST /in does
    bool isGraph = false;      ///< it is sent alone, and only when all earlier sends have their results
    QElapsedTimer since{};
    Call::Outcome sofar{}; ///< the combined outcome of the requests that have carried this send
};

class SendQueue
{
public:
    /// The sends of one request.
    using Group = std::vector<std::shared_ptr<Sending>>;

    explicit SendQueue(SendWindow window)
        : window_(window)
    {
    }

    /// False: too many are waiting.
    bool offer(std::shared_ptr<Sending> sending);
    /// The next request that may be sent; empty: none.
    Group next();
    /// Ends the request of `group`. The sends in `again` go back to the front of their lane.
    void finished(const Group& group, const Group& again);
    Group takeWaiting();

    qsizetype waiting() const { return qsizetype(waiting_.size()); }
    qsizetype underWay() const { return waiting() + travelling_; }

private:
    void gather(Group& group, std::size_t from);

    SendWindow window_;
    int inFlight_ = 0;         ///< requests
    qsizetype travelling_ = 0; ///< the sends in those requests
    std::set<Ack> busyLanes_;
    qint64 waitingBytes_ = 0;
    std::deque<std::shared_ptr<Sending>> waiting_;
};

} // namespace dsmsg::client
