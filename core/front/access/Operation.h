// SPDX-License-Identifier: GPL-3.0-or-later
//
// The kinds of things that a client can do, each with what it requires of the client and of the node. This is
// the one table of rights: protocols name an operation, and Client checks it.
#pragma once

#include <cstdint>

#include "core/node/Requests.h"

namespace dsmsg::front {

/// The right that an operation needs. An operation on a name, such as a queue's, needs it for that name.
enum class Right : std::uint8_t
{
    Nothing,
    Secret,    ///< the node checks the cluster's secret inside the request
    Signature, ///< the protocol checks the signature of a hook's source
    Token,     ///< any valid token, or a node
    Observe,   ///< other nodes have this right, too
    Read,      ///< to read or consume some recipient; the reader leaves out the others
    List,      ///< to observe, or to consume some name; the list leaves out the others
    Consume,
    Follow,   ///< to consume, or to send and read
    Endpoint, ///< without a name: for some endpoint
    Send,
    Backup,
    Join, ///< to administer, or a node
    Administer,
};

enum class Effect : std::uint8_t
{
    Reads,
    Flows,   ///< sends, hands out or acknowledges messages; not audited, as they are their own record
    Changes, ///< audited, unless the cluster is open: its clients have no names
    Closes,  ///< may make an open cluster require tokens, so it is always audited
};

struct Operation
{
    Right right = Right::Administer;
    Effect effect = Effect::Changes;
    bool aboutNode = false;     ///< shows only this node, so that a node that knows no tokens yet may answer
    bool byLeader = false;      ///< a replica::LeaderRequest
    bool readsMessages = false; ///< refused on a joining or removed node: its state only looks complete
    bool readsSettings = false; ///< refused on a removed node
    bool needsFaults = false;   ///< only on a node with fault injection
    bool isForViewers = false;  ///< instead of `right`, messaging::Token::mayView() suffices

