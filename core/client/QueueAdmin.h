// SPDX-License-Identifier: MIT
//
// Administers a queue: its numbers, its settings, single jobs and schedules. Each call is one
// Client::request() to the leader, and its receiver is called once, later. Invalid: the node refused it.
#pragma once

#include <QJsonObject>

#include "core/client/Client.h"
#include "core/client/QueueTypes.h"

namespace dsmsg::client {

/// The settings that are set, as members of a request.
QJsonObject membersOf(const QueueSettings& settings);

class QueueAdmin
{
public:
    template <class Value>
    using Receiver = std::function<void(Result<Value>)>;

    /// `client` outlives this object. Calls in flight belong to the client, and may outlive this object.
    /// `idSpace`: where the id of a job is looked up. Empty: in the common space; none: in that of the token.
    QueueAdmin(Client& client, const QString& queue, std::optional<QString> idSpace = std::nullopt);

    static void list(Client& client, const QueuesQuery& query, Receiver<QueueList> receiver);
    void status(Receiver<QueueStatus> receiver) const;
    /// Changes the settings that are set, such as `paused`. The receiver gets all settings.
    void configure(const QueueSettings& settings, Receiver<QueueSettings> receiver) const;
    /// Sets the exception of one group. It is gone when it has neither a limit nor a pause.
    void configureGroup(const GroupSettings& settings, Receiver<QueueChange> receiver) const;
    /// The groups that have an exception. `after`: GroupPage::nextAfter; empty: from the start.
    void groups(const QString& after, Receiver<GroupPage> receiver) const;
    /// A page with only this group, whose `json` also has its leases and the limit that it has reached.
    void group(const QString& name, Receiver<GroupPage> receiver) const;

    void jobs(const JobsQuery& query, Receiver<JobPage> receiver) const;
    void job(const JobId& id, Receiver<JobStatus> receiver) const;
    /// `after`: RelatedPage::nextAfter, or how many of them the caller has. A seq is faster than an id.
    void predecessors(const JobId& id, quint64 after, Receiver<RelatedPage> receiver) const;
    /// `after`: RelatedPage::nextAfter; 0: from the start. Queues that the token may not read are left out.
    void successors(const JobId& id, quint64 after, Receiver<RelatedPage> receiver) const;
    /// Gives the job's status once it has ended or the timeout has passed. JobStatus::hasEnded() tells which.
    void wait(const JobId& id, Milliseconds timeout, Receiver<JobStatus> receiver) const;
    /// As cancel(), but also for a leased job, which is cancelled when its worker stops without success.
    void cancelRunning(const JobId& id, Receiver<JobStatus> receiver) const;
    /// Makes a done, cancelled or dead job due, with all its attempts.
    void rerun(const JobId& id, Receiver<JobStatus> receiver) const;
    /// The next four are refused for a job that is leased, done or cancelled; only a cancel may be repeated.
    /// A dead job that is run or rescheduled gets all its attempts again. A held job that is run goes on
    /// without its unsuccessful predecessors.
    void cancel(const JobId& id, Receiver<JobStatus> receiver) const;
    void runNow(const JobId& id, Receiver<JobStatus> receiver) const;
    void runAfter(const JobId& id, double delaySeconds, Receiver<JobStatus> receiver) const;
    void runAt(const JobId& id, double ts, Receiver<JobStatus> receiver) const;

    /// cancelAll() stops leased jobs only with the state "leased".
    void cancelAll(const JobSelection& which, Receiver<QueueChange> receiver) const;
    void rerunAll(const JobSelection& which, Receiver<QueueChange> receiver) const;
    /// Gives dead jobs all their attempts again.
    void revive(const DeadJobs& which, Receiver<QueueChange> receiver) const;
    /// Settles the dead jobs whose reason contains `reason`; empty: all dead jobs.
    void purgeDead(const QString& reason, Receiver<QueueChange> receiver) const;
    /// Settles every job.
    void purge(Receiver<QueueChange> receiver) const;
    /// Purges the queue, and removes it with its settings and schedules. None of its jobs runs again.
    void forget(Receiver<QueueChange> receiver) const;

    /// Creates the schedule, or replaces the one of its name.
    void setSchedule(const Schedule& schedule, Receiver<Schedule> receiver) const;
    void schedules(Receiver<QList<Schedule>> receiver) const;
    void removeSchedule(const QString& name, Receiver<QueueChange> receiver) const;

private:
    void related(const JobId& id, const char* list, quint64 after, Receiver<RelatedPage> receiver) const;
    void change(const JobId& id, const QByteArray& members, Receiver<JobStatus> receiver) const;
    void changeAll(const char* action, const JobSelection& which, Receiver<QueueChange> receiver) const;
    void remove(const QString& query, Receiver<QueueChange> receiver) const;

    Client* client_;
    QString queue_;
    std::optional<QString> idSpace_;
};

} // namespace dsmsg::client
