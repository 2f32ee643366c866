// SPDX-License-Identifier: MIT
//
// Carries the sends of a client to the leader, in the groups of a SendQueue. Each send keeps its own result
// and its own time limit, whatever happens to the others in its request.
#pragma once

#include <QObject>
#include <QTimer>

#include "core/client/SendQueue.h"

namespace dsmsg::client {

/// The query that asks for this acknowledgement.
QString sendQuery(Ack ack);

class Outbox
{
public:
    /// Starts a call. Its owner must destroy the call before the outbox.
    using Ask = std::function<Call*(Call::Request, Call::Limits, Call::Judge, Call::Done)>;

    /// After close(), how long the sends wait for a cluster that answers none of them.
    static constexpr Milliseconds closingTimeout{4000};

    Outbox(SendWindow window, Call::Limits limits, Ask ask);

    void submit(Sending sending);
    void close(std::function<void()> closed);
    qsizetype underWay() const { return queue_.underWay(); }

private:
    using Group = SendQueue::Group;

    Milliseconds timeLeft(const Sending& sending) const;
    bool hasTime(const Sending& sending) const;
    void startNext();
    void start(const Group& group);
    void ended(const Group& group, const Group& again, const Group& done);
    void abandon(const std::shared_ptr<Sending>& sending, const QString& reason);
    void giveUp();
    void later(std::function<void()> act);

    const Call::Limits limits_;
    const Ask ask_;
    SendQueue queue_;
    std::set<Call*> calls_; ///< in flight
    bool closing_ = false;
    bool givenUp_ = false;
    std::vector<std::function<void()>> closed_;
    QTimer turn_;    ///< delays sends until all receivers of a batch have run, as they may send too
    QTimer timeout_; ///< runs after close()
};

} // namespace dsmsg::client
