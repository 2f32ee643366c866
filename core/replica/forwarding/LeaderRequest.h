// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests that only the leader carries out, as one type, with the identity of the client that makes
// them.
#pragma once

#include <variant>

#include "core/replica/Requests.h"

namespace dsmsg::replica {

// Between nodes, an alternative of these two is known by its position. New ones go to the end.
using LeaderRequest =
    std::variant<TakeJobs, SettleJobs, ChangeQueue, PurgeQueue, ReviveJobs, ShowQueues, ShowDead, AckInbox,
                 SetInbox, SetRetention, PreviewRetention, RemoveMessage, ChangeToken, NoteBridge,
                 ForceDelivery, ChangeMembers, TransferLeadership>;
using LeaderAnswer = std::variant<Redirected, Error, TakenJobs, SettledJobs, messaging::QueueRule, JobCount,
                                  QueueReport, DeadMessages, Seq, messaging::RetentionRule,
                                  messaging::RetentionEffect, RemoveMessage::Outcome, messaging::SetToken,
                                  messaging::SetBridge, ForcedDelivery, raft::Configuration>;

/// The answer to such a request when it succeeds.
template <class Request>
using ResultOf = std::variant_alternative_t<0, typename Request::Answer>;

template <class Value>
LeaderAnswer widened(FromLeader<Value> answer)
{
    return std::visit([](auto& one) { return LeaderAnswer(std::move(one)); }, answer);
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

/// Answered with Redirected, an Error, or the ResultOf the request.
struct ToLeader
{
    using Answer = LeaderAnswer;

    LeaderRequest request;
    Requester requester;
    bool forward =
        false; ///< this node brings it to the leader, also through an election; else the client is redirected
};

} // namespace dsmsg::replica
