// SPDX-License-Identifier: GPL-3.0-or-later
//
// The members of each request for the leader and of each answer, in the order in which nodes send them
// (Codec.h). New members go to the end of their record.
#pragma once

#include "core/messaging/MessageCodec.h"
#include "core/replica/forwarding/Codec.h"
#include "core/replica/forwarding/LeaderRequest.h"

namespace dsmsg::replica::wire {

// --- values that have an encoding of their own ---

inline void parts(Out& out, const messaging::Properties& properties)
{
    messaging::writeProperties(out.cbor(), properties);
}

inline void parts(In& in, messaging::Properties& properties)
{
    properties = messaging::readProperties(in.cbor());
}

inline void parts(Out& out, const messaging::Message& message)
{
    CborWriter encoded(128 + messaging::contentBytes(message));
    messaging::encodeMessage(encoded, message);
    out.item(encoded.buffer());
}

inline void parts(In& in, messaging::Message& message)
{
    const auto view = messaging::decodeMessage(in.cbor().bytes());
    if (!view)
        return in.fail();
    message = view->toMessage();
}

template <class Order>
concept InLog = A<Order, messaging::RetentionRule> || A<Order, messaging::SetToken> ||
    A<Order, messaging::SetBridge> || A<Order, messaging::SetSchedule> || A<Order, messaging::SessionSteps>;

void parts(Out& out, const InLog auto& order)
{
    CborWriter encoded;
    messaging::writeOrder(encoded, order);
    out.item(encoded.buffer());
}

template <InLog Order>
void parts(In& in, Order& order)
{
    CborReader encoded(in.cbor().bytes());
    messaging::Order read = messaging::readOrder(encoded);
    if (!encoded.finished() || !std::holds_alternative<Order>(read))
        return in.fail();
    order = std::get<Order>(std::move(read));
}

/// The default of these types is no valid value, so a record must not end before them.
template <class T>
concept Required =
    InLog<T> || A<T, messaging::Message> || A<T, std::shared_ptr<const messaging::StoredMessage>>;

void missing(In& in, const Required auto&)
{
    in.fail();
}

inline void parts(Out& out, const raft::Configuration& members)
{
    out.item(raft::encodeConfiguration(members));
}

inline void parts(In& in, raft::Configuration& members)
{
    auto read = raft::decodeConfiguration(in.cbor().bytes());
    if (!read)
        return in.fail();
    members = std::move(*read);
}

/// A member that may have a filter. The type of a filter has no empty value to read into.
template <class Optional>
struct Filter
{
    Optional& filter;
};

inline void parts(Out& out, const Filter<const std::optional<messaging::TopicFilter>>& member)
{
    messaging::writeFilter(out.cbor(), member.filter);
}

inline void parts(In& in, Filter<std::optional<messaging::TopicFilter>>& member)
{
    member.filter = messaging::readFilter(in.cbor());
}

inline void parts(Out& out, const messaging::Subscription& subscription)
{
    messaging::writeSubscription(out.cbor(), subscription);
}

inline void parts(In& in, messaging::Subscription& subscription)
{
    subscription = messaging::readSubscription(in.cbor());
}

inline void parts(Out& out, const messaging::steps::Progress& progress)
{
    messaging::writeProgress(out.cbor(), progress);
}

inline void parts(In& in, messaging::steps::Progress& progress)
{
    progress = messaging::readProgress(in.cbor());
}

// --- enumerations ---

constexpr Error::Kind lastOf(In&, Error::Kind)
{
    return Error::Kind::OverLimit;
}

constexpr messaging::Credential::Kind lastOf(In&, messaging::Credential::Kind)
{
    return messaging::Credential::Kind::Vouched;
}

constexpr messaging::Act lastOf(In&, messaging::Act)
{
    return messaging::Act::Administer;
}

constexpr messaging::JobState lastOf(In&, messaging::JobState)
{
    return messaging::JobState::Cancelled;
}

constexpr messaging::JobStatus lastOf(In&, messaging::JobStatus)
{
    return messaging::JobStatus::Done;
}

constexpr ShowQueues::Sort lastOf(In&, ShowQueues::Sort)
{
    return ShowQueues::Sort::Dead;
}

constexpr ChangeJob::Action lastOf(In&, ChangeJob::Action)
{
    return ChangeJob::Action::Reschedule;
}

constexpr Verdict lastOf(In&, Verdict)
{
    return Verdict::Dead;
}

constexpr PurgeQueue::What lastOf(In&, PurgeQueue::What)
{
    return PurgeQueue::What::Queue;
}

constexpr RemoveMessage::Outcome lastOf(In&, RemoveMessage::Outcome)
{
    return RemoveMessage::Outcome::AlreadyRemoved;
}

constexpr raft::MemberChange::Kind lastOf(In&, raft::MemberChange::Kind)
{
    return raft::MemberChange::Kind::Rebind;
}

constexpr raft::MemberRole lastOf(In&, raft::MemberRole)
{
    return raft::MemberRole::Joining;
}

constexpr messaging::StepRefusal lastOf(In&, messaging::StepRefusal)
{
    return messaging::StepRefusal::Busy;
}

// --- requests ---

void parts(auto& io, A<timesync::StatedClock> auto& clock)
{
    items(io, clock.offset, clock.error);
}

void parts(auto& io, A<messaging::Credential> auto& credential)
{
    items(io, credential.kind);
    if (credential.kind == messaging::Credential::Kind::Token)
        items(io, credential.secretHash);
}

void parts(auto& io, A<Requester> auto& v)
{
    record(io, v.credential, v.needs.act, v.needs.names);
}

void parts(auto& io, A<Draft> auto& v)
{
    std::conditional_t<std::is_const_v<std::remove_reference_t<decltype(v)>>, const messaging::Properties,
                       messaging::Properties>& properties = v;
    record(io, v.msgId, v.sender, v.recipient, v.payload, v.ts, v.clock, v.delay, properties);
}

void parts(auto& io, A<TakeJobs> auto& v)
{
    record(io, v.queue, v.max, v.lease, v.takeId, v.worker, v.wait);
}

void parts(auto& io, A<JobResult> auto& v)
{
    record(io, v.lease.seq, v.lease.number, v.verdict, v.after, v.reason);
}

void parts(auto& io, A<SettleJobs> auto& v)
{
    record(io, v.queue, v.results, v.send, v.take);
}

void parts(auto& io, A<ChangeQueue> auto& v)
{
    Filter<std::remove_reference_t<decltype((v.filter))>> filter{v.filter};
    record(io, v.queue, v.lease, v.attempts, v.backoff, v.deadHold, v.paused, v.concurrency, v.rate,
           v.ratePeriod, v.maxTime, v.setsKeepDone, v.keepDone, v.setsFilter, filter, v.fromFirst);
}

void parts(auto& io, A<PurgeQueue> auto& v)
{
    record(io, v.queue, v.what, v.reason);
}

void parts(auto& io, A<ReviveJobs> auto& v)
{
    record(io, v.queue, v.seqs, v.reason);
}

void parts(auto& io, A<ShowQueues> auto& v)
{
    record(io, v.queue, v.after, v.limit, v.detail, v.search, v.sort, v.offset, v.idle);
}

void parts(auto& io, A<ShowJobs> auto& v)
{
    record(io, v.queue, v.status, v.after, v.limit, v.reason, v.backwards, v.brief);
}

void parts(auto& io, A<ShowJob> auto& v)
{
    record(io, v.queue, v.job.seq, v.job.msgId, v.job.idSpace);
}

void parts(auto& io, A<ChangeJob> auto& v)
{
    record(io, v.queue, v.job.seq, v.job.msgId, v.action, v.at, v.delay, v.job.idSpace);
}

void parts(auto& io, A<ShowSchedules> auto& v)
{
    record(io, v.queue);
}

void parts(auto& io, A<ScheduleWish> auto& v)
{
    record(io, v.cron, v.timezone, v.skipsMissed, v.message);
}

void parts(auto& io, A<ChangeSchedule> auto& v)
{
    record(io, v.queue, v.name, v.wish);
}

void parts(auto& io, A<AckInbox> auto& v)
{
    record(io, v.cursor.recipient, v.cursor.seq);
}

void parts(auto& io, A<SetInbox> auto& v)
{
    Filter<std::remove_reference_t<decltype((v.order.filter))>> filter{v.order.filter};
    record(io, v.order.recipient, v.order.seq, v.toLast, v.order.setsFilter, filter);
}

void parts(auto& io, A<SetRetention> auto& v)
{
    record(io, v.rule);
}

void parts(auto& io, A<PreviewRetention> auto& v)
{
    record(io, v.rule);
}

void parts(auto& io, A<RemoveMessage> auto& v)
{
    record(io, v.seq);
}

void parts(auto& io, A<ChangeToken> auto& v)
{
    record(io, v.order, v.lifetime, v.mayOpen);
}

void parts(auto& io, A<messaging::Grant> auto& v)
{
    record(io, v.act, v.names);
}
void parts(auto& io, A<AmendToken::Secret> auto& v)
{
    record(io, v.hash, v.ticketKey);
}
void parts(auto& io, A<AmendToken> auto& v)
{
    record(io, v.name, v.grants, v.idSpace, v.rate, v.connections, v.subscriptions, v.queues, v.lifetime,
           v.secret, v.overlap);
}
void parts(auto& io, A<ChangeHook> auto& v)
{
    record(io, v.name, v.removes, v.credential, v.from, v.to, v.secret, v.overlap, v.header, v.hash, v.idFrom,
           v.keyFrom, v.url);
}

void parts(auto& io, A<NoteBridge> auto& v)
{
    record(io, v.order);
}

void parts(auto& io, A<ForceDelivery> auto&)
{
    record(io);
}

void parts(auto& io, A<raft::MemberChange> auto& v)
{
    record(io, v.kind, v.member.server, v.member.id, v.member.url, v.member.role, v.member.replaces);
}

void parts(auto& io, A<ChangeMembers> auto& v)
{
    record(io, v.changes, v.replaced);
}

void parts(auto& io, A<TransferLeadership> auto& v)
{
    record(io, v.to);
}

void parts(auto& io, A<ExchangeSessions> auto& v)
{
    record(io, v.batch, v.messages, v.wanted);
}

// --- answers ---

void parts(auto& io, A<Redirected> auto& redirected)
{
    items(io, redirected.leaderUrl);
}

void parts(auto& io, A<Error> auto& v)
{
    record(io, v.kind, v.text);
}

void parts(auto& io, A<messaging::StoredMessage> auto& v)
{
    record(io, v.message, v.seq, v.term, v.index, v.delivery, v.late);
}

inline void parts(Out& out, const std::shared_ptr<const messaging::StoredMessage>& stored)
{
    out.item(*stored);
}

inline void parts(In& in, std::shared_ptr<const messaging::StoredMessage>& stored)
{
    const auto read = std::make_shared<messaging::StoredMessage>();
    in.item(*read);
    stored = read;
}

void parts(auto& io, A<LeasedMessage> auto& v)
{
    record(io, v.message, v.lease.seq, v.lease.number, v.attempt, v.until, v.expires);
}

void parts(auto& io, A<TakenJobs> auto& v)
{
    record(io, v.messages);
}

void parts(auto& io, A<SettledJob> auto& v)
{
    record(io, v.state, v.lost, v.until, v.expires);
}

void parts(auto& io, A<SentMessage> auto& v)
{
    record(io, v.msgId, v.seq, v.duplicate);
}

void parts(auto& io, A<SettledJobs> auto& v)
{
    record(io, v.results, v.sent, v.taken);
}

void parts(auto& io, A<messaging::QueueRule> auto& v)
{
    Filter<std::remove_reference_t<decltype((v.filter))>> filter{v.filter};
    record(io, v.lease, v.attempts, v.backoff, v.deadHold, v.paused, v.concurrency, v.rate, v.ratePeriod,
           v.maxTime, v.keepDone, filter);
}

void parts(auto& io, A<JobCount> auto& v)
{
    record(io, v.jobs);
}

void parts(auto& io, A<messaging::Job> auto& v)
{
    record(io, v.seq, v.state, v.attempts, v.lease, v.key, v.take, v.time, v.at, v.note);
}

void parts(auto& io, A<BusyKey> auto& v)
{
    record(io, v.waiting, v.first, v.key);
}

void parts(auto& io, A<HeldLease> auto& v)
{
    record(io, v.job, v.expires);
}

void parts(auto& io, A<messaging::JobTotals> auto& v)
{
    record(io, v.done, v.retried, v.dead, v.dropped);
}

void parts(auto& io, A<QueueSummary> auto& v)
{
    record(io, v.queue, v.rule, v.counted, v.ready, v.leased, v.delayed, v.dead, v.blocked, v.oldestAge,
           v.leases, v.keys, v.totals, v.exists, v.idle);
}

void parts(auto& io, A<QueueReport> auto& v)
{
    record(io, v.queues, v.matching, v.dead, v.more, v.at, v.applied, v.ready, v.delayed, v.blocked, v.leased,
           v.done, v.withDead, v.ownOnly);
}

void parts(auto& io, A<JobReport> auto& v)
{
    record(io, v.message, v.status, v.job, v.due, v.expires);
}

void parts(auto& io, A<JobPage> auto& v)
{
    record(io, v.jobs, v.next);
}

void parts(auto& io, A<Schedules> auto& v)
{
    record(io, v.schedules);
}

inline void parts(Out& out, const std::map<std::string, std::uint64_t>& counts)
{
    out.cbor().map(counts.size());
    for (const auto& [name, count] : counts)
        items(out, name, count);
}

inline void parts(In& in, std::map<std::string, std::uint64_t>& counts)
{
    for (std::uint64_t left = in.cbor().map(); left > 0 && in.cbor().ok(); --left)
        in.item(counts[std::string(in.cbor().bytes())]);
}

void parts(auto& io, A<messaging::RetentionEffect> auto& v)
{
    record(io, v.messages, v.bytes, v.oldest, v.newest, v.recipients, v.ofOthers, v.complete, v.waits);
}

void parts(auto& io, A<messaging::RefusedStep> auto& v)
{
    record(io, v.position, v.why);
}

void parts(auto& io, A<messaging::FoundSession> auto& v)
{
    record(io, v.connection, v.resumed, v.subscriptions, v.progress, v.unreleased);
}

void parts(auto& io, A<messaging::RunReport> auto& v)
{
    record(io, v.ended, v.number, v.base, v.refused, v.superseded, v.sessions);
}

void parts(auto& io, A<ExchangedSessions> auto& v)
{
    record(io, v.report, v.patience, v.keep);
}

void parts(auto& io, A<ForcedDelivery> auto& v)
{
    record(io, v.last, v.count);
}

} // namespace dsmsg::replica::wire
