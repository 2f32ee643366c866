// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks the leader for its worst queues and inboxes. The lists are short, but each costs the leader a pass
// over all names. So the pause after a round grows with the time that the round took.
#pragma once

#include <functional>
#include <memory>

#include <QObject>

#include "app/monitor/work/WorkGrowth.h"
#include "core/client/Route.h"

namespace dsmsg::monitor {
class Requests;
} // namespace dsmsg::monitor

namespace dsmsg::monitor::work {

class Poll
{
public:
    /// `requests` outlives it. `answered` is called at the end of each round.
    Poll(Requests& requests, std::function<void()> answered);

    /// Begins the rounds whose pause is over. With another leader they begin anew.
    void ask(const QUrl& leader);
    /// Ends the pauses.
    void hurry();

    /// Has the lists, but nothing of /status. A list that has failed keeps its last rows.
    const View& view() const { return view_; }
    double donePerS() const { return donePerS_; } ///< between the last two rounds; NaN: unknown

private:
    struct Pace
    {
        bool asking = false;
        qint64 beganMs = 0;
        qint64 dueMs = 0;
        bool begin();
        void end(qint64 pauseLeastMs);
    };
    /// The steps of a round of queues, in their order.
    enum class Step
    {
        Dead,
        Fullest,
        Oldest,
        Unattended
    };

    void askQueues(Step step);
    void takeQueues(Step step, const QueuePage& page);
    void endQueues(const QueuePage& unattended);
    void askInboxes();
    client::HttpRequest request(client::Route route, const QString& query) const;

    Requests& requests_;
    std::function<void()> answered_;
    std::unique_ptr<QObject> owner_; ///< of the requests in flight
    QUrl leader_;
    Pace queuePace_;
    Pace inboxPace_;
    QueuePage round_; ///< the results of this round's steps so far
    View view_;
    Growth growth_;
    qint64 countedMs_ = 0; ///< when `view_.queues.totals` came
    double donePerS_;
};

} // namespace dsmsg::monitor::work
