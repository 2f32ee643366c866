// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks a client's requests for the leader, and passes them on.
#include <algorithm>

#include "core/front/Drafts.h"
#include "core/front/Front.h"
#include "core/front/LargeSettlement.h"
#include "core/front/access/Intent.h"
#include "core/front/access/PasswordHash.h"

namespace dsmsg::front {

namespace {

/// The filter that a request gives to a queue or an inbox; null: none.
const messaging::TopicFilter* filterIn(const replica::LeaderRequest& request)
{
    if (const auto* change = std::get_if<queues::ChangeQueue>(&request))
        return change->rule.values.filter ? &*change->rule.values.filter : nullptr;
    const auto* set = std::get_if<replica::SetInbox>(&request);
    return set != nullptr && set->order.filter ? &*set->order.filter : nullptr;
}

std::optional<Failure> checkName(const Intent& intent, const Limits& limits)
{
    if (intent.subject == Subject::Queue && intent.name == messaging::everybody)
        return Failure{Code::Invalid,
                       "all cannot be a queue, because messages to all are in every inbox; name "
                       "one recipient"};
    const bool isShare = intent.subject == Subject::Queue &&
                         intent.name.starts_with(messaging::sharePrefix) &&
                         intent.name.size() <= messaging::filterBytesMax;
    return intent.subject == Subject::Other || isShare ? std::nullopt : checkRecipient(limits, intent.name);
}

/// The grant that the leader checks again.
messaging::Grant grantFor(const Intent& intent, const messaging::TokenPtr& token)
{
    using messaging::Act;
    const Right right = intent.operation.right;
    if (right == Right::Endpoint || right == Right::Send)
        return {right == Right::Send ? Act::Send : Act::Endpoint, intent.name};
    if (right == Right::Follow)
        return {token && !token->may(Act::Consume, intent.name) ? Act::Read : Act::Consume, intent.name};
    return {right == Right::Consume || right == Right::List ? Act::Consume
            : right == Right::Observe                       ? Act::Observe
            : right == Right::Backup                        ? Act::Backup
                                                            : Act::Administer,
            intent.name};
}

/// Whether the request takes a log entry of its own, although it needs no administrator's token.
bool isOrder(const replica::LeaderRequest& request)
{
    return std::holds_alternative<replica::SetInbox>(request) ||
           std::holds_alternative<replica::NoteBackup>(request) ||
           std::holds_alternative<replica::NoteBridge>(request);
}

/// Turns a redirect and an error into failures.
Then<replica::LeaderAnswer> withFailures(Code refused, Then<replica::LeaderAnswer> then)
{
    return [refused, then = std::move(then)](Outcome<replica::LeaderAnswer> outcome) {
        const auto* answer = std::get_if<replica::LeaderAnswer>(&outcome);
        if (const auto* redirected = std::get_if<replica::Redirected>(answer))
            return then(Failure{Code::NotLeader, redirected->leaderUrl});
        if (const auto* error = std::get_if<Error>(answer))
            return then(error->kind == Error::Kind::Refused && error->code == Code::None
                            ? Failure{refused, error->text}
                            : failureOf(*error));
        then(std::move(outcome));
    };
}

} // namespace

void Client::toLeader(replica::LeaderRequest request, Then<replica::LeaderAnswer> then) const
{
    const Intent intent = intentOfRequest(request);
    const std::string queue =
        intent.subject == Subject::Endpoint ? messaging::queueOfEndpoint(intent.name) : intent.name;
    const bool views = isViewing(intent.operation, queue);
    std::optional<Failure> failure =
        views ? check(intent.operation.with(Right::Observe), {}) : check(intent.operation, intent.name);
    if (!failure)
        failure = checkName(intent, front_.limits_);
    if (const messaging::TopicFilter* filter = failure ? nullptr : filterIn(request))
        failure = noted(principal_->refusalOfAll(*filter));
    if (!failure && principal_->token() &&
        (std::holds_alternative<replica::AckInbox>(request) ||
         std::holds_alternative<replica::SetInbox>(request))) {
        // Moving the cursor of an inbox with a filter skips messages to other recipients.
        const auto filter = front_.reader_->inboxFilter(std::string(intent.name));
        failure = !filter ? failureOf(filter.error()) : *filter ? admitFilter(**filter, true) : std::nullopt;
    }
    for (replica::Draft& draft : replica::draftsIn(request)) {
        if (!failure)
            failure = noted(admitDraft(draft));
        if (account_)
            Accounts::chargeMessage(*account_);
    }
    if (failure)
        return then(std::move(*failure));
    if (audit_ && audit_->judge)
        return audit_->judge(request);
    if (!hold(isOrder(request) ? Resource::Orders : Resource::LeaderRequests, then))
        return;
    if (account_ && account_->token->limits.queues > 0) { // the leader checks this limit; audit its refusal
        then = [client = *this, then = std::move(then)](Outcome<replica::LeaderAnswer> outcome) {
            if (const auto* refused = std::get_if<Failure>(&outcome))
                client.noted(*refused);
            then(std::move(outcome));
        };
    }
    if (queues::Cancellation* cancelled = replica::cancellationIn(request);
        cancelled != nullptr && !std::holds_alternative<queues::TakeJobs>(request)) {
        *cancelled = front_.cancellations_.watch(connection_.id, principal_);
        then = [client = *this, then = std::move(then)](Outcome<replica::LeaderAnswer> outcome) {
            auto dismissal = client.dismissalAfterLeader(); // its token may have been revoked meanwhile
            then(dismissal ? std::move(*dismissal) : std::move(outcome));
        };
    }
    requests().askLeader({std::move(request),
                          {principal_->credential(), views ? messaging::Grant{messaging::Act::Read, queue}
                                                           : grantFor(intent, principal_->token())},
                          isForwarded()},
                         intent.name, withFailures(intent.refused, std::move(then)),
                         account_ && !account_->token->administers() ? account_->number : 0);
}

void Client::take(queues::TakeJobs request, Then<queues::TakenJobs> then) const
{
    if (!request.cancelled)
        request.cancelled = front_.cancellations_.watch(connection_.id, principal_);
    auto answer = [client = *this, cancelled = request.cancelled,
                   then = std::move(then)](Outcome<queues::TakenJobs> taken) {
        const auto* jobs = std::get_if<queues::TakenJobs>(&taken);
        if (jobs == nullptr)
            return then(std::move(taken));
        // A cancelled take ends without jobs, even if no leader has seen it and checked its token.
        auto dismissal = jobs->messages.empty() && cancelled->load()
                             ? client.front_.authenticator_.dismissal(*client.principal_)
                             : client.dismissalAfterLeader();
        then(dismissal ? std::move(*dismissal) : std::move(taken));
    };
    toLeader(std::move(request), expecting<queues::TakenJobs>(std::move(answer)));
}

/// Why the client must be refused now that the leader has answered; none: it may get the answer. A node that
/// does not know the tokens relies on the leader's check.
std::optional<Failure> Client::dismissalAfterLeader() const
{
    return principal_->kind() == Principal::Kind::Deferred ? std::nullopt
                                                           : front_.authenticator_.dismissal(*principal_);
}

void Client::settle(queues::SettleJobs request, Then<queues::SettledJobs> then) const
{
    if (request.send.size() > messaging::entryMessagesMax)
        return settleInParts(*this, std::move(request), std::move(then));
    toLeader(std::move(request), expecting(std::move(then)));
}

void Client::acknowledge(replica::AckInbox request, const std::optional<ClusterId>& positionOf,
                         Then<Seq> then) const
{
    // A position of a former cluster is acknowledged only as far as both clusters share their messages.
    std::optional<std::uint64_t> position = request.cursor.seq.value;
    (void)renumber(positionOf, cluster(), FeedOrder::Seq, position);
    request.cursor.seq = Seq(position.value_or(0));
    toLeader(std::move(request), expecting(std::move(then)));
}

void Client::countQueues(std::size_t limit, Then<queues::QueueReport> then) const
{
    if (auto failure = check(operations::observeNode, {}))
        return then(std::move(*failure));
    requests().askLeader(
        {queues::ShowQueues{
             .queue = {}, .limit = limit, .sort = queues::ShowQueues::Sort::Worst, .names = limit},
         replica::Requester::thisNode()},
        {}, withFailures(Code::Unavailable, expecting(std::move(then))));
}

void Client::changeUsers(replica::ChangeUsers request, std::vector<std::string> passwords,
                         Then<replica::ChangeUsers::Count> then) const
{
    if (auto failure = check(operations::administerCluster, {}))
        return then(std::move(*failure));
    const auto shared = std::make_shared<replica::ChangeUsers>(std::move(request));
    const auto hash = [shared, passwords = std::move(passwords),
                       users = front_.authenticator_.access().users()] {
        for (std::size_t i = 0; i < passwords.size(); ++i) {
            if (passwords[i].empty())
                continue;
            // The same password keeps its hash, so that a repeated request closes no connection.
            const messaging::TokenPtr known = users.find(shared->users[i].name);
            const bool isSame = known && matchesPassword(known->passwordHash, passwords[i]);
            shared->users[i].terms.set(&messaging::Token::passwordHash,
                                       isSame ? known->passwordHash : hashPassword(passwords[i]));
        }
    };
    front_.passwords_.runAside(hash, [client = *this, shared, then = std::move(then)] {
        client.administer(std::move(*shared), then);
    });
}

} // namespace dsmsg::front
