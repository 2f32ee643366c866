// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a node says of itself: in short, in full, and for Prometheus.
#include "core/base/JsonWriter.h"
#include "core/http/MetricsText.h"
#include "core/http/OpenApi.h"
#include "core/http/PrometheusText.h"
#include "core/http/StatusJson.h"
#include "core/http/routes/Handlers.h"
#include "core/http/routes/Queue.h"

namespace dsmsg::http {

namespace {

/// Named in an answer: those that are the furthest behind. To Prometheus each is a series of its own.
constexpr std::size_t inboxesNamed = 10;
constexpr std::size_t queuesCounted = 200;

} // namespace

void describe(const Request&, const Caller& caller)
{
    static const std::string description = openApi(allRoutes());
    caller.answer(Response{.body = description});
}

void heartbeat(const Request&, const Caller& caller)
{
    Response response;
    JsonWriter(response.body)
        .beginObject()
        .field("status", "ok")
        .field("node_id", caller.services.nodeId)
        .field("time", caller.services.clock.wall())
        .endObject();
    caller.answer(std::move(response));
}

void showStatus(const Request&, const Caller& caller)
{
    caller.ask(node::GetStatus{}, [caller](node::NodeStatus status) {
        std::erase_if(status.recentDeliveries, [&token = caller.visitor->token()](const auto& delivery) {
            return token && !token->mayRead(delivery.recipient);
        });
        Response response;
        auto inboxes = caller.services.lags.summary(inboxesNamed);
        writeStatus(response.body, status, inboxes ? std::optional(std::move(*inboxes)) : std::nullopt,
                    caller.services.door);
        return response;
    });
}

void showMetrics(const Request&, const Caller& caller)
{
    caller.askThen(node::GetMetrics{}, [caller](const node::Metrics& metrics) {
        const auto show = [caller, metrics](const replica::ShowQueues::Answer& queues) {
            const auto state = caller.reader().applied();
            const auto inboxes = caller.services.lags.summary(inboxesNamed);
            StateFigures figures;
            if (state)
                figures.state = *state;
            if (inboxes)
                figures.inboxes = *inboxes;
            if (const auto* report = std::get_if<replica::QueueReport>(&queues))
                figures.queues = withAllReady(*report, caller.services.lags);
            Response response;
            response.contentType = PrometheusText::contentType;
            writeMetrics(response.body, metrics, caller.services.figures(), readProcessFigures(), figures);
            caller.answer(std::move(response));
        };
        caller.gateway().ask(replica::ShowQueues{std::nullopt, {}, queuesCounted, 0},
                             replica::AnswerTo<replica::ShowQueues>(show));
    });
}

} // namespace dsmsg::http
