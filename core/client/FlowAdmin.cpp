// SPDX-License-Identifier: MIT
#include "core/client/FlowAdmin.h"

#include <utility>

#include "core/client/AdminCalls.h"
#include "core/client/QueueAnswers.h"

namespace dsmsg::client {

FlowAdmin::FlowAdmin(Client& client, JobId job, std::optional<QString> idSpace)
    : client_(&client)
    , job_(std::move(job))
    , idSpace_(std::move(idSpace))
{
}

void FlowAdmin::list(Client& client, const FlowsQuery& query, Receiver<FlowPage> receiver)
{
    const QString parameters = QStringLiteral("limit=%1&after=%2").arg(query.limit).arg(query.after) +
                               andParameter("state", query.state) + andParameter("ref", query.ref) +
                               andParameter("group", query.group);
    askLeader(client, Route("listFlows").request({}, parameters), readFlowPage, std::move(receiver));
}

void FlowAdmin::status(Receiver<FlowStatus> receiver) const
{
    askLeader(*client_, Route("showFlow").request({}, jobInQuery(job_, idSpace_)), readOneFlow,
              std::move(receiver));
}

void FlowAdmin::wait(Milliseconds timeout, Receiver<FlowStatus> receiver) const
{
    // The named job may be removed before its flow.
    const auto again = [self = *this, receiver](const FlowStatus& flow, Milliseconds left) {
        (flow.queue.isEmpty() ? self : FlowAdmin(*self.client_, flow.seq)).wait(left, receiver);
    };
    awaitEnd<FlowStatus>(*client_, Route("showFlow").request({}, jobInQuery(job_, idSpace_)), readOneFlow,
                         timeout, std::move(receiver), again);
}

void FlowAdmin::change(const char* action, Receiver<FlowStatus> receiver) const
{
    const QByteArray body = '{' + jobInBody(job_, idSpace_) + R"(,"do":")" + action + "\"}";
    askLeader(*client_, Route("changeFlow").request({}, {}, body), readOneFlow, std::move(receiver));
}

void FlowAdmin::cancel(Receiver<FlowStatus> receiver) const
{
    change("cancel", std::move(receiver));
}

void FlowAdmin::retry(Receiver<FlowStatus> receiver) const
{
    change("retry", std::move(receiver));
}

} // namespace dsmsg::client
