// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/JsonWriter.h"
#include "core/http/access/Doorkeeper.h"
#include "core/http/routes/Handlers.h"

namespace dsmsg::http {

namespace {

Response healthy()
{
    Response response;
    JsonWriter(response.body).beginObject().field("status", "ok").endObject();
    return response;
}

/// Why the node cannot serve; empty when it can.
std::string problemOf(const node::NodeStatus& status)
{
    if (!status.disk.failure.empty())
        return status.disk.failure;
    if (status.raft.removed || status.membership == node::MembershipStatus::Kind::Removed)
        return "this node was removed from the cluster";
    if (status.membership == node::MembershipStatus::Kind::Joining)
        return node::readRefusal(status.membership);
    if (status.raft.role == raft::Role::Leader && !status.raft.serving)
        return "this leader is not serving yet: it applies what came before its term, or compares its clock";
    if (status.leaderUrl.empty())
        return status.explain.empty() ? "no leader is known" : status.explain;
    return {};
}

void sayWhetherReady(const Caller& caller, bool mustLead)
{
    caller.ask(node::GetStatus{}, [mustLead, &door = caller.services.door](const node::NodeStatus& status) {
        std::string problem = problemOf(status);
        if (problem.empty() && door.knowledge() != replica::TokenKnowledge::Current)
            problem = "this node has not caught up with the tokens of its cluster yet";
        if (problem.empty() && mustLead && status.raft.role != raft::Role::Leader)
            problem = "this node does not lead; " + status.leaderUrl + " does";
        return problem.empty() ? healthy() : refusalResponse({503, problem});
    });
}

} // namespace

/// The process and its HTTP thread answer; it is to be restarted if not.
void sayAlive(const Request&, const Caller& caller)
{
    caller.answer(healthy());
}

/// Whether this node can serve: it knows a leader, or is one that serves, and its disk is well.
void sayReady(const Request&, const Caller& caller)
{
    sayWhetherReady(caller, false);
}

void sayLeading(const Request&, const Caller& caller)
{
    sayWhetherReady(caller, true);
}

} // namespace dsmsg::http
