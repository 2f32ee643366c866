// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests that only the leader carries out, as one type, with the identity of the client that makes
// them.
#pragma once

#include <span>
#include <variant>

#include "core/replica/Requests.h"

namespace dsmsg::replica {

// Nodes send an alternative of LeaderRequest or LeaderAnswer as its position. New ones go to the end.
// Both declare their special members, so that only one unit compiles those of all alternatives.
struct LeaderRequest
    : std::variant<queues::TakeJobs, queues::SettleJobs, queues::ChangeQueue, queues::PurgeQueue,
                   queues::ReviveJobs, queues::ShowQueues, queues::ShowJobs, AckInbox, SetInbox, SetRetention,
                   PreviewRetention, RemoveMessage, ChangeToken, NoteBridge, ForceDelivery, ChangeMembers,
                   TransferLeadership, queues::ShowJob, queues::ChangeJob, queues::ShowSchedules,
                   queues::ChangeSchedule, AmendToken, ChangeHook, ExchangeSessions, ChangeUsers, SetRoom,
                   ShowRoom, RemoveOwner, queues::ChangeJobs, SendGraph, NoteBackup, queues::ShowFlow,
                   queues::ShowFlows, queues::ChangeFlow>
{
    using variant::variant;
    LeaderRequest();
    LeaderRequest(const LeaderRequest&);
    LeaderRequest(LeaderRequest&&) noexcept;
    LeaderRequest& operator=(const LeaderRequest&);
    LeaderRequest& operator=(LeaderRequest&&) noexcept;
    ~LeaderRequest();
};
struct LeaderAnswer
    : std::variant<Redirected, Error, queues::TakenJobs, queues::SettledJobs, messaging::QueueRule,
                   queues::JobCount, queues::QueueReport, queues::JobPage, Seq, messaging::RetentionRule,
                   messaging::RetentionEffect, RemoveMessage::Outcome, messaging::SetToken,
                   messaging::SetBridge, ForcedDelivery, raft::Configuration, queues::JobReport,
                   queues::Schedules, ExchangedSessions, ChangeUsers::Count, messaging::Room,
                   messaging::RoomReport, messaging::Departure, SentGraph, messaging::BackupNote,
                   queues::FlowReport, queues::FlowPage>
{
    using variant::variant;
    LeaderAnswer();
    LeaderAnswer(const LeaderAnswer&);
    LeaderAnswer(LeaderAnswer&&) noexcept;
    LeaderAnswer& operator=(const LeaderAnswer&);
    LeaderAnswer& operator=(LeaderAnswer&&) noexcept;
    ~LeaderAnswer();
};

/// The answer to such a request when it succeeds.
template <class Request>
using ResultOf = std::variant_alternative_t<0, typename Request::Answer>;

/// Moves the value out of `answer`.
template <class Value>
LeaderAnswer widened(FromLeader<Value>& answer)
{
    return std::visit([](auto& one) { return LeaderAnswer(std::move(one)); }, answer);
}

/// The messages that a request has the leader send in its client's name. A test event is the node's own.
template <class Request>
auto draftsIn(Request& request) -> std::span<std::conditional_t<std::is_const_v<Request>, const Draft, Draft>>
{
    if (auto* settle = std::get_if<queues::SettleJobs>(&request); settle != nullptr && !settle->isTest())
        return settle->send;
    if (auto* graph = std::get_if<SendGraph>(&request))
        return graph->drafts;
    if (auto* change = std::get_if<queues::ChangeSchedule>(&request); change != nullptr && change->schedule)
        return {&change->schedule->message, 1};
    return {};
}

/// How long the leader may keep the request before it answers; null: it does not.
inline Milliseconds* waitIn(LeaderRequest& request)
{
    if (auto* take = std::get_if<queues::TakeJobs>(&request))
        return &take->wait;
    if (auto* flow = std::get_if<queues::ShowFlow>(&request))
        return &flow->wait;
    auto* show = std::get_if<queues::ShowJob>(&request);
    return show != nullptr ? &show->wait : nullptr;
}

/// The flag by which a request that may wait learns that its client has left; null: it is of another kind.
inline queues::Cancellation* cancellationIn(LeaderRequest& request)
{
    if (auto* take = std::get_if<queues::TakeJobs>(&request))
        return &take->cancelled;
    if (auto* flow = std::get_if<queues::ShowFlow>(&request))
        return flow->wait > Milliseconds::zero() ? &flow->cancelled : nullptr;
    auto* show = std::get_if<queues::ShowJob>(&request);
    return show != nullptr && show->wait > Milliseconds::zero() ? &show->cancelled : nullptr;
}

/// Whether the leader judges the client's rights by the queues of a flow, which only it knows.
inline bool isAboutFlows(const LeaderRequest& request)
{
    return std::holds_alternative<queues::ShowFlow>(request) ||
           std::holds_alternative<queues::ShowFlows>(request) ||
           std::holds_alternative<queues::ChangeFlow>(request);
}

inline bool isSuccess(const LeaderAnswer& answer)
{
    return !std::holds_alternative<Redirected>(answer) && !std::holds_alternative<Error>(answer);
}

/// The client of a request. Its own node has checked the grant; the leader checks it again, with its own
/// tokens.
struct Requester
{
    messaging::Credential credential;
    messaging::Grant needs{messaging::Act::Administer, {}}; ///< `names` is one name here

    static Requester thisNode() { return {{messaging::Credential::Kind::Vouched}}; }
};

/// Has the leader carry out a request. Answered with Redirected, an Error, or the ResultOf the request.
struct ToLeader
{
    using Answer = LeaderAnswer;

    LeaderRequest request;
    Requester requester;
    bool forward =
        false; ///< this node brings it to the leader, also through an election; else the client is redirected
};

} // namespace dsmsg::replica
