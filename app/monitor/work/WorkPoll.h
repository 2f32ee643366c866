// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks every node what is wrong with the work, and the leader for its fullest queues. Each answer costs the
// leader a pass over all queues, so the pause after it grows with the time that it took.
#pragma once

#include <functional>
#include <map>
#include <memory>

#include <QObject>

#include "app/monitor/work/WorkView.h"
#include "core/client/Route.h"

namespace dsmsg::monitor {
class Requests;
} // namespace dsmsg::monitor

namespace dsmsg::monitor::work {

class Poll
{
public:
    /// `requests` outlives it. `counted` is called when queues() has changed, and `judged` for judgement().
    Poll(Requests& requests, std::function<void()> counted, std::function<void()> judged);

    /// Sends the requests whose pause is over. With another leader they begin anew. `leader` may be empty.
    void ask(const QUrl& leader, const QList<QUrl>& nodes);
    /// Makes all requests due at once.
    void hurry();

    // What the leader has last said stays when it fails to answer.
    const QueuePage& queues() const { return queues_; }
    Judgement judgement() const;
    double donePerS() const { return donePerS_; } ///< between the last two answers; NaN: unknown

private:
    struct Pace
    {
        bool asking = false;
        qint64 beganMs = 0;
        qint64 dueMs = 0;
        bool begin();
        void end();
    };
    struct Node
    {
        Pace pace;
        Judgement judgement;
    };

    void takeQueues(const QueuePage& page);
    void takeJudgement(const QUrl& node, const Judgement& judgement);

    Requests& requests_;
    std::function<void()> counted_;
    std::function<void()> judged_;
    std::unique_ptr<QObject> owner_ = std::make_unique<QObject>(); ///< of the requests in flight
    QUrl leader_;
    Pace queuePace_;
    QueuePage queues_;
    Judgement ofLeader_;
    std::map<QUrl, Node> nodes_;
    qint64 countedMs_ = 0; ///< when `queues_.totals` came
    double donePerS_;
};

} // namespace dsmsg::monitor::work
