// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/SubmissionQueue.h"

#include <QPointer>

#include "core/messaging/Allowance.h"
#include "core/messaging/Repeats.h"

namespace dsmsg::front {

namespace {

/// The least work in flight for all tokens together. A message costs less here than a request in
/// FairAdmission.
constexpr std::size_t sharedMessagesMin = 1024;
/// A message that is held back for longer is refused.
constexpr std::chrono::seconds heldMax{5};
/// The same for a message with copies.
constexpr std::chrono::seconds slicedMax{30};
/// The party of the clients without an account. They have one only while they send messages with copies.
constexpr std::uint64_t anonymousParty = UINT64_MAX;
constexpr const char* tooManyMessages = "too many messages are waiting on this node; retry later";

std::size_t costOfMessage(std::size_t bytes)
{
    return 1 + bytes / 1024;
}

SendResult rejected(std::string reason)
{
    replica::Unavailable busy;
    busy.reason = std::move(reason);
    return busy;
}

} // namespace

SubmissionQueue::SubmissionQueue(node::Gateway& gateway, const Limits& limits)
    : gateway_(gateway)
    , limits_(limits)
    , window_(sharedMessagesMin)
{
    gateway_.setOutcomeReceiver(
        [self = QPointer<SubmissionQueue>(this)](const std::vector<replica::Outcome>& outcomes) {
            if (self)
                self->receive(outcomes);
        });
}

std::string SubmissionQueue::whyNoRoom(std::size_t bytes, const Account* account) const
{
    const messaging::Stock messages{waiting_.size(), limits_.pendingSubmissionsMax};
    const messaging::Stock space{waitingBytes_, limits_.pendingSubmissionBytesMax};
    if (messages.free() == 0 || bytes > space.free())
        return tooManyMessages;
    if (account == nullptr || !(messages.isScarce() || space.isScarce()) || account->token->administers())
        return {};
    const auto party = parties_.find(account->number);
    if (party == parties_.end() ||
        !(messages.refuses(party->second.messages) || space.refuses(party->second.bytes)))
        return {};
    return messaging::overShare(account->token->name, "messages that wait on this node", "retry later");
}

void SubmissionQueue::submit(replica::Submission&& submission, OutcomeReceiver& receiver, ReplyTag tag,
                             const Account* account)
{
    const std::size_t bytes = messaging::carriedBytes(submission.draft);
    // A smaller message of the same batch or connection would fit, and overtake the one that did not.
    const std::pair owner(&receiver, tag.owner);
    if (std::string why = whyNoRoom(bytes, account); !why.empty() || owner == refusedOwner_) {
        if (!std::exchange(refusedOwner_, owner))
            QMetaObject::invokeMethod(
                this, [this] { refusedOwner_.reset(); }, Qt::QueuedConnection);
        ++refused_;
        return receiver.settled({tag, bytes, rejected(why.empty() ? tooManyMessages : std::move(why))});
    }
    waitingBytes_ += bytes;
    if (collected_.empty())
        fanOut_ = gateway_.fanOut();
    const std::uint64_t copies = fanOut_ ? fanOut_->copiesOf(submission.draft.recipient) : 0;
    if (account == nullptr && copies == 0 && (holding_ == 0 || !parties_.contains(anonymousParty))) {
        submission.token = waiting_.add({&receiver, tag, bytes, submission.draft.keepFirst});
        return passOn(std::move(submission));
    }
    const Waiting waiting{&receiver,
                          tag,
                          bytes,
                          submission.draft.keepFirst,
                          account != nullptr ? account->number : anonymousParty,
                          std::chrono::steady_clock::now(),
                          copies};
    submission.token = waiting_.add(Waiting(waiting));
    Party& party = parties_[waiting.account];
    ++party.messages;
    party.bytes += bytes;
    if (const std::size_t most = share(waiting.since); party.held.empty() && admit(party, waiting, most))
        return passOn(std::move(submission));
    holding_ += party.held.empty() ? 1U : 0U;
    party.held.push_back(std::move(submission));
}

/// Beside another party a slice is small, because that party's messages wait behind it.
bool SubmissionQueue::admit(Party& party, const Waiting& waiting, std::size_t share)
{
    const std::uint64_t slice = std::min<std::uint64_t>(share, 4 * messaging::copiesPerEntry);
    const bool isSliceFull = party.copies > 0 && copies_ + waiting.copies > slice;
    if (party.inFlight >= share || (waiting.copies > 0 && isSliceFull))
        return false;
    party.inFlight += costOfMessage(waiting.bytes);
    party.copies += waiting.copies;
    copies_ += waiting.copies;
    return true;
}

std::size_t SubmissionQueue::share(FairWindow::Time now)
{
    return window_.share(parties_.size(), holding_ == parties_.size(), now).value_or(SIZE_MAX);
}

void SubmissionQueue::passOn(replica::Submission&& submission)
{
    if (collected_.empty())
        QMetaObject::invokeMethod(this, &SubmissionQueue::flush, Qt::QueuedConnection);
    collected_.push_back(std::move(submission));
}

/// Passes on held messages as their shares allow. It needs no timer: a party with held messages has others in
/// flight, so an outcome is sure to come and call this.
void SubmissionQueue::passOnHeld()
{
    const auto now = std::chrono::steady_clock::now();
    const std::size_t most = share(now);
    std::vector<replica::CorrelationId> overdue;
    holding_ = 0;
    for (auto& [account, party] : parties_) {
        for (; !party.held.empty(); party.held.pop_front()) {
            Waiting& waiting = *waiting_.find(party.held.front().token);
            if (now - waiting.since >= (waiting.copies > 0 ? slicedMax : heldMax)) {
                overdue.push_back(party.held.front().token);
                continue;
            }
            if (!admit(party, waiting, most))
                break;
            waiting.since = now;
            passOn(std::move(party.held.front()));
        }
        holding_ += party.held.empty() ? 0U : 1U;
    }
    refused_ += overdue.size();
    for (const replica::CorrelationId token : overdue)
        settle(token, rejected(tooManyMessages));
}

void SubmissionQueue::settle(replica::CorrelationId token, const SendResult& result)
{
    const auto waiting = waiting_.take(token);
    if (!waiting)
        return;
    waitingBytes_ -= waiting->bytes;
    if (const auto party = parties_.find(waiting->account); party != parties_.end()) {
        party->second.bytes -= waiting->bytes;
        if (--party->second.messages == 0)
            parties_.erase(party);
    }
    const auto* accepted = std::get_if<replica::Accepted>(&result);
    if (accepted == nullptr || !accepted->differs || waiting->keepsFirst)
        return waiting->receiver->settled({waiting->tag, waiting->bytes, result});
    const SendResult conflict =
        replica::Denied{replica::Denied::Cause::Conflict,
                        idBelongsToAnother(accepted->message.msgId, messaging::Difference::Content)};
    waiting->receiver->settled({waiting->tag, waiting->bytes, conflict});
}

void SubmissionQueue::flush()
{
    const std::size_t count = collected_.size();
    gateway_.submit(std::exchange(collected_, {}));
    collected_.reserve(count); // the next batch is likely to be as large
}

void SubmissionQueue::receive(const std::vector<replica::Outcome>& outcomes)
{
    const auto now = std::chrono::steady_clock::now();
    for (const replica::Outcome& outcome : outcomes) {
        if (const Waiting* waiting = waiting_.find(outcome.token);
            waiting != nullptr && waiting->account != 0) {
            Party& party = parties_.at(waiting->account);
            party.inFlight -= costOfMessage(waiting->bytes);
            party.copies -= waiting->copies;
            copies_ -= waiting->copies;
            window_.answered(costOfMessage(waiting->bytes), waiting->since, now, holding_ > 0);
        }
        settle(outcome.token, outcome.result);
    }
    if (holding_ > 0)
        passOnHeld();
}

} // namespace dsmsg::front

#include "moc_SubmissionQueue.cpp"
