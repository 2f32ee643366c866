// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node's status: in short, in full, and for Prometheus.
#include <functional>
#include <utility>

#include <QTimer>

#include "core/api/Expiries.h"
#include "core/api/concerns/Judgement.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/StatusJson.h"
#include "core/api/metrics/MetricsText.h"
#include "core/api/metrics/PrometheusText.h"
#include "core/api/openapi/OpenApi.h"
#include "core/api/routes/Handlers.h"
#include "core/http/Server.h"

namespace dsmsg::api {

namespace {

/// An answer names this many inboxes, those furthest behind. To Prometheus each is a series of its own.
constexpr std::size_t inboxesNamed = 10;
/// Metrics name this many queues, those with the oldest jobs.
constexpr std::size_t queuesCounted = 1000;

std::vector<net::Expiry> expiriesFor(const Caller& caller)
{
    const Services& services = caller.services;
    const bool mayList = !caller.client.principal().refusal(front::operations::listTokens, {});
    return expiriesOf(services.tls.get(), services.front.authenticator().access(), services.clock.wall(),
                      mayList ? TokenName::Shown : TokenName::Hidden);
}

StateFigures stateFigures(const Caller& caller)
{
    StateFigures figures;
    if (const auto state = caller.reader().applied())
        figures.state = *state;
    if (const auto inboxes = caller.client.lags().summary(inboxesNamed))
        figures.inboxes = *inboxes;
    figures.expiries = expiriesFor(caller);
    for (const auto& [name, hook] : caller.services.front.authenticator().access().hooks())
        figures.hooks.emplace_back(hook->hookName(), caller.services.countOf(*hook));
    figures.broker = caller.services.broker.counts();
    return figures;
}

/// Gives none if the apply thread is busy for long, as with a snapshot. Prometheus bridges a gap in a
/// counter, but takes a node for down if its scrape times out.
void countWork(const Caller& caller, std::function<void(std::optional<node::WorkCounts>)> then)
{
    constexpr std::chrono::seconds timeout(2);
    const auto waiting = std::make_shared<decltype(then)>(std::move(then));
    const auto finish = [waiting](std::optional<node::WorkCounts> work) {
        if (const auto first = std::exchange(*waiting, nullptr))
            first(std::move(work));
    };
    QTimer::singleShot(timeout, caller.services.server.get(), [finish] { finish(std::nullopt); });
    caller.client.ask(node::CountWork{}, [finish](front::Outcome<Result<node::WorkCounts>> outcome) {
        auto* work = std::get_if<0>(&outcome);
        finish(work != nullptr && work->ok() ? std::optional(std::move(**work)) : std::nullopt);
    });
}

void judgeAndAnswer(const Caller& caller, const node::NodeStatus& status,
                    const std::shared_ptr<StateFigures>& figures)
{
    figures->bounds = boundsOf(status, caller.services, caller.reader());
    judge(caller, status, figures->bounds, [caller, status, figures](front::Outcome<Concerns> concerns) {
        if (auto* judged = std::get_if<Concerns>(&concerns))
            figures->concerns = std::move(*judged);
        Response response;
        response.contentType = PrometheusText::contentType;
        writeMetrics(response.body, status, caller.services.figures(), readProcessFigures(), *figures);
        caller.answer(std::move(response));
    });
}

} // namespace

/// Describes dsmsg to a visitor. The route needs no token, so it tells nothing of this node or its cluster.
void introduce(const Request&, const Caller& caller)
{
    caller.answer(Response{.body = R"({
  "status": "ok",
  "name": "dsmsg",
  "about": "A node of a cluster for work queues, webhooks and MQTT. MQTT clients connect to this port, too.",
  "see": {
    "GET /openapi.json": "all routes",
    "GET /status": "this node and its cluster",
    "GET /concerns": "what is wrong with the cluster or its work",
    "POST /send": "send a message",
    "GET /messages": "read messages",
    "dsmsg --help": "the command line",
    "dsmsg-monitor --connect URL": "the desktop application"
  }
}
)"});
}

void describe(const Request&, const Caller& caller)
{
    static const std::string description = openApi(allRoutes());
    caller.answer(Response{.body = description});
}

void heartbeat(const Request&, const Caller& caller)
{
    OkJson json;
    json.field("node_id", caller.services.nodeId).field("time", caller.services.clock.wall());
    caller.answer(json.finish());
}

void showStatus(const Request&, const Caller& caller)
{
    caller.ask(node::GetStatus{}, [caller](const node::NodeStatus& status) {
        Response response;
        auto inboxes = caller.client.ownLags(inboxesNamed);
        writeStatus(response.body, status, inboxes ? std::optional(std::move(*inboxes)) : std::nullopt,
                    caller.services.front.authenticator(), expiriesFor(caller));
        return response;
    });
}

/// A part that cannot be read is left out: metrics are needed most when something fails.
void showMetrics(const Request&, const Caller& caller)
{
    caller.client.ask(node::GetStatus{}, caller.then([caller](const node::NodeStatus& status) {
        countWork(caller, [caller, status](std::optional<node::WorkCounts> work) {
            const auto figures = std::make_shared<StateFigures>(stateFigures(caller));
            figures->work = std::move(work);
            caller.client.countQueues(queuesCounted,
                                      [caller, status, figures](front::Outcome<queues::QueueReport> queues) {
                                          if (auto* report = std::get_if<queues::QueueReport>(&queues))
                                              figures->queues = std::move(*report);
                                          judgeAndAnswer(caller, status, figures);
                                      });
        });
    }));
}

} // namespace dsmsg::api
