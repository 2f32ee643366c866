// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/GraphDrafts.h"

#include <algorithm>
#include <array>

#include "app/sim/world/JobWorker.h"

namespace dsmsg::sim {

namespace {

enum class GraphShape : std::uint8_t
{
    FanOut,
    Join,
    Chain,
    Mixture
};

/// Whether the job at `place` waits for the one at `other`, which is before it.
bool waitsFor(GraphShape shape, std::size_t place, std::size_t other, std::size_t size, Random& random)
{
    switch (shape) {
    case GraphShape::FanOut:
        return other == 0;
    case GraphShape::Join:
        return place + 1 == size;
    case GraphShape::Chain:
        return other + 1 == place;
    case GraphShape::Mixture:
        break;
    }
    return random.chance(1, 2);
}

replica::Draft drawGraphJob(Random& random, std::string id)
{
    replica::Draft draft;
    draft.msgId = std::move(id);
    draft.recipient = JobWorker::queueName(random.below(JobWorker::queues));
    draft.payload = "1";
    if (random.chance(1, 2))
        draft.group = JobWorker::groupName(random);
    if (random.chance(1, 4))
        draft.priority = static_cast<std::int8_t>(random.between(1, 3));
    if (random.chance(1, 6))
        draft.delay = Duration(random.between(0, 2000000));
    else if (random.chance(1, 8))
        draft.ttl = Duration(random.between(100000, 4000000));
    return draft;
}

} // namespace

std::vector<replica::Draft> drawGraph(Random& random, const std::string& name,
                                      std::span<const std::string> earlier)
{
    constexpr std::array policies{"", "hold", "cancel", "cancel", "run", "run"};
    const auto shape = static_cast<GraphShape>(random.below(4));
    const std::size_t size = 1 + random.below(5);
    // A job also waits for the earlier ones of its key, so a graph with keys needs its predecessors first.
    const bool isReversed = random.chance(1, 4);
    std::vector<replica::Draft> graph;
    for (std::size_t place = 0; place < size; ++place) {
        replica::Draft draft = drawGraphJob(random, text("graph/", name, '/', place));
        messaging::JobOptions job;
        for (std::size_t other = 0; other < place; ++other) {
            if (waitsFor(shape, place, other, size, random))
                job.after.push_back(graph[other].msgId);
        }
        while (!earlier.empty() && random.chance(1, 4))
            job.after.push_back(earlier[random.below(earlier.size())]);
        if (!job.after.empty())
            job.afterFailure = policies[random.below(policies.size())];
        if (random.chance(1, 4))
            job.attempts = 1;
        if (!isReversed && random.chance(1, 5))
            draft.key = text("key", random.below(6));
        if (job != messaging::JobOptions())
            draft.job = std::move(job);
        graph.push_back(std::move(draft));
    }
    if (isReversed)
        std::ranges::reverse(graph);
    return graph;
}

void drawFlowOptions(Random& random, replica::Draft& first, std::span<const std::string> earlier)
{
    messaging::JobOptions job = first.job ? *first.job : messaging::JobOptions();
    job.failFast = random.chance(1, 3);
    if (job.yields() && random.chance(1, 2))
        job.uniqueFor = "flow";
    if (!earlier.empty() && random.chance(1, 8))
        job.flow = earlier[random.below(earlier.size())];
    if (job != messaging::JobOptions())
        first.job = std::move(job);
}

GraphView viewOf(std::span<const replica::Draft> graph)
{
    GraphView view;
    for (const replica::Draft& draft : graph)
        view.ids.push_back(draft.msgId);
    return view;
}

} // namespace dsmsg::sim
