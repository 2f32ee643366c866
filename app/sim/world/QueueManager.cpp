// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/QueueManager.h"

#include <array>

#include "app/sim/checkers/Ticks.h"
#include "app/sim/world/JobWorker.h"

namespace dsmsg::sim {

using messaging::QueueRule;

using std::chrono::milliseconds;

QueueManager::QueueManager(Lab& lab, int nodes, QueueCaller::Call call)
    : lab_(lab)
    , caller_(lab, nodes, std::move(call))
    , random_(lab.dice())
    , pause_(milliseconds(random_.between(40, 300)))
    , limits_(random_.chance(2, 3))
    , drops_(random_.chance(1, 3))
{
}

void QueueManager::start()
{
    const Duration mean = finishing_ ? milliseconds(150) : pause_;
    lab_.events.after(Duration(random_.between(0, 2 * mean.count() + 1)), [this] {
        act();
        start();
    });
}

void QueueManager::act()
{
    if (finishing_)
        return caller_.ask(queues::ShowQueues(), 1, [this](const queues::QueueReport& report) {
            finishedAt_ = std::min(finishedAt_, report.at);
            for (const queues::QueueSummary& queue : report.queues)
                windUp(queue, report.at);
        });
    const std::string queue = JobWorker::queueName(random_.below(JobWorker::queues));
    const std::uint64_t draw = random_.below(20);
    if (draw < 8)
        showQueues();
    else if (draw < 9 && random_.chance(1, 2))
        runHeld({queue, messaging::JobStatus::Blocked, "", 3});
    else if (draw < 12)
        showJobs({queue, static_cast<messaging::JobStatus>(random_.below(messaging::openStatuses + 2)), "",
                  1 + random_.below(4), random_.chance(1, 4) ? "luck" : ""});
    else if (draw < 13)
        changeJob(queue, {Seq(1 + random_.below(lab_.judge.committed().lastSeq().value + 1))});
    else if (draw < 14)
        changeRule(queue);
    else if (draw < 16)
        changeLimits(queue);
    else if (draw < 18)
        changeSchedule(queue);
    else
        sweep(queue);
}

void QueueManager::showQueues()
{
    queues::ShowQueues show;
    if (random_.chance(2, 3)) // no worker takes from the queues of clients
        show.queue = random_.chance(1, 4) ? text("client", random_.below(4))
                                          : JobWorker::queueName(random_.below(JobWorker::queues));
    show.sort = static_cast<queues::ShowQueues::Sort>(random_.below(4));
    show.detail = random_.below(4);
    show.names = 100 * random_.below(2);
    caller_.ask(show, 1, [this](const queues::QueueReport&) { lab_.coverage.seen(Kind::JobsReported); });
}

void QueueManager::showJobs(const queues::ShowJobs& request)
{
    caller_.ask(request, 1, [this, request](const queues::JobPage& page) {
        for (const queues::JobReport& job : page.jobs) {
            lab_.coverage.seen(Kind::JobsShown);
            if (!job.awaited.whyHeld.empty())
                lab_.coverage.seen(Kind::GraphHeld);
            if (job.status != request.status)
                lab_.judge.condemn({"JobCounts", text("seq ", job.message->seq, " is in the wrong list")});
            const queues::JobName name = random_.chance(1, 2)
                                             ? queues::JobName{job.message->seq}
                                             : queues::JobName{{}, job.message->message.msgId};
            if (!finishing_ && random_.chance(1, job.status == messaging::JobStatus::Leased ? 2 : 5))
                changeJob(request.queue, name);
        }
        if (page.next && random_.chance(1, 2)) {
            queues::ShowJobs next = request;
            next.after = *page.next;
            showJobs(next);
        }
    });
}

void QueueManager::changeJob(const std::string& queue, const queues::JobName& job)
{
    if (random_.chance(1, 4))
        return caller_.ask(queues::ShowJob{queue, job}, 1, [](const queues::JobReport&) {});
    queues::ChangeJob change{queue, job};
    using Action = queues::ChangeJob::Action;
    constexpr std::array actions{Action::Cancel, Action::Reschedule, Action::Reschedule, Action::Rerun,
                                 Action::Rerun,  Action::Stop,       Action::Stop};
    change.action = actions[random_.below(actions.size())];
    if (change.action != Action::Rerun && random_.chance(1, 2))
        change.delay = milliseconds(random_.below(2000));
    caller_.ask(change, 1, [this, action = change.action](const queues::JobReport& report) {
        lab_.coverage.seen(report.job.stopping       ? Kind::JobsStopped
                           : action == Action::Rerun ? Kind::JobsRerun
                                                     : Kind::JobsChanged);
    });
}

void QueueManager::changeRule(const std::string& queue)
{
    queues::ChangeQueue change;
    change.queue = queue;
    change.rule.set(&QueueRule::lease, milliseconds(random_.between(200, 2000)));
    change.rule.set(&QueueRule::attempts, static_cast<std::uint32_t>(random_.below(5)));
    change.rule.set(&QueueRule::backoff, std::vector<Duration>{milliseconds(random_.below(500)),
                                                               milliseconds(random_.below(2000))});
    change.rule.set(&QueueRule::deadHold, random_.chance(1, 3));
    if (drops_)
        change.rule.set(&QueueRule::keepDone, std::nullopt);
    if (drops_ && random_.chance(3, 4))
        change.rule.set(&QueueRule::keepDone, milliseconds(random_.chance(1, 2) ? 0 : random_.below(2000)));
    caller_.ask(change, 1, [](const messaging::QueueRule&) {});
}

void QueueManager::changeLimits(const std::string& queue)
{
    if (!limits_)
        return;
    const auto limit = [this] {
        return static_cast<std::uint32_t>(random_.chance(1, 2) ? random_.between(1, 8) : 0);
    };
    queues::ChangeQueue change;
    change.queue = queue;
    change.rule.set(&QueueRule::paused, random_.chance(1, 4));
    if (random_.chance(1, 2))
        change.rule.set(&QueueRule::concurrency, limit());
    if (random_.chance(1, 3)) {
        change.rule.set(&QueueRule::rate, limit());
        change.rule.set(&QueueRule::ratePeriod, milliseconds(random_.between(100, 2000)));
    }
    if (random_.chance(1, 2))
        change.rule.set(&QueueRule::maxTime, milliseconds(200 * limit()));
    caller_.ask(change, 1, [this](const messaging::QueueRule&) { lab_.coverage.seen(Kind::JobsLimited); });
}

void QueueManager::changeSchedule(const std::string& queue)
{
    queues::ChangeSchedule change{queue, text(Ticks::namePrefix, random_.below(2)), std::nullopt};
    if (random_.chance(3, 4)) {
        queues::NewSchedule schedule{
            {Ticks::cronOf(static_cast<int>(random_.between(1, 4))), "UTC", random_.chance(1, 2)}, {}};
        schedule.message.sender = change.name;
        schedule.message.recipient = queue;
        schedule.message.payload = "1";
        if (random_.chance(1, 4))
            schedule.message.key = "key0";
        schedule.settings.skipsOverlap = random_.chance(1, 4);
        change.schedule = schedule;
    }
    caller_.ask(change, 1, [](const queues::Schedules&) {});
}

void QueueManager::sweep(const std::string& queue)
{
    constexpr std::array reasons{"", "luck", "lease ended"};
    const std::string reason = reasons[random_.below(reasons.size())];
    if (random_.chance(1, 4))
        return caller_.ask(queues::ChangeJobs{queue,
                                              random_.chance(1, 3),
                                              random_.chance(1, 3)
                                                  ? std::optional(messaging::JobStatus::Failed)
                                                  : std::nullopt,
                                              {text("kind", random_.below(3))},
                                              reason},
                           1, [](const queues::JobCount&) {});
    if (random_.chance(3, 4))
        return caller_.ask(queues::ReviveJobs{queue, {}, reason}, 1,
                           [this](const queues::JobCount&) { lab_.coverage.seen(Kind::JobsRevived); });
    using What = queues::PurgeQueue::What;
    constexpr std::array whats{What::Dead, What::Dead, What::Dead, What::Dead, What::All, What::Queue};
    const What what = whats[random_.below(whats.size())];
    caller_.ask(queues::PurgeQueue{queue, what, what == What::Dead ? reason : ""}, 1,
                [this, what](const queues::JobCount&) {
                    lab_.coverage.seen(what == What::Queue ? Kind::JobsForgotten : Kind::JobsPurged);
                });
}

/// In the end it goes through all pages.
void QueueManager::runHeld(const queues::ShowJobs& request)
{
    caller_.ask(request, 1, [this, request](const queues::JobPage& page) {
        for (const queues::JobReport& job : page.jobs) {
            if (job.awaited.whyHeld.empty())
                continue;
            queues::ChangeJob run{request.queue, {job.message->seq}};
            run.action = queues::ChangeJob::Action::Reschedule;
            caller_.ask(run, 0,
                        [this](const queues::JobReport&) { lab_.coverage.seen(Kind::GraphRunRegardless); });
        }
        if (page.next && finishing_) {
            queues::ShowJobs next = request;
            next.after = *page.next;
            runHeld(next);
        }
    });
}

void QueueManager::windUp(const queues::QueueSummary& queue, UnixTime now)
{
    if (queue.dead > 0)
        caller_.ask(queues::ReviveJobs{queue.queue, {}}, 1, [](const queues::JobCount&) {});
    if (queue.held > 0)
        runHeld({queue.queue, messaging::JobStatus::Blocked, "", 100});
    if (queue.rule.paused || queue.rule.concurrency != 0 || queue.rule.rate != 0 ||
        queue.rule.backoff.size() > 1) {
        queues::ChangeQueue change;
        change.queue = queue.queue;
        change.rule.set(&QueueRule::backoff, std::vector<Duration>{milliseconds(100)});
        change.rule.set(&QueueRule::paused, false);
        change.rule.set(&QueueRule::concurrency, 0);
        change.rule.set(&QueueRule::rate, 0);
        caller_.ask(change, 1, [](const messaging::QueueRule&) {});
    }
    caller_.ask(queues::ShowSchedules{queue.queue}, 1, [this, now](const queues::Schedules& all) {
        for (const messaging::SetSchedule& set : all.schedules) {
            // A schedule that a wrong clock has stalled is not removed, so the run does not end.
            if (set.schedule->next > finishedAt_ && set.schedule->next < now + std::chrono::minutes(1))
                caller_.ask(queues::ChangeSchedule{set.queue, set.name, std::nullopt}, 1,
                            [](const queues::Schedules&) {});
        }
    });
}

} // namespace dsmsg::sim
