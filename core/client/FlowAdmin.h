// SPDX-License-Identifier: MIT
//
// Shows, awaits, cancels and retries a flow: the jobs of a graph, and all that they return. Each call goes to
// the leader, and its receiver is called once, later. Invalid: the node refused it. Needs release 2.0.
#pragma once

#include "core/client/Client.h"
#include "core/client/FlowTypes.h"
#include "core/client/QueueTypes.h"

namespace dsmsg::client {

class FlowAdmin
{
public:
    template <class Value>
    using Receiver = std::function<void(Result<Value>)>;

    /// `client` outlives this object. Calls in flight belong to the client, and may outlive this object.
    /// `job`: the id or the seq of any job of the flow. `idSpace` is as for QueueAdmin.
    FlowAdmin(Client& client, JobId job, std::optional<QString> idSpace = std::nullopt);

    static void list(Client& client, const FlowsQuery& query, Receiver<FlowPage> receiver);
    void status(Receiver<FlowStatus> receiver) const;
    /// Gives the status once the flow has ended or the timeout has passed. FlowStatus::state tells which.
    void wait(Milliseconds timeout, Receiver<FlowStatus> receiver) const;
    /// Final: afterwards no job of the flow begins, and none is added.
    void cancel(Receiver<FlowStatus> receiver) const;
    /// Runs the dead, failed and cancelled jobs again. Refused for a flow that was cancelled.
    void retry(Receiver<FlowStatus> receiver) const;

private:
    void change(const char* action, Receiver<FlowStatus> receiver) const;

    Client* client_;
    JobId job_;
    std::optional<QString> idSpace_;
};

} // namespace dsmsg::client
