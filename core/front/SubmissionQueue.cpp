// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/SubmissionQueue.h"

#include <QPointer>

namespace dsmsg::front {

SubmissionQueue::SubmissionQueue(node::Gateway& gateway, const Limits& limits)
    : gateway_(gateway)
    , limits_(limits)
{
    gateway_.setOutcomeReceiver(
        [self = QPointer<SubmissionQueue>(this)](const std::vector<replica::Outcome>& outcomes) {
            if (self)
                self->receive(outcomes);
        });
}

void SubmissionQueue::submit(replica::Submission&& submission, OutcomeReceiver& receiver, ReplyTag tag)
{
    const std::size_t bytes = messaging::carriedBytes(submission.draft);
    // A smaller message of the same batch or connection would fit, and overtake the one that did not.
    const std::pair owner(&receiver, tag.owner);
    if (waiting_.size() >= limits_.pendingSubmissionsMax ||
        (bytes > limits_.pendingSubmissionBytesMax - waitingBytes_) || owner == refusedOwner_) {
        if (!std::exchange(refusedOwner_, owner))
            QMetaObject::invokeMethod(
                this, [this] { refusedOwner_.reset(); }, Qt::QueuedConnection);
        ++refused_;
        replica::Unavailable busy;
        busy.reason = "too many messages are waiting on this node; retry later";
        receiver.settled({tag, bytes, SendResult(std::move(busy))});
        return;
    }
    if (collected_.empty())
        QMetaObject::invokeMethod(this, &SubmissionQueue::flush, Qt::QueuedConnection);
    submission.token = waiting_.add({&receiver, tag, bytes});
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
        waiting->receiver->settled({waiting->tag, waiting->bytes, outcome.result});
    }
}

} // namespace dsmsg::front

#include "moc_SubmissionQueue.cpp"
