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
constexpr qint64 pauseLeastMs = 2000;
constexpr qint64 pauseMostMs = 30'000;

/// Keeps the rows of `list` if the node could not answer.
template <class Page>
void renew(Page& list, const Page& answer)
{
    if (answer.availability != Availability::Failed)
        list = answer;
    list.availability = answer.availability;
    list.problem = answer.problem;
}

client::HttpRequest requestTo(const QUrl& node, client::Route route, const QString& query = {})
{
    client::HttpRequest request;
    request.url = route.at(node);
    request.url.setQuery(query);
    request.timeout = Milliseconds(15'000);
    return request;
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

void Poll::Pace::end()
{
    asking = false;
    dueMs = monotonicMs() + std::clamp(pauseFactor * (monotonicMs() - beganMs), pauseLeastMs, pauseMostMs);
}

Poll::Poll(Requests& requests, std::function<void()> counted, std::function<void()> judged)
    : requests_(requests)
    , counted_(std::move(counted))
    , judged_(std::move(judged))
    , donePerS_(unknown)
{
}

void Poll::ask(const QUrl& leader, const QList<QUrl>& nodes)
{
    if (std::exchange(leader_, leader) != leader) {
        // The old leader may never answer.
        owner_ = std::make_unique<QObject>();
        queuePace_ = {};
        for (auto& [url, node] : nodes_)
            node.pace = {};
        // The old leader's findings about the work may still hold. Those about the cluster are outdated.
        ofLeader_.findings.removeIf([](const Finding& one) { return one.isAboutCluster(); });
    }
    std::erase_if(nodes_, [&](const auto& node) { return !nodes.contains(node.first); });
    if (!leader.isEmpty() && queuePace_.begin()) {
        const QString query =
            QStringLiteral("sort=ready&limit=%1").arg(queues_.older ? listedOfOlder : listedMax);
        requests_.start<QueuePage>(requestTo(leader, "listQueues", query), owner_.get(), readQueuePage,
                                   [this](const QueuePage& page) { takeQueues(page); });
    }
    for (const QUrl& url : nodes) {
        if (nodes_[url].pace.begin())
            requests_.start<Judgement>(requestTo(url, "listConcerns"), owner_.get(), readJudgement,
                                       [this, url](const Judgement& answer) { takeJudgement(url, answer); });
    }
}

void Poll::hurry()
{
    queuePace_.dueMs = 0;
    for (auto& [url, node] : nodes_)
        node.pace.dueMs = 0;
}

Judgement Poll::judgement() const
{
    Judgement all = ofLeader_;
    for (const auto& [url, node] : nodes_)
        merge(all, node.judgement);
    return all;
}

void Poll::takeQueues(const QueuePage& page)
{
    const qint64 now = monotonicMs();
    const double done = page.totals.done - queues_.totals.done;
    const bool comparable = page.availability == Availability::Seen &&
                            queues_.availability == Availability::Seen && !page.older && !queues_.older &&
                            done >= 0 && now > countedMs_;
    donePerS_ = comparable ? done * 1000 / double(now - countedMs_) : unknown;
    countedMs_ = now;
    renew(queues_, page);
    queuePace_.end();
    counted_();
}

void Poll::takeJudgement(const QUrl& node, const Judgement& judgement)
{
    const auto known = nodes_.find(node);
    if (known == nodes_.end())
        return;
    known->second.pace.end();
    // A leader that does not serve yet, or any more, has judged only its own clients.
    const bool isWhole = node == leader_ && (judgement.leads || judgement.availability != Availability::Seen);
    if (isWhole)
        renew(ofLeader_, judgement);
    else if (node == leader_ && ofLeader_.availability == Availability::Seen)
        renew(ofLeader_, Judgement{{Availability::Failed, judgement.problem}});
    known->second.judgement = isWhole ? Judgement() : judgement;
    judged_();
}

} // namespace dsmsg::monitor::work
