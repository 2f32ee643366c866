// SPDX-License-Identifier: GPL-3.0-or-later
//
// Client requests to a simulated node, and the reports of their answers to the judge.
#include <algorithm>

#include "app/sim/world/Describe.h"
#include "app/sim/world/SimProcess.h"
#include "core/state/InboxWalk.h"

namespace dsmsg::sim {

using replica::AnswerTo;

using std::chrono::milliseconds;

namespace {

Kind kindOf(const ReadDemand& demand, raft::Role role)
{
    if (!demand.level)
        return demand.minSeq ? Kind::ReadMinSeq : Kind::ReadLocal;
    if (*demand.level == raft::ReadLevel::Leader)
        return Kind::ReadLeaderLevel;
    return role == raft::Role::Leader ? Kind::ReadOnLeader : Kind::ReadOnFollower;
}

} // namespace

int SimProcess::slotOf(const replica::Redirected& elsewhere) const
{
    const raft::Member* leader = machine_.view.configuration.findUrl(elsewhere.leaderUrl);
    lab_.coverage.seen(Kind::Redirected);
    return leader == nullptr ? -1 : host_.slotOf(leader->server);
}

// --- messages ---

void SimProcess::request(const Request& request, Answer answer)
{
    tell([this, request, answer = std::move(answer)](replica::Replica& replica) {
        const replica::Draft& message = request.message;
        replica::Submission submission;
        submission.token = ++lastToken_;
        submission.draft = message;
        submission.ack = request.ack;
        submission.forward = request.forward;
        submission.credential = request.credential;
        submitted_[lastToken_] = {message.msgId, message.recipient, request.ack, answer};
        lab_.judge.submission(submission);
        replica.submit({std::move(submission)});
    });
}

void SimProcess::outcome(const replica::Outcome& outcome)
{
    const auto found = submitted_.find(outcome.token);
    if (found == submitted_.end())
        return lab_.judge.condemn({"Proposal", text("a second answer to one submission")});
    const Submitted submitted = std::move(found->second);
    submitted_.erase(found);
    lab_.judge.outcome({submitted.msgId, submitted.recipient}, outcome.result);
    if (const auto* accepted = std::get_if<replica::Accepted>(&outcome.result)) {
        acknowledge(submitted, *accepted);
    } else if (const auto* elsewhere = std::get_if<replica::Redirected>(&outcome.result)) {
        const int leader = slotOf(*elsewhere);
        submitted.answer({leader < 0 ? Reply::Kind::Rejected : Reply::Kind::Redirected, Seq{}, leader});
    } else if (const auto* denied = std::get_if<replica::Denied>(&outcome.result)) {
        deny(submitted, *denied);
    } else {
        giveUp(submitted, std::get<replica::Unavailable>(outcome.result));
    }
}

void SimProcess::acknowledge(const Submitted& submitted, const replica::Accepted& accepted)
{
    lab_.trace.line(nameOfSlot(machine_.view.slot), accepted.committed ? " acknowledges " : " foresees ",
                    submitted.msgId, " seq ", accepted.seq, " at ", accepted.receipt.index, '/',
                    accepted.receipt.term);
    if (accepted.yielded) {
        lab_.coverage.seen(Kind::JobsYielded);
        if (!lab_.judge.committed().yieldedTo(submitted.msgId).contains(accepted.seq))
            lab_.judge.condemn({"Proposal", text(submitted.msgId, " has not yielded to seq ", accepted.seq)});
        return submitted.answer({Reply::Kind::Yielded, accepted.seq, -1});
    }
    if (accepted.message.msgId != submitted.msgId)
        lab_.judge.condemn(
            {"Proposal", text("the answer for ", submitted.msgId, " speaks of ", accepted.message.msgId)});
    if (*accepted.leaderUrl == machine_.identity.url) {
        judgeOwn(accepted, submitted.ack);
    } else {
        lab_.coverage.seen(Kind::AcknowledgedElsewhere);
        if (accepted.committed)
            lab_.judge.acknowledge(machine_.view, {submitted.msgId,
                                                   accepted.seq,
                                                   accepted.receipt.term,
                                                   accepted.receipt.index,
                                                   0,
                                                   accepted.duplicate,
                                                   false,
                                                   {}});
    }
    submitted.answer(
        {accepted.committed ? Reply::Kind::Acknowledged : Reply::Kind::Foreseen, accepted.seq, -1});
}

/// Reports an acknowledgement to the judge at the moment when the leader gives it.
void SimProcess::judgeOwn(const replica::Accepted& accepted, replica::AckLevel ack)
{
    const std::string& msgId = accepted.message.msgId;
    // Until the cluster is upgraded, a leader knows only the modes of the nodes that it has links to.
    const raft::Configuration& members = replica_->core().configuration();
    const auto syncing = std::ranges::find_if(members.members, [&](const raft::Member& member) {
        const NodeView* node = lab_.cluster.find(member.server);
        return members.level >= levelOf(Release::V1_2) && member.role == raft::MemberRole::Voter &&
               node != nullptr && node->syncs;
    });
    if (syncing != members.members.end() && !accepted.committed)
        return lab_.judge.condemn({"SafestMode", text(msgId, " is acknowledged without a quorum, although ",
                                                      syncing->id, " is set to sync_quorum")});
    if (syncing != members.members.end() && !machine_.view.syncs)
        lab_.coverage.seen(Kind::AcknowledgedInSaferMode);
    if (!accepted.committed) {
        lab_.coverage.seen(Kind::AcknowledgedByLeader);
        return lab_.judge.foresee(machine_.view, {msgId,
                                                  accepted.seq,
                                                  accepted.receipt.term,
                                                  accepted.receipt.index,
                                                  1,
                                                  accepted.duplicate,
                                                  false,
                                                  {}});
    }
    const std::size_t voters = members.voterSlots();
    // An asynchronous leader promises no copy but its own. It may know by chance that a majority has the
    // entry, perhaps one of fewer voters than there are now.
    const bool leaderAlone =
        ack == replica::AckLevel::Default && machine_.settings.mode == replica::ReplicationMode::Async;
    std::size_t copies = leaderAlone ? 1 : raft::effectiveQuorum(voters, machine_.settings.quorum);
    // The checker counts the new voters, and a joint change may leave the leader out of them.
    if (leaderAlone &&
        lab_.cluster.holds(machine_.view.server, accepted.receipt.index, accepted.receipt.term))
        copies = 0;
    if (ack == replica::AckLevel::All) {
        copies = voters;
        lab_.coverage.seen(Kind::AcknowledgedByAll);
    }
    // The first copy of a duplicate was counted when it was settled, perhaps among other members.
    if (accepted.duplicate)
        copies = 0;
    lab_.coverage.seen(accepted.duplicate ? Kind::AcknowledgedDuplicate : Kind::Acknowledged);
    if (accepted.expired)
        lab_.coverage.seen(Kind::AcknowledgedExpired);
    lab_.judge.acknowledge(machine_.view, {msgId, accepted.seq, accepted.receipt.term, accepted.receipt.index,
                                           copies, accepted.duplicate, accepted.expired,
                                           leaderAlone ? LogIndex{} : replica_->applied().index});
}

void SimProcess::giveUp(const Submitted& submitted, const replica::Unavailable& failure)
{
    using Fate = replica::Unavailable::Fate;
    if (failure.fate == Fate::Committed && failure.seq) {
        lab_.coverage.seen(Kind::CommittedTooFew);
        const bool yielded = lab_.judge.committed().yieldedTo(submitted.msgId).contains(*failure.seq);
        return submitted.answer(
            {yielded ? Reply::Kind::Yielded : Reply::Kind::Acknowledged, *failure.seq, -1});
    }
    if (failure.fate == Fate::Unknown) {
        lab_.coverage.seen(Kind::OutcomeUnknown);
        return submitted.answer({Reply::Kind::Unknown, Seq{}, -1});
    }
    constexpr std::array refusals{std::pair(raft::Refusal::NotReady, Kind::RefusedNotReady),
                                  std::pair(raft::Refusal::Busy, Kind::RefusedBusy),
                                  std::pair(raft::Refusal::DiskFull, Kind::RefusedDiskFull),
                                  std::pair(raft::Refusal::HandingOver, Kind::RefusedHandingOver)};
    for (const auto& [refusal, kind] : refusals) {
        if (failure.reason == replica::Leadership::inWords(refusal).reason)
            lab_.coverage.seen(kind);
    }
    submitted.answer({Reply::Kind::Rejected, Seq{}, -1});
}

void SimProcess::deny(const Submitted& submitted, const replica::Denied& denied)
{
    lab_.trace.line(nameOfSlot(machine_.view.slot), " denies ", submitted.msgId, ": ", denied.reason);
    constexpr std::array kinds{Kind::DeniedInvalid, Kind::DeniedUnauthenticated, Kind::DeniedForbidden,
                               Kind::DeniedConflict, Kind::RoomRefused};
    lab_.coverage.seen(kinds[static_cast<std::size_t>(denied.cause)]);
    submitted.answer({Reply::Kind::Denied, Seq{}, -1});
}

// --- reads ---

void SimProcess::read(const ReadDemand& demand, ReadAnswer answer)
{
    tell([this, demand, answer = std::move(answer)](replica::Replica& replica) {
        const replica::ReadBarrier barrier{demand.level, demand.minSeq,
                                           milliseconds(random_.between(100, 2000))};
        replica.handle(barrier, [this, demand, answer](const Result<void>& verdict) {
            if (!verdict) {
                lab_.coverage.seen(Kind::ReadRefused);
                return answer(std::nullopt);
            }
            const Seq last = machine_.view.state.applied.lastSeq;
            const auto newest = machine_.state->reader().bySeq(last).value();
            lab_.coverage.seen(kindOf(demand, machine_.view.role));
            lab_.trace.line(nameOfSlot(machine_.view.slot), " serves read ", demand.number, " at seq ", last);
            lab_.judge.readServed(machine_.view, {demand.number, last, newest ? newest->message.msgId : "",
                                                  newest && newest->expired});
            answer(last);
        });
    });
}

void SimProcess::readInbox(const InboxDemand& demand, InboxAnswer answer)
{
    tell([this, demand, answer = std::move(answer)](replica::Replica& replica) {
        const replica::ReadBarrier barrier{raft::ReadLevel::Linearizable, Seq{},
                                           milliseconds(random_.between(100, 2000))};
        replica.handle(barrier, [this, demand, answer](const Result<void>& verdict) {
            if (!verdict)
                return answer(std::nullopt);
            messaging::MessageReader& reader = machine_.state->reader();
            InboxView page;
            page.cursor = reader.cursor(demand.recipient).value().value_or(Seq{});
            messaging::InboxWalk walk(reader, demand.recipient, page.cursor);
            const std::size_t limit = 1 + random_.below(20);
            for (bool more = true; more && page.messages.size() < limit;) {
                const auto message = walk.next(1 + static_cast<std::uint32_t>(random_.below(8)));
                more = message && message->has_value();
                if (more)
                    page.messages.push_back((*message)->seq);
            }
            page.through = walk.through();
            lab_.coverage.seen(page.messages.empty() ? Kind::InboxEmpty : Kind::InboxRead);
            lab_.judge.inboxServed(machine_.view, demand, page);
            answer(page);
        });
    });
}

// --- orders ---

template <class Value>
OrderReply SimProcess::orderReply(const replica::FromLeader<Value>& answer, Seq cursor) const
{
    if (const auto* elsewhere = std::get_if<replica::Redirected>(&answer)) {
        const int leader = slotOf(*elsewhere);
        return {leader < 0 ? OrderReply::Kind::Refused : OrderReply::Kind::Redirected, Seq{}, leader};
    }
    if (const auto* error = std::get_if<Error>(&answer))
        return {error->kind == Error::Kind::Invalid ? OrderReply::Kind::Invalid : OrderReply::Kind::Refused,
                Seq{}, -1};
    return {OrderReply::Kind::Done, cursor, -1};
}

void SimProcess::acknowledgeInbox(const messaging::MoveCursor& wish, OrderAnswer answer)
{
    tell([this, wish, answer = std::move(answer)](replica::Replica& replica) {
        replica.handle(replica::AckInbox{wish}, [this, wish, answer](const replica::FromLeader<Seq>& told) {
            const Seq* cursor = std::get_if<Seq>(&told);
            const OrderReply reply = orderReply(told, cursor != nullptr ? *cursor : Seq());
            if (cursor != nullptr) {
                lab_.coverage.seen(wish.seq < *cursor ? Kind::InboxAckBehind : Kind::InboxAcked);
                // Answers at the same instant come from the same entry.
                const std::pair now(lab_.events.now(), wish.recipient);
                if (std::exchange(lastAck_, now) == now)
                    lab_.coverage.seen(Kind::InboxAcksMerged);
                lab_.judge.cursorTold(machine_.view, wish, *cursor);
            } else if (reply.kind == OrderReply::Kind::Invalid) {
                lab_.coverage.seen(Kind::InboxAckBeyond);
            } else if (reply.kind == OrderReply::Kind::Refused) {
                lab_.coverage.seen(Kind::InboxAckFailed);
            }
            answer(reply);
        });
    });
}

void SimProcess::setCursor(const messaging::SetCursor& order, OrderAnswer answer)
{
    tell([this, order, answer = std::move(answer)](replica::Replica& replica) {
        replica.handle(replica::SetInbox{order}, [this, order, answer](const replica::FromLeader<Seq>& told) {
            const Seq* cursor = std::get_if<Seq>(&told);
            if (cursor != nullptr) {
                lab_.coverage.seen(order.seq ? Kind::InboxCursorSet : Kind::InboxCursorRemoved);
                lab_.judge.cursorTold(machine_.view, {order.recipient, order.seq.value_or(Seq())}, *cursor);
            }
            answer(orderReply(told, cursor != nullptr ? *cursor : Seq()));
        });
    });
}

void SimProcess::setRule(const messaging::RetentionRule& rule, OrderAnswer answer)
{
    tell([this, rule, answer = std::move(answer)](replica::Replica& replica) {
        replica.handle(replica::SetRetention{rule},
                       [this, rule, answer](const replica::FromLeader<messaging::RetentionRule>& told) {
                           if (std::holds_alternative<messaging::RetentionRule>(told))
                               lab_.coverage.seen(rule.limits.none() ? Kind::RuleCleared : Kind::RuleSet);
                           answer(orderReply(told, Seq()));
                       });
    });
}

void SimProcess::setRoom(const messaging::Room& room, OrderAnswer answer)
{
    tell([this, room, answer = std::move(answer)](replica::Replica& replica) {
        replica.handle(replica::SetRoom{room}, [this, answer](const replica::SetRoom::Answer& told) {
            if (const auto* set = std::get_if<messaging::Room>(&told)) {
                lab_.trace.line(nameOfSlot(machine_.view.slot), " has set the room to ", set->bytes);
                lab_.coverage.seen(set->isSet() ? Kind::RoomSet : Kind::RoomCleared);
            }
            answer(orderReply(told, Seq()));
        });
    });
}

void SimProcess::changeToken(const messaging::SetToken& change, OrderAnswer answer)
{
    tell([this, change, answer = std::move(answer)](replica::Replica& replica) {
        replica.handle(replica::ChangeToken{change}, [this,
                                                      answer](const replica::ChangeToken::Answer& told) {
            if (const auto* done = std::get_if<messaging::SetToken>(&told)) {
                lab_.trace.line(nameOfSlot(machine_.view.slot),
                                done->token ? " has made the token " : " has revoked the token ", done->name);
                lab_.coverage.seen(done->token ? Kind::TokenMade : Kind::TokenRevoked);
            }
            answer(orderReply(told, Seq()));
        });
    });
}

void SimProcess::askQueue(const replica::LeaderRequest& request, const JobsAnswer& answer)
{
    tell([this, request, answer](replica::Replica& replica) {
        const bool forward = random_.chance(1, 2);
        // The leases of a forwarded request are judged where the leader sends them.
        const Term led = replica.leadership().leads() ? replica.core().term() : Term();
        replica.handle(replica::ToLeader{request, replica::Requester::thisNode(), forward},
                       [this, request, answer, led](const replica::LeaderAnswer& told) {
                           queueAnswered(request, told, led == replica_->core().term(), answer);
                       });
    });
}

void SimProcess::queueAnswered(const replica::LeaderRequest& request, const replica::LeaderAnswer& told,
                               bool ledHere, const JobsAnswer& answer)
{
    if (const auto* elsewhere = std::get_if<replica::Redirected>(&told))
        return answer(slotOf(*elsewhere));
    if (const auto* error = std::get_if<Error>(&told))
        countRefusal(request, *error);
    else if (!ledHere)
        lab_.coverage.seen(Kind::JobsForwarded);
    else if (const auto* taken = std::get_if<queues::TakenJobs>(&told))
        tellLeases(std::get<queues::TakeJobs>(request), *taken);
    else if (const auto* settled = std::get_if<queues::SettledJobs>(&told))
        tellExtensions(std::get<queues::SettleJobs>(request), *settled);
    judgeReports(told);
    answer(told);
}

void SimProcess::judgeReports(const replica::LeaderAnswer& told)
{
    if (const auto* report = std::get_if<queues::QueueReport>(&told)) {
        lab_.judge.queueReport(machine_.view, *report);
    } else if (const auto* job = std::get_if<queues::JobReport>(&told)) {
        lab_.judge.jobReport(*job);
    } else if (const auto* page = std::get_if<queues::JobPage>(&told)) {
        for (const queues::JobReport& listed : page->jobs)
            lab_.judge.jobReport(listed);
    } else if (const auto* graph = std::get_if<replica::SentGraph>(&told)) {
        lab_.judge.graphAnswered(graph->messages);
    }
}

void SimProcess::countRefusal(const replica::LeaderRequest& request, const Error& why)
{
    if (std::holds_alternative<queues::SettleJobs>(request) && why.kind == Error::Kind::Invalid)
        lab_.coverage.seen(Kind::JobsSendInvalid);
    if (std::holds_alternative<replica::SendGraph>(request) && why.kind == Error::Kind::Invalid)
        lab_.coverage.seen(Kind::GraphRefused);
    if (std::holds_alternative<queues::TakeJobs>(request) && why.kind == Error::Kind::LimitReached)
        lab_.coverage.seen(Kind::JobsNoRoom);
}

/// Reports to the judge that a worker holds the lease until `until`, by this machine's clock.
void SimProcess::tellLease(const std::string& queue, const queues::Lease& lease, Instant until)
{
    // A clock that runs 500 ppm fast shortens the lease by that much.
    const Duration left = until - now();
    lab_.judge.leaseTold({queue, lease.seq, lease.number, lab_.events.now() + left - left / 1000});
}

void SimProcess::tellLeases(const queues::TakeJobs& request, const queues::TakenJobs& taken)
{
    if (!request.cancelled) // such a take may never have reached the dispatcher
        lab_.judge.takeAnswered(request.queue);
    for (const queues::LeasedMessage& message : taken.messages)
        tellLease(request.queue, message.lease, message.until);
}

void SimProcess::tellExtensions(const queues::SettleJobs& request, const queues::SettledJobs& settled)
{
    for (std::size_t i = 0; i < settled.results.size(); ++i) {
        if (settled.results[i].state == messaging::JobState::Leased)
            tellLease(request.queue, request.results[i].lease, settled.results[i].until);
    }
    for (const queues::LeasedMessage& message : settled.taken.messages)
        tellLease(request.queue, message.lease, message.until);
}

void SimProcess::operate()
{
    tell([this](replica::Replica& replica) {
        const std::uint64_t draw = random_.below(4);
        if (draw == 0)
            replica.handle(replica::CompactLog{}, [](const Result<LogIndex>&) {});
        else if (draw == 1)
            replica.handle(replica::ForceDelivery{}, [this](const replica::ForceDelivery::Answer& told) {
                const auto* forced = std::get_if<replica::ForcedDelivery>(&told);
                if (forced != nullptr && forced->count > 0)
                    lab_.coverage.seen(Kind::DeliveryForced);
            });
        else
            replica.handle(replica::SyncTime{}, [this](const replica::TimeRound& round) {
                lab_.coverage.seen(round.good ? Kind::TimeRoundGood : Kind::TimeRoundBad);
            });
    });
}

} // namespace dsmsg::sim
