// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/GroupManager.h"

#include <algorithm>

#include "app/sim/world/JobWorker.h"

namespace dsmsg::sim {

using messaging::Group;
using messaging::QueueRule;
using std::chrono::milliseconds;

GroupManager::GroupManager(Lab& lab, int nodes, QueueCaller::Call call)
    : lab_(lab)
    , caller_(lab, nodes, std::move(call))
    , random_(lab.dice())
    , pause_(milliseconds(random_.between(300, 1500)))
{
}

void GroupManager::start()
{
    const Duration mean = finishing_ ? milliseconds(200) : pause_;
    lab_.events.after(Duration(random_.between(0, 2 * mean.count() + 1)), [this] {
        start();
        if (!lab_.allRun(Release::V1_2))
            return;
        if (finishing_)
            return caller_.ask(queues::ShowQueues(), 1, [this](const queues::QueueReport& report) {
                for (const queues::QueueSummary& queue : report.queues)
                    windUp(queue, report.at);
            });
        const std::string queue = JobWorker::queueName(random_.below(JobWorker::queues));
        random_.chance(1, 2) ? changeLimits(queue) : changeException(queue);
    });
}

std::uint32_t GroupManager::drawLimit()
{
    return static_cast<std::uint32_t>(random_.below(4));
}

void GroupManager::changeLimits(const std::string& queue)
{
    queues::ChangeQueue change{queue};
    if (random_.chance(2, 3)) {
        change.rule.set(&QueueRule::groupConcurrency, drawLimit());
    } else {
        change.rule.set(&QueueRule::groupRate, drawLimit());
        change.rule.set(&QueueRule::groupRatePeriod, milliseconds(random_.between(100, 2000)));
    }
    caller_.ask(change, 1, [](const QueueRule&) {});
}

void GroupManager::changeException(const std::string& queue)
{
    const auto limit = [this] { return random_.chance(2, 3) ? std::optional(drawLimit()) : std::nullopt; };
    messaging::Patch<Group> group;
    group.set(&Group::name, JobWorker::groupName(random_));
    if (random_.chance(2, 3))
        group.set(&Group::paused, random_.chance(1, 3));
    if (random_.chance(1, 3))
        group.set(&Group::concurrency, limit());
    if (random_.chance(1, 3))
        group.set(&Group::rate, limit());
    if (random_.chance(1, 4))
        group.set(&Group::ratePeriod, milliseconds(random_.between(100, 2000)));
    change(queue, group);
}

void GroupManager::change(const std::string& queue, const messaging::Patch<Group>& group)
{
    queues::ChangeQueue change{queue};
    change.group = group;
    caller_.ask(change, 1, [this](const QueueRule&) { lab_.coverage.seen(Kind::GroupChanged); });
}

void GroupManager::windUp(const queues::QueueSummary& queue, UnixTime now)
{
    if (queue.rule.limitsGroups()) {
        queues::ChangeQueue change{queue.queue};
        change.rule.set(&QueueRule::groupConcurrency, 0);
        change.rule.set(&QueueRule::groupRate, 0);
        caller_.ask(change, 1, [](const QueueRule&) {});
    }
    const CommittedLog& log = lab_.judge.committed();
    const ModelQueue& model = log.queues().at(queue.queue, log.last());
    const bool staysPaused = std::ranges::any_of(
        model.ready(now), [&](Seq seq) { return !model.ruleOf(log.queues().message(seq).group).paused; });
    queues::ShowQueues show;
    show.queue = queue.queue;
    show.groupsAfter = "";
    caller_.ask(show, 0, [this, name = queue.queue, staysPaused](const queues::QueueReport& report) {
        for (const Group& known : report.groups) {
            if (staysPaused && !known.concurrency && !known.rate)
                continue;
            messaging::Patch<Group> group;
            group.set(&Group::name, known.name);
            group.set(&Group::concurrency, std::nullopt);
            group.set(&Group::rate, std::nullopt);
            group.set(&Group::ratePeriod, std::nullopt);
            if (!staysPaused)
                group.set(&Group::paused, false);
            change(name, group);
        }
    });
}

} // namespace dsmsg::sim
