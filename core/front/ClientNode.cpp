// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a client may learn of the node that it is connected to.
#include "core/front/Front.h"
#include "core/front/Readiness.h"

namespace dsmsg::front {

void Client::describeNode(Then<NodeInfo> then) const
{
    if (auto failure = check(operations::ping, {}))
        return then(std::move(*failure));
    requests().ask(node::GetStatus{}, [then = std::move(then)](const Outcome<node::NodeStatus>& outcome) {
        if (const auto* failure = std::get_if<Failure>(&outcome))
            return then(*failure);
        const auto& status = std::get<node::NodeStatus>(outcome);
        then(NodeInfo{status.nodeId, status.version, status.raft.role, status.leaderUrl,
                      status.raft.configuration});
    });
}

void Client::checkReady(Readiness wanted, Then<Done> then) const
{
    requests().ask(node::GetStatus{}, [wanted, &authenticator = front_.authenticator_,
                                       then = std::move(then)](const Outcome<node::NodeStatus>& outcome) {
        if (const auto* failure = std::get_if<Failure>(&outcome))
            return then(*failure);
        const auto& status = std::get<node::NodeStatus>(outcome);
        std::string problem = problemOf(status);
        if (problem.empty() && authenticator.knowledge() != replica::TokenKnowledge::Current)
            problem = "this node has not caught up with the tokens of its cluster yet";
        if (problem.empty() && wanted == Readiness::Leading && status.raft.role != raft::Role::Leader)
            problem = "this node is not the leader; " + status.leaderUrl + " is";
        if (!problem.empty())
            return then(Failure{Code::Unavailable, std::move(problem)});
        then(Done{});
    });
}

void Client::surveyWork(Then<Work> then) const
{
    if (auto failure = check(operations::observeCluster, {}))
        return then(std::move(*failure));
    if (!hold(Resource::Queries, then))
        return;
    WorkSurvey* survey = &front_.survey_;
    survey->queues([survey, then = std::move(then)](const QueueSurvey& queues) {
        then(Work{survey, &queues});
    });
}

Outcome<std::vector<messaging::TokenPtr>> Client::tokens() const
{
    if (auto failure = check(operations::listTokens, {}))
        return std::move(*failure);
    std::vector<messaging::TokenPtr> all;
    for (const auto& [name, token] : front_.authenticator_.access().all())
        all.push_back(token);
    return all;
}

Outcome<messaging::Users> Client::users() const
{
    if (auto failure = check(operations::listTokens, {}))
        return std::move(*failure);
    return front_.authenticator_.access().users();
}

} // namespace dsmsg::front
