// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/GraphSender.h"

#include "app/sim/world/GraphDrafts.h"

namespace dsmsg::sim {

GraphSender::GraphSender(Lab& lab, int nodes, QueueCaller::Call call)
    : lab_(lab)
    , caller_(lab, nodes, std::move(call))
    , random_(lab.dice())
    , pause_(std::chrono::milliseconds(random_.between(200, 1200)))
{
}

void GraphSender::start()
{
    lab_.events.after(Duration(random_.between(0, 2 * pause_.count() + 1)), [this] {
        if (finishing_)
            return;
        if (lab_.allRun(Release::V1_2))
            sendOne();
        start();
    });
}

void GraphSender::sendOne()
{
    constexpr std::size_t rememberedMax = 20;
    replica::SendGraph request{drawGraph(random_, text(++sent_), earlier_)};
    if (random_.chance(1, 12))
        return sendUnsound(std::move(request));
    // A job that yields to an open one of its name passes its successors on to that one.
    if (replica::Draft& first = request.drafts.front(); !first.hasPredecessors() && random_.chance(1, 5)) {
        first.key.clear();
        first.job =
            messaging::JobOptions{.unique = text("name", random_.below(3)), .replace = random_.chance(1, 2)};
    }
    if (lab_.allRun(Release::V2_0))
        drawFlowOptions(random_, request.drafts.front(), earlier_);
    const GraphView view = viewOf(request.drafts);
    lab_.judge.graphSubmitted(view);
    caller_.ask(request, 3, [this, view](const replica::SentGraph& graph) {
        lab_.coverage.seen(graph.messages.back().duplicate ? Kind::GraphRepeated : Kind::GraphSent);
        for (std::size_t place = 0; place < view.ids.size(); ++place) {
            if (!graph.messages[place].yielded)
                earlier_.push_back(view.ids[place]);
        }
        while (earlier_.size() > rememberedMax)
            earlier_.erase(earlier_.begin());
    });
}

/// Its first and its last job wait for each other, also by way of a unique name, or one of them for an id
/// that no message has.
void GraphSender::sendUnsound(replica::SendGraph request)
{
    replica::Draft& first = request.drafts.front();
    replica::Draft& last = request.drafts.back();
    first.job = messaging::JobOptions{.after = {last.msgId}};
    last.job = messaging::JobOptions{.after = {random_.chance(1, 2) ? first.msgId : "unknown"}};
    if (request.drafts.size() > 2 && random_.chance(1, 2)) {
        replica::Draft& alias = request.drafts[1];
        alias.recipient = first.recipient;
        alias.key = "another key";
        alias.job = messaging::JobOptions{.unique = first.msgId};
        first.job->unique = first.msgId;
        last.job->after = {alias.msgId};
    }
    GraphView view = viewOf(request.drafts);
    view.isSound = false;
    lab_.judge.graphSubmitted(view);
    caller_.ask(request, 1, [](const replica::SentGraph&) {});
}

} // namespace dsmsg::sim
