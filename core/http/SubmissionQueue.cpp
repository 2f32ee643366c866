// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/SubmissionQueue.h"

#include <QPointer>

namespace dsmsg::http {

SubmissionQueue::SubmissionQueue(node::Gateway& gateway, const HttpLimits& limits, bool forwards)
    : gateway_(gateway)
    , limits_(limits)
    , forwards_(forwards)
{
    gateway_.setOutcomeReceiver(
        [self = QPointer<SubmissionQueue>(this)](const std::vector<replica::Outcome>& outcomes) {
            if (self)
                self->receive(outcomes);
        });
}

std::optional<Refusal> SubmissionQueue::submit(const Visitor& by, replica::Draft&& draft,
                                               replica::AckLevel ack, OutcomeReceiver& receiver,
                                               Ticket ticket, bool forward)
{
    if (auto refusal = by.sendRefusal(draft))
        return refusal;
    // Programs drop a token when they are sent elsewhere.
    take({0, std::move(draft), ack, forwards_ || forward || by.token(), by.credential(),
          by.kind() != Visitor::Kind::Guest},
         receiver, ticket);
    return std::nullopt;
}

void SubmissionQueue::take(replica::Submission&& submission, OutcomeReceiver& receiver, Ticket ticket)
{
    const std::size_t bytes = messaging::carriedBytes(submission.draft);
    // A smaller message of the same batch or connection would fit, and overtake the one that did not.
    const std::pair owner(&receiver, ticket.owner);
    if (waiting_.size() >= limits_.pendingSubmissionsMax ||
        (bytes > limits_.pendingSubmissionBytesMax - waitingBytes_) || owner == refusedOwner_) {
        if (!std::exchange(refusedOwner_, owner))
            QMetaObject::invokeMethod(
                this, [this] { refusedOwner_.reset(); }, Qt::QueuedConnection);
        ++refused_;
        replica::Unavailable busy;
        busy.reason = "too many messages are waiting on this node; retry later";
        receiver.settled({ticket, bytes, SendResult(std::move(busy))});
        return;
    }
    if (collected_.empty())
        QMetaObject::invokeMethod(this, &SubmissionQueue::flush, Qt::QueuedConnection);
    submission.token = waiting_.add({&receiver, ticket, bytes});
    waitingBytes_ += bytes;
    collected_.push_back(std::move(submission));
}

void SubmissionQueue::flush()
{
    const std::size_t count = collected_.size();
    gateway_.submit(std::exchange(collected_, {}));
    collected_.reserve(count); // the next turn is likely to be like this one
}

void SubmissionQueue::receive(const std::vector<replica::Outcome>& outcomes)
{
    for (const replica::Outcome& outcome : outcomes) {
        const auto waiting = waiting_.take(outcome.token);
        if (!waiting)
            continue;
        waitingBytes_ -= waiting->bytes;
        waiting->receiver->settled({waiting->ticket, waiting->bytes, outcome.result});
    }
}

} // namespace dsmsg::http

#include "moc_SubmissionQueue.cpp"
