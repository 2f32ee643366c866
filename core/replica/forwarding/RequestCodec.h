// SPDX-License-Identifier: GPL-3.0-or-later
//
// The members of each request for the leader and of each answer, in the order in which nodes send them
// (Codec.h). New members go to the end of their record.
#pragma once

#include "core/replica/compat/RecordPlaces.h"

namespace dsmsg::replica::wire {

// clang-format off

// --- requests ---

void parts(auto& io, A<timesync::StatedClock> auto& clock) { items(io, clock.offset, clock.error); }

void parts(auto& io, A<messaging::Credential> auto& credential)
{
    items(io, credential.kind);
    if (credential.kind == messaging::Credential::Kind::Token)
        items(io, credential.secretHash);
}

void parts(auto& io, A<Requester> auto& v) { record(io, v.credential, v.needs.act, v.needs.names); }

void parts(auto& io, A<Draft> auto& v)
{
    std::conditional_t<std::is_const_v<std::remove_reference_t<decltype(v)>>, const messaging::Properties,
                       messaging::Properties>& properties = v;
    record(io, v.msgId, v.sender, v.recipient, v.payload, v.ts, v.clock, v.delay, properties, v.keepFirst);
}

void parts(auto& io, A<queues::JobLabels> auto& v) { record(io, v.name, v.ref); }
void parts(auto& io, A<queues::TakeJobs> auto& v) { record(io, v.queue, v.max, v.lease, v.takeId, v.worker, v.wait, v.ahead); }
void parts(auto& io, A<messaging::HttpAnswer> auto& v) { record(io, later(v)); }
void parts(auto& io, A<queues::JobResult> auto& v) { record(io, v.lease.seq, v.lease.number, v.action, v.after, v.reason, v.result, v.progress, v.lease.endpoint, v.answer, v.ran, v.once, v.putsOffGroup, v.sends); }
void parts(auto& io, A<queues::OutputPart> auto& v) { record(io, v.key, v.number, v.isLast, v.earlierRecipients, v.outsideIds); }
void parts(auto& io, A<queues::SettleJobs> auto& v) { record(io, v.queue, v.results, v.send, v.take, v.part); }
void parts(auto& io, A<queues::ShowFlow> auto& v) { record(io, v.job.seq, v.job.msgId, v.job.idSpace, v.wait); }
void parts(auto& io, A<queues::ShowFlows> auto& v) { record(io, v.state, v.isUnfinished, v.ref, v.group, v.after, v.limit); }
void parts(auto& io, A<queues::ChangeFlow> auto& v) { record(io, v.job.seq, v.job.msgId, v.job.idSpace, v.cancels); }
void parts(auto& io, A<queues::PurgeQueue> auto& v) { record(io, v.queue, v.what, v.reason, v.labels); }
void parts(auto& io, A<queues::ReviveJobs> auto& v) { record(io, v.queue, v.seqs, v.reason, v.which, v.since, v.until, v.labels); }
void parts(auto& io, A<queues::ChangeJobs> auto& v) { record(io, v.queue, v.cancels, v.status, v.labels, v.reason); }
void parts(auto& io, A<queues::ShowQueues> auto& v) { record(io, v.queue, v.after, v.limit, v.detail, v.search, v.sort, v.offset, v.idle, v.onlyEndpoints, v.onlyBusy, v.names, v.namesAfter, v.listsWorkers, v.groupsAfter, v.group); }
void parts(auto& io, A<queues::ShowJobs> auto& v) { record(io, v.queue, v.status, v.after, v.limit, v.reason, v.backwards, v.brief, v.attempts, v.retrying, v.labels, v.hasAnyStatus); }
void parts(auto& io, A<queues::ShowJob> auto& v) { record(io, v.queue, v.job.seq, v.job.msgId, v.job.idSpace, v.wait, v.list, v.after); }
void parts(auto& io, A<queues::ChangeJob> auto& v) { record(io, v.queue, v.job.seq, v.job.msgId, v.action, v.at, v.delay, v.job.idSpace); }
void parts(auto& io, A<queues::ShowSchedules> auto& v) { record(io, v.queue); }
void parts(auto& io, A<queues::ChangeSchedule> auto& v) { record(io, v.queue, v.name, v.schedule); }
void parts(auto& io, A<SendGraph> auto& v) { record(io, v.drafts, v.isFromJob); }
void parts(auto& io, A<AckInbox> auto& v) { record(io, v.cursor.recipient, v.cursor.seq); }
void parts(auto& io, A<SetInbox> auto& v) { record(io, v.order.recipient, v.order.seq, v.toLast, v.order.setsFilter, v.order.filter); }
void parts(auto& io, A<SetRetention> auto& v) { record(io, v.rule); }
void parts(auto& io, A<PreviewRetention> auto& v) { record(io, v.rule); }
void parts(auto& io, A<SetRoom> auto& v) { record(io, v.room); }
void parts(auto& io, A<ShowRoom> auto& v) { record(io, v.previewed); }
void parts(auto& io, A<RemoveMessage> auto& v) { record(io, v.seq); }
void parts(auto& io, A<ChangeToken> auto& v) { record(io, v.order, v.lifetime, v.mayOpen); }
void parts(auto& io, A<RemoveOwner> auto& v) { record(io, v.order); }
void parts(auto& io, A<messaging::Grant> auto& v) { record(io, v.act, v.names); }
void parts(auto& io, A<AmendToken::Secret> auto& v) { record(io, v.hash, v.ticketKey); }
void parts(auto& io, A<NoteBridge> auto& v) { record(io, v.order); }
void parts(auto& io, A<NoteBackup> auto& v) { record(io, v.note); }
void parts(auto& io, A<ForceDelivery> auto&) { record(io); }

void parts(auto& io, A<raft::MemberChange> auto& v)
{
    record(io, v.kind, v.member.server, v.member.id, v.member.url, v.member.role, v.member.replaces);
}

void parts(auto& io, A<ChangeMembers> auto& v) { record(io, v.changes, v.replaced, v.isForced); }
void parts(auto& io, A<TransferLeadership> auto& v) { record(io, v.to, v.isForced); }
void parts(auto& io, A<messaging::UnstoredBatch> auto& v) { record(io, v.run, v.number, v.after, v.messages); }
void parts(auto& io, A<ExchangeSessions> auto& v) { record(io, v.batch, v.messages, v.wanted, v.unstored, v.unstoredKnown); }

inline void parts(Out& out, const messaging::Patch<messaging::Token>& v) { writeFields(out.cbor(), v.values, v.given); }
inline void parts(In& in, messaging::Patch<messaging::Token>& v) { v.given = readFields(in.cbor(), v.values); }
void parts(auto& io, A<ChangeUsers::User> auto& v) { record(io, v.name, v.removes, v.terms); }
void parts(auto& io, A<ChangeUsers> auto& v) { record(io, v.users, v.salt); }

// --- answers ---

void parts(auto& io, A<Redirected> auto& redirected) { items(io, redirected.leaderUrl); }
void parts(auto& io, A<Error> auto& v) { record(io, v.kind, v.text, v.code); }
void parts(auto& io, A<messaging::StoredMessage> auto& v) { record(io, v.message, v.seq, v.term, v.index, v.delivery, v.late); }

template <class T>
void parts(Out& out, const std::shared_ptr<const T>& shared)
{
    out.item(*shared);
}

template <class T>
void parts(In& in, std::shared_ptr<const T>& shared)
{
    const auto read = std::make_shared<T>();
    in.item(*read);
    shared = read;
}

void parts(auto& io, A<queues::Relative> auto& v) { record(io, v.seq, v.id, v.queue, v.state, v.outcome, v.isRemoved); }
void parts(auto& io, A<queues::GroupUse> auto& v) { record(io, v.leased, v.limit, v.until); }
void parts(auto& io, A<queues::Relatives> auto& v) { record(io, v.jobs, v.next); }
void parts(auto& io, A<queues::Awaited> auto& v) { record(io, v.total, v.open, v.unsuccessful, v.whyHeld); }
void parts(auto& io, A<messaging::Group> auto& v) { record(io, later(v)); }
void parts(auto& io, A<queues::LeasedMessage> auto& v) { record(io, v.message, v.lease.seq, v.lease.number, v.attempt, v.until, v.expires, v.allowed, v.lease.endpoint, v.endpoint, v.predecessors); }
void parts(auto& io, A<queues::TakenJobs> auto& v) { record(io, v.messages, releaseFlag(v.release), laterRelease(v.release)); }
void parts(auto& io, A<queues::SettledJob> auto& v) { record(io, v.state, v.lost, v.until, v.expires, v.isCancelled); }
void parts(auto& io, A<queues::SentMessage> auto& v) { record(io, v.msgId, v.seq, v.duplicate, v.yielded, v.isDropped); }
void parts(auto& io, A<queues::SettledJobs> auto& v) { record(io, v.results, v.sent, v.taken); }
void parts(auto& io, A<queues::JobCount> auto& v) { record(io, v.jobs); }
void parts(auto& io, A<messaging::Job> auto& v) { record(io, v.seq, v.state, v.attempts, v.lease, v.key, v.take, v.time, v.at, v.note, v.stopping); }
void parts(auto& io, A<queues::BusyKey> auto& v) { record(io, v.waiting, v.first, v.key); }
void parts(auto& io, A<queues::HeldLease> auto& v) { record(io, v.job, v.expires); }
void parts(auto& io, A<queues::JobTotals> auto& v) { record(io, v.done, v.retried, v.dead, v.dropped, v.expired, v.failed); }
void parts(auto& io, A<queues::FailureStreak> auto& v) { record(io, v.name, v.jobs, v.last); }
void parts(auto& io, A<queues::TimeSpread> auto& v) { record(io, v.counts, v.microseconds); }
void parts(auto& io, A<queues::Tally> auto& v) { record(io, v.totals, v.waiting, v.running); }
void parts(auto& io, A<queues::NameSummary> auto& v) { record(io, v.name, v.open, v.tally); }
void parts(auto& io, A<queues::WorkerSummary::Held> auto& v) { record(io, v.seq, v.name, v.since); }
void parts(auto& io, A<queues::WorkerSummary> auto& v) { record(io, v.worker, v.queue, v.asked, v.leased, v.jobs); }

void parts(auto& io, A<queues::QueueSummary> auto& v)
{
    record(io, v.queue, v.rule, v.counted, v.ready, v.leased, v.delayed, v.dead, v.blocked, v.oldestAge,
           v.leases, v.keys, v.totals, v.exists, v.idle, later(v.health), v.failedAttempts, v.lateSchedules,
           v.failing, v.tally, v.names, v.hasMoreNames, v.awaiting, v.held, v.withheld);
}

void parts(auto& io, A<queues::QueueReport> auto& v)
{
    record(io, v.queues, v.matching, v.dead, v.more, v.at, v.applied, v.ready, v.delayed, v.blocked, v.leased,
           v.done, v.withDead, v.ownOnly, v.workers, v.groups, v.groupUse);
}

void parts(auto& io, A<messaging::Attempt> auto& v) { record(io, later(v)); }
void parts(auto& io, A<queues::JobReport> auto& v) { record(io, v.message, v.status, v.job, v.due, v.expires, v.history.attempts, v.history.progress, v.history.result, v.awaited, v.predecessors, v.successors, v.groupLimit, v.flow); }
void parts(auto& io, A<queues::FlowCounts> auto& v) { record(io, v.queue, v.name, v.jobs); }
void parts(auto& io, A<queues::Flow> auto& v) { record(io, v.seq, v.id, v.queue, v.name, v.ref, v.group, v.began, v.changed, v.failsFast, v.stop, v.outputs, v.counts); }
void parts(auto& io, A<queues::Holdup> auto& v) { record(io, v.seq, v.id, v.queue, v.name, v.state, v.reason); }
void parts(auto& io, A<queues::FlowReport> auto& v) { record(io, v.flow, v.state, v.holdups, v.retried); }
void parts(auto& io, A<queues::FlowPage> auto& v) { record(io, v.flows, v.next); }
void parts(auto& io, A<SentGraph> auto& v) { items(io, v.messages); }
void parts(auto& io, A<queues::JobPage> auto& v) { record(io, v.jobs, v.next); }
void parts(auto& io, A<queues::Schedules> auto& v) { record(io, v.schedules); }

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

void parts(auto& io, A<messaging::Holder> auto& v) { record(io, v.kind, v.name); }
void parts(auto& io, A<messaging::AccountReport> auto& v) { record(io, v.name, v.messages, v.bytes, v.oldest, v.oldestHolder, v.needed, v.mainHolder, v.removes, v.isRefused); }

void parts(auto& io, A<messaging::RoomReport> auto& v)
{
    record(io, v.room, v.used, v.ids, v.accounts, v.isCounted, v.largest, v.removes, v.refusedAccounts,
           v.refusesNewNames, v.isFullOfIds, v.mainHolder, v.mainHeld);
}

void parts(auto& io, A<messaging::RefusedStep> auto& v) { record(io, v.position, v.why); }
void parts(auto& io, A<messaging::FoundSession> auto& v) { record(io, v.connection, v.resumed, v.subscriptions, v.progress, v.unreleased); }
void parts(auto& io, A<messaging::RunReport> auto& v) { record(io, v.ended, v.number, v.base, v.refused, v.superseded, v.sessions); }
void parts(auto& io, A<messaging::UnstoredTopics> auto& v) { record(io, v.fingerprint, v.filters, v.queued); }
void parts(auto& io, A<messaging::SessionCounts> auto& v) { record(io, v.sessions, v.connected, v.filters, v.retained, v.expired); }
void parts(auto& io, A<ExchangedSessions> auto& v) { record(io, v.report, v.timeout, v.keep, releaseFlag(v.release), v.unstored, v.counts, laterRelease(v.release)); }
void parts(auto& io, A<ChangeUsers::Count> auto& v) { record(io, v.changed); }
void parts(auto& io, A<ForcedDelivery> auto& v) { record(io, v.last, v.count); }

// clang-format on

} // namespace dsmsg::replica::wire
