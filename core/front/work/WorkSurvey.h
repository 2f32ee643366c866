// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gathers the facts by which a node judges the work (api/concerns). It looks with the node's own authority,
// and shows only names and counts. The leader looks at its queues every few seconds, because some troubles
// show only over time; the pause grows with the time that a look takes. Followers look, too, through the
// leader and more rarely, so that the one that is elected knows those troubles from the start.
#pragma once

#include <QTimer>
#include <map>
#include <set>

#include "core/front/InboxLags.h"
#include "core/front/PendingRequests.h"
#include "core/front/work/QueueTrends.h"

namespace dsmsg::front {

struct QueueSurvey
{
    bool leads = false;    ///< false: the queues are another node's matter
    std::string problem{}; ///< why the leader could not see them, or not all; empty: it could
    std::vector<replica::QueueSummary> queues{}; ///< those with open or dead jobs, and disabled endpoints
    std::vector<QueueTrend> trends{};            ///< one for each
    std::set<std::string> unattended{};          ///< they have ready jobs, and no worker asks
};

struct SurveyedInbox
{
    std::string name;
    std::uint64_t waiting = 0;
    Duration oldest{};
};

class WorkSurvey
{
public:
    /// A queue with ready jobs has no worker if none has asked for this long.
    static constexpr std::chrono::seconds idleMax{60};

    /// All arguments outlive it.
    WorkSurvey(PendingRequests& requests, messaging::MessageReader& reader, InboxLags& lags,
               const Clock& clock);

    /// Begins the regular looks.
    void start();
    /// The answer is valid during the call. It includes all that is applied, unless a look is expensive.
    void queues(std::function<void(const QueueSurvey&)> then);
    /// Those in which at least `least` messages wait.
    Result<std::vector<SurveyedInbox>> inboxes(std::uint64_t least);
    Result<bool> hasSent(const std::string& sender, Seq after);

private:
    LogIndex applied() const;
    /// A queue with ready jobs, at which no worker waits or works.
    struct Idle
    {
        Instant since;     ///< when a worker last asked any leader
        Instant sinceHere; ///< by the leader of `term`, which counts from its election
        Term term;
        messaging::JobTotals totals;
    };
    enum class Whose : std::uint8_t
    {
        Own,    ///< fails unless this node leads
        Leaders ///< wherever the leader is
    };

    void lookIfDue();
    void look(Whose whose);
    void ask(replica::ShowQueues request, Whose whose, std::function<void(replica::QueueReport&)> then);
    void followIdle(QueueSurvey& survey);
    void finish(QueueSurvey survey, Whose whose);

    PendingRequests& requests_;
    messaging::MessageReader& reader_;
    InboxLags& lags_;
    const Clock& clock_;
    QueueTrends trends_;
    QueueSurvey last_;
    std::vector<std::function<void(const QueueSurvey&)>> waiting_;
    std::map<std::string, Idle> idle_;
    bool isLooking_ = false;
    bool isFollowing_ = false;           ///< a look through the leader is in flight
    bool leaderIsBusy_ = true;           ///< the last such look found queues, or failed
    Instant followsAt_ = Instant::min(); ///< the earliest time for the next one
    Instant followedAt_;                 ///< when the last one began
    LogIndex followed_;                  ///< the applied index then
    LogIndex applied_;             ///< when the last look began
    std::optional<Instant> began_; ///< the last look
    Duration took_{};
    QTimer timer_;
};

} // namespace dsmsg::front
