// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/work/WorkPoll.h"

#include <algorithm>
#include <utility>

#include "app/monitor/cluster/Figures.h"
#include "app/monitor/cluster/Requests.h"
#include "app/monitor/cluster/Sample.h"

namespace dsmsg::monitor::work {

namespace {

constexpr int listedMax = 20;
constexpr int listedOfOlder = 1000; ///< an older node lists by name, so the monitor needs all
constexpr qint64 pauseFactor = 20;
constexpr qint64 pauseMostMs = 30'000;
constexpr qint64 queuePauseMs = 2000;
constexpr qint64 inboxPauseMs = 10'000;

/// Keeps the rows of `list` if the node could not answer.
template <class Page>
void renew(Page& list, const Page& answer)
{
    if (answer.sight != Sight::Failed)
        list = answer;
    list.sight = answer.sight;
    list.problem = answer.problem;
}

} // namespace

bool Poll::Pace::begin()
{
    if (asking || monotonicMs() < dueMs)
        return false;
    asking = true;
    beganMs = monotonicMs();
    return true;
}

void Poll::Pace::end(qint64 pauseLeastMs)
{
    asking = false;
    dueMs = monotonicMs() + std::clamp(pauseFactor * (monotonicMs() - beganMs), pauseLeastMs, pauseMostMs);
}

Poll::Poll(Requests& requests, std::function<void()> answered)
    : requests_(requests)
    , answered_(std::move(answered))
    , donePerS_(unknown)
{
}

void Poll::ask(const QUrl& leader)
{
    if (std::exchange(leader_, leader) != leader) {
        // The old leader may never answer.
        owner_ = std::make_unique<QObject>();
        queuePace_ = inboxPace_ = {};
        growth_.watchAnew(); // a new leader does not know yet which queues have workers
    }
    if (queuePace_.begin())
        askQueues(Step::Dead);
    if (inboxPace_.begin())
        askInboxes();
}

void Poll::hurry()
{
    queuePace_.dueMs = inboxPace_.dueMs = 0;
}

client::HttpRequest Poll::request(client::Route route, const QString& query) const
{
    client::HttpRequest request;
    request.url = route.at(leader_);
    request.url.setQuery(query);
    request.timeout = Milliseconds(15'000);
    return request;
}

void Poll::askQueues(Step step)
{
    const QString sort = step == Step::Dead     ? QStringLiteral("dead")
                         : step == Step::Oldest ? QStringLiteral("worst")
                                                : QStringLiteral("ready");
    QString query = QStringLiteral("sort=%1&limit=").arg(sort);
    query += step == Step::Unattended ? QStringLiteral("1&idle=%1").arg(idleLeastS)
                                      : QString::number(round_.older ? listedOfOlder : listedMax);
    requests_.start<QueuePage>(request("listQueues", query), owner_.get(), readQueuePage,
                               [this, step](const QueuePage& page) { takeQueues(step, page); });
}

void Poll::takeQueues(Step step, const QueuePage& page)
{
    if (page.sight != Sight::Seen || (page.older && step != Step::Dead)) {
        round_ = page;
        endQueues({});
    } else if (step == Step::Unattended) {
        endQueues(page);
    } else if (step == Step::Dead) {
        const bool cutShort = page.older && !round_.older && !page.whole;
        round_ = page;
        if (cutShort)
            askQueues(Step::Dead);
        else if (page.older || page.totals.waiting == 0)
            endQueues({});
        else
            askQueues(Step::Fullest);
    } else {
        for (const QueueLoad& queue : page.queues) {
            if (std::ranges::find(round_.queues, queue.name, &QueueLoad::name) == round_.queues.end())
                round_.queues.append(queue);
        }
        askQueues(step == Step::Fullest ? Step::Oldest : Step::Unattended);
    }
}

void Poll::endQueues(const QueuePage& unattended)
{
    const qint64 now = monotonicMs();
    const double done = round_.totals.done - view_.queues.totals.done;
    const bool comparable = round_.sight == Sight::Seen && view_.queues.sight == Sight::Seen &&
                            !round_.older && !view_.queues.older && done >= 0 && now > countedMs_;
    donePerS_ = comparable ? done * 1000 / double(now - countedMs_) : unknown;
    countedMs_ = now;
    renew(view_.queues, round_);
    if (round_.sight != Sight::Failed) {
        view_.unattended = unattended;
        growth_.note(round_.queues, double(now) / 1000);
        view_.growth = growth_.perMinute();
        view_.early = growth_.isEarly();
    }
    queuePace_.end(queuePauseMs);
    answered_();
}

void Poll::askInboxes()
{
    const int limit = view_.inboxes.older ? listedOfOlder : 3;
    requests_.start<InboxPage>(request("listInboxes", QStringLiteral("limit=%1").arg(limit)), owner_.get(),
                               readInboxPage, [this](const InboxPage& page) {
                                   renew(view_.inboxes, page);
                                   inboxPace_.end(page.sight == Sight::Failed ? queuePauseMs : inboxPauseMs);
                                   answered_();
                               });
}

} // namespace dsmsg::monitor::work
