// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/access/Lobby.h"

#include <QLoggingCategory>
#include <QTimer>
#include <vector>

namespace dsmsg::front {

namespace {

Q_LOGGING_CATEGORY(lcAccess, "dsmsg.access")

constexpr std::chrono::milliseconds rejectionDelay{1000};

} // namespace

bool Lobby::delays(const Principal& principal) const
{
    return authenticator_.knowledge() == replica::TokenKnowledge::Awaited ||
           Authenticator::wasRejected(principal);
}

void Lobby::hold(Waiter waiter)
{
    if (waiters_.size() >= limits_.waitersMax || bytes_ + waiter.bytes > limits_.pendingSubmissionBytesMax)
        return waiter.then(waiter.principal);
    const std::uint64_t number = ++lastNumber_;
    if (Authenticator::wasRejected(*waiter.principal))
        QTimer::singleShot(rejectionDelay, Qt::PreciseTimer, &timers_, [this, number] { turnAway(number); });
    bytes_ += waiter.bytes;
    waiters_.emplace(number, std::move(waiter));
}

Lobby::Waiter Lobby::release(std::uint64_t number)
{
    Waiter waiter = std::move(waiters_.extract(number).mapped());
    bytes_ -= waiter.bytes;
    return waiter;
}

void Lobby::tokensChanged()
{
    if (authenticator_.knowledge() == replica::TokenKnowledge::Awaited)
        return;
    std::vector<std::uint64_t> due;
    for (const auto& [number, waiter] : waiters_) {
        if (!Authenticator::wasRejected(*waiter.principal) ||
            authenticator_.access().authenticate(waiter.principal->credential(), clock_.wall()))
            due.push_back(number);
    }
    for (const std::uint64_t number : due) {
        if (!waiters_.contains(number)) // an earlier answer has closed its connection
            continue;
        Waiter waiter = release(number);
        waiter.principal = authenticator_.authenticate(waiter.proof, waiter.connection.arrival);
        if (delays(*waiter.principal))
            hold(std::move(waiter));
        else
            waiter.then(waiter.principal);
    }
}

void Lobby::left(ConnectionId connection)
{
    std::erase_if(waiters_, [&](const auto& entry) {
        const bool isGone = entry.second.connection.id == connection;
        bytes_ -= isGone ? entry.second.bytes : 0;
        return isGone;
    });
}

/// Clients take Unauthenticated as final. So a node that may have missed a new token makes them try another
/// node.
void Lobby::turnAway(std::uint64_t number)
{
    if (!waiters_.contains(number))
        return;
    const Waiter waiter = release(number);
    if (rejections_.met("rejected", clock_.now()))
        qCWarning(lcAccess, "A request from %s presented a token that is not valid here.",
                  waiter.connection.address().c_str());
    requests_.ask(node::GetStatus{}, [waiter](const Outcome<node::NodeStatus>& status) {
        if (const auto* failure = std::get_if<Failure>(&status))
            return waiter.then(*failure);
        if (!std::get<node::NodeStatus>(status).leaderId.empty())
            return waiter.then(waiter.principal);
        waiter.then(Failure{Code::Unavailable,
                            "this token is not valid here, and this node cannot ask a leader about it; "
                            "check the token, or ask another node"});
    });
}

} // namespace dsmsg::front