    constexpr bool isPublic() const
    {
        return right == Right::Nothing || right == Right::Secret || right == Right::Signature;
    }
    /// Whether the operation inspects or changes a queue, inbox or bridge at the leader, and moves no
    /// messages.
    constexpr bool looksAfterName() const
    {
        return byLeader && effect != Effect::Flows && (right == Right::Consume || right == Right::Follow);
    }
    constexpr Operation with(Right other) const
    {
        Operation changed = *this;
        changed.right = other;
        return changed;
    }
};

// clang-format off
namespace operations {
inline constexpr Operation probe{.right = Right::Nothing, .effect = Effect::Reads};
inline constexpr Operation callAsPeer{.right = Right::Secret, .effect = Effect::Flows};
inline constexpr Operation identify{.right = Right::Token, .effect = Effect::Reads};
inline constexpr Operation ping{.right = Right::Token, .effect = Effect::Reads, .aboutNode = true};
inline constexpr Operation listMembers{.right = Right::Token, .effect = Effect::Reads, .aboutNode = true, .readsSettings = true};
inline constexpr Operation observeNode{.right = Right::Observe, .effect = Effect::Reads, .aboutNode = true};
inline constexpr Operation observeCluster{.right = Right::Observe, .effect = Effect::Reads};
inline constexpr Operation showRetention{.right = Right::Observe, .effect = Effect::Reads, .readsSettings = true};
inline constexpr Operation previewRetention{.right = Right::Observe, .effect = Effect::Reads, .byLeader = true};
inline constexpr Operation showRoom{.right = Right::Observe, .effect = Effect::Reads, .byLeader = true};
inline constexpr Operation publish{.right = Right::Send, .effect = Effect::Flows};
inline constexpr Operation clearRetained{.right = Right::Send};
inline constexpr Operation publishSigned{.right = Right::Signature, .effect = Effect::Flows};
inline constexpr Operation checkHookAddress{.right = Right::Signature, .effect = Effect::Reads};
inline constexpr Operation read{.right = Right::Read, .effect = Effect::Reads, .readsMessages = true};
inline constexpr Operation readInbox{.right = Right::Consume, .effect = Effect::Reads, .readsMessages = true};
inline constexpr Operation listInboxes{.right = Right::List, .effect = Effect::Reads, .readsMessages = true};
inline constexpr Operation listQueues{.right = Right::List, .effect = Effect::Reads, .byLeader = true, .readsMessages = true};
inline constexpr Operation inspectQueue{.right = Right::Consume, .effect = Effect::Reads, .byLeader = true, .readsMessages = true, .isForViewers = true};
inline constexpr Operation recallQueue{.right = Right::Consume, .effect = Effect::Reads, .isForViewers = true};
inline constexpr Operation followJob{.right = Right::Follow, .effect = Effect::Reads, .byLeader = true, .readsMessages = true, .isForViewers = true};
inline constexpr Operation followFlow{.right = Right::Read, .effect = Effect::Reads, .byLeader = true, .readsMessages = true};
inline constexpr Operation manageFlow{.right = Right::Read, .byLeader = true}; ///< the leader checks each of its queues
inline constexpr Operation consume{.right = Right::Consume, .effect = Effect::Flows, .byLeader = true};
inline constexpr Operation manage{.right = Right::Consume, .byLeader = true}; ///< an inbox, a queue or a bridge
inline constexpr Operation inspectEndpoint{.right = Right::Endpoint, .effect = Effect::Reads, .byLeader = true, .readsMessages = true};
inline constexpr Operation recallEndpoint{.right = Right::Endpoint, .effect = Effect::Reads};
inline constexpr Operation manageEndpoint{.right = Right::Endpoint, .byLeader = true};
inline constexpr Operation backUp{.right = Right::Backup, .effect = Effect::Reads, .readsMessages = true};
inline constexpr Operation noteBackup{.right = Right::Backup, .effect = Effect::Flows, .byLeader = true};
inline constexpr Operation listTokens{.right = Right::Administer, .effect = Effect::Reads};
inline constexpr Operation listClients{.right = Right::Administer, .effect = Effect::Reads};
inline constexpr Operation listSessions{.right = Right::Administer, .effect = Effect::Reads, .readsMessages = true};
inline constexpr Operation createToken{.right = Right::Administer, .effect = Effect::Closes, .byLeader = true};
inline constexpr Operation administerNode{.right = Right::Administer};
inline constexpr Operation administerCluster{.right = Right::Administer, .byLeader = true};
inline constexpr Operation addMember{.right = Right::Join, .byLeader = true};
inline constexpr Operation listFaults{.right = Right::Administer, .effect = Effect::Reads, .needsFaults = true};
inline constexpr Operation changeFaults{.right = Right::Administer, .needsFaults = true};
} // namespace operations

// The operation of each request that a node answers itself. One without an overload does not compile.
constexpr const Operation& operationOf(const node::JsonVoteRequest&) { return operations::callAsPeer; }
constexpr const Operation& operationOf(const node::JsonAppendRequest&) { return operations::callAsPeer; }
constexpr const Operation& operationOf(const node::FindId&) { return operations::identify; } // gives only a seq
constexpr const Operation& operationOf(const replica::GetTime&) { return operations::ping; }
constexpr const Operation& operationOf(const node::GetStatus&) { return operations::observeNode; }
constexpr const Operation& operationOf(const node::CountWork&) { return operations::observeNode; }
constexpr const Operation& operationOf(const node::GetOrdering&) { return operations::observeNode; }
constexpr const Operation& operationOf(const node::ObserveWish&) { return operations::observeNode; }
constexpr const Operation& operationOf(const node::HistoryQuery&) { return operations::observeNode; }
constexpr const Operation& operationOf(const replica::SyncTime&) { return operations::observeNode; }
constexpr const Operation& operationOf(const replica::CorrectTime&) { return operations::observeNode; }
constexpr const Operation& operationOf(const node::TraceQuery&) { return operations::observeCluster; }
constexpr const Operation& operationOf(const replica::FindRetained&) { return operations::read; } // gives only seqs
constexpr const Operation& operationOf(const replica::FindLosses&) { return operations::identify; } // not passed to the client
constexpr const Operation& operationOf(const replica::FindMessages&) { return operations::read; } // filtered by the token
constexpr const Operation& operationOf(const replica::FindSessions&) { return operations::listSessions; }
constexpr const Operation& operationOf(const replica::FindOwners&) { return operations::listSessions; }
constexpr const Operation& operationOf(const replica::GetBridges&) { return operations::observeCluster; }
constexpr const Operation& operationOf(const node::GetRetention&) { return operations::showRetention; }
constexpr const Operation& operationOf(const node::ReadState&) { return operations::backUp; }
constexpr const Operation& operationOf(const replica::CompactLog&) { return operations::administerNode; }
constexpr const Operation& operationOf(const replica::ResetTimeFigures&) { return operations::administerNode; }
constexpr const Operation& operationOf(const node::GetFaults&) { return operations::listFaults; }
constexpr const Operation& operationOf(const node::InjectFault&) { return operations::changeFaults; }
constexpr const Operation& operationOf(const node::HealFault&) { return operations::changeFaults; }
// clang-format on

} // namespace dsmsg::front
