// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests to a node, apart from submit(): those that its replica answers (replica/Requests.h), and the
// node's own. Add a new request to AnyRequest; the compiler then names the places that do not handle it.
#pragma once

#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "core/node/Faults.h"
#include "core/node/Figures.h"
#include "core/node/History.h"
#include "core/node/NodeStatus.h"
#include "core/node/Observation.h"
#include "core/node/OrderingStatus.h"
#include "core/node/RetentionStatus.h"
#include "core/node/WorkCounts.h"
#include "core/raft/Message.h"
#include "core/replica/MessageSearch.h"
#include "core/replica/forwarding/LeaderRequest.h"

namespace dsmsg::node {

/// The raft JSON routes (API.md, Raft over JSON): the secret has been checked or is missing.
struct JsonVoteReply
{
    Term term;
    bool voteGranted = false;
};
struct JsonVoteRequest
{
    using Answer = JsonVoteReply;
    Term term;
    std::string candidateId; ///< a node id
    LogIndex lastLogIndex;
    Term lastLogTerm;
    std::string clusterId; ///< from the header, hex; empty when the caller sent none
    std::string secret;    ///< same
};
struct JsonAppendReply
{
    Term term;
    bool success = false;
    LogIndex matchIndex;
};
struct JsonAppendRequest
{
    using Answer = JsonAppendReply;
    Term term;
    std::string leaderId;
    LogIndex prevLogIndex;
    Term prevLogTerm;
    LogIndex leaderCommit;
    std::vector<raft::EntryPtr> entries;
    std::string clusterId;
    std::string secret;
};

/// How far a node's state goes.
struct Progress
{
    Seq applied;
    DeliverySeq delivered;
};

/// A fresh status.
struct GetStatus
{
    using Answer = NodeStatus;
};

/// What waits for its delivery here.
struct GetOrdering
{
    using Answer = Result<OrderingStatus>;
};

/// What is kept here, and why.
struct GetRetention
{
    using Answer = Result<RetentionStatus>;
    std::optional<messaging::RetentionRule> only{}; ///< is examined instead of the stored rules
};

/// The figures of the queues since the last such request. Only the node's own history asks for them.
struct SampleQueues
{
    using Answer = Result<Figures>;
};

/// This node's part of the cluster's work; see WorkCounter.h.
struct CountWork
{
    using Answer = Result<WorkCounts>;
};

/// A chunk (state/snapshots/Snapshot.h) of the applied state after `after`.
struct ReadState
{
    using Answer = Result<std::string>;
    Seq after;
    std::uint64_t reading =
        0; ///< an id that all pieces of one backup share; 0: the client is of an earlier version
    bool isFresh = false; ///< fail rather than leave out what a full disk has no room for
};

/// The seq that this msg_id was given here, however long ago; none when it is not applied here.
struct FindId
{
    using Answer = Result<std::optional<Seq>>;
    std::string msgId;
    std::string idSpace{};
};

/// The faults that are injected into this node. This and the next two requests need fault injection.
struct GetFaults
{
    using Answer = std::vector<ActiveFault>;
};

/// Invalid: checkFault() or an unknown peer. Busy: too many faults are active.
struct InjectFault
{
    using Answer = Result<ActiveFault>;
    FaultOrder order;
};

/// One, or all without an id; tells how many there were.
struct HealFault
{
    using Answer = std::size_t;
    std::optional<std::uint64_t> id;
};

/// A request with the callback for its answer.
template <class Request>
struct Pending
{
    Request request;
    replica::AnswerTo<Request> answer;
};

template <class... Requests>
using OneOf = std::variant<Pending<Requests>...>;

using AnyRequest =
    OneOf<replica::ToLeader, JsonVoteRequest, JsonAppendRequest, replica::ReadBarrier, GetStatus,
          replica::CompactLog, GetOrdering, replica::GetBridges, replica::FindRetained, replica::FindSessions,
          GetRetention, ReadState, FindId, replica::GetTime, replica::SyncTime, replica::ResetTimeFigures,
          replica::CorrectTime, ObserveWish, HistoryQuery, TraceQuery, GetFaults, InjectFault, HealFault,
          replica::FindMessages, replica::FindLosses, replica::FindOwners, SampleQueues, CountWork>;

} // namespace dsmsg::node
