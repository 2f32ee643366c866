// SPDX-License-Identifier: MIT
#include "core/client/QueueAdmin.h"

#include <cmath>
#include <limits>
#include <utility>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTimer>
#include <QVariant>

#include "core/client/AdminCalls.h"
#include "core/client/DraftBody.h"
#include "core/client/QueueAnswers.h"
#include "core/client/Route.h"

namespace dsmsg::client {

namespace {

/// QJsonValue writes NaN and infinity as null, which resets a setting. As a text, the node refuses them by
/// name.
QJsonValue settingJson(const QVariant& value)
{
    return std::isfinite(value.toDouble()) ? QJsonValue::fromVariant(value) : QJsonValue(value.toString());
}

} // namespace

QJsonObject membersOf(const QueueSettings& settings)
{
    QJsonObject body;
    const auto add = [&body](const char* name, const auto& value) {
        if (value)
            body.insert(QLatin1String(name), settingJson(*value));
    };
    add("lease", settings.lease);
    add("attempts", settings.attempts);
    add("paused", settings.paused);
    add("concurrency", settings.concurrency);
    add("rate", settings.rate);
    add("rate_period", settings.ratePeriod);
    add("max_time", settings.maxTime);
    add("group_concurrency", settings.groupConcurrency);
    add("group_rate", settings.groupRate);
    add("group_rate_period", settings.groupRatePeriod);
    if (settings.keepDone)
        body.insert(QLatin1String("keep_done"), *settings.keepDone == std::numeric_limits<double>::infinity()
                                                    ? QJsonValue()
                                                    : settingJson(*settings.keepDone));
    if (settings.filter)
        body.insert(QLatin1String("filter"),
                    settings.filter->isEmpty() ? QJsonValue() : QJsonValue(*settings.filter));
    if (settings.fromFirst)
        body.insert(QLatin1String("from"), QLatin1String("first"));
    if (settings.deadHoldsKey)
        body.insert(QLatin1String("on_dead"), QLatin1String(*settings.deadHoldsKey ? "hold" : "pass"));
    if (settings.backoff) {
        QJsonArray pauses;
        for (const double pause : *settings.backoff)
            pauses.append(settingJson(pause));
        body.insert(QLatin1String("backoff"), pauses);
    }
    return body;
}

QueueAdmin::QueueAdmin(Client& client, const QString& queue, std::optional<QString> idSpace)
    : client_(&client)
    , queue_(queue)
    , idSpace_(std::move(idSpace))
{
}

void QueueAdmin::list(Client& client, const QueuesQuery& query, Receiver<QueueList> receiver)
{
    const QString parameters = QStringLiteral("limit=%1&offset=%2").arg(query.limit).arg(query.offset) +
                               andParameter("search", query.search) + andParameter("sort", query.sort);
    askLeader(client, Route("listQueues").request({}, parameters), readQueueList, std::move(receiver));
}

void QueueAdmin::status(Receiver<QueueStatus> receiver) const
{
    askLeader(*client_, Route("showQueue").request(queue_), readQueueStatus, std::move(receiver));
}

void QueueAdmin::configure(const QueueSettings& settings, Receiver<QueueSettings> receiver) const
{
    askLeader(*client_,
              Route("changeQueue")
                  .request(queue_, {}, QJsonDocument(membersOf(settings)).toJson(QJsonDocument::Compact)),
              readQueueSettings, std::move(receiver));
}

void QueueAdmin::configureGroup(const GroupSettings& settings, Receiver<QueueChange> receiver) const
{
    QJsonObject body = membersOf({.paused = settings.paused,
                                  .concurrency = settings.concurrency,
                                  .rate = settings.rate,
                                  .ratePeriod = settings.ratePeriod});
    body.insert(QLatin1String("group"), settings.group);
    for (const char* limit : {"concurrency", "rate", "rate_period"}) {
        if (settings.resets && !body.contains(QLatin1String(limit)))
            body.insert(QLatin1String(limit), QJsonValue());
    }
    askLeader(*client_,
              Route("changeGroup").request(queue_, {}, QJsonDocument(body).toJson(QJsonDocument::Compact)),
              readGroupChange, std::move(receiver));
}

void QueueAdmin::groups(const QString& after, Receiver<GroupPage> receiver) const
{
    askLeader(*client_,
              Route("listGroups").request(queue_, QLatin1String("limit=1000") + andParameter("after", after)),
              readGroupPage, std::move(receiver));
}

void QueueAdmin::group(const QString& name, Receiver<GroupPage> receiver) const
{
    askLeader(*client_, Route("listGroups").request(queue_, andParameter("group", name).mid(1)),
              readGroupPage, std::move(receiver));
}

void QueueAdmin::jobs(const JobsQuery& query, Receiver<JobPage> receiver) const
{
    const QString parameters =
        QStringLiteral("limit=%1").arg(query.limit) +
        andParameter("state", QLatin1String(query.failed     ? "failed"
                                            : query.anyState ? ""
                                                             : jobStateNames.at(std::size_t(query.state)))) +
        andParameter("name", query.name) + andParameter("ref", query.ref) +
        andParameter("reason", query.reason) + andParameter("after", query.after);
    askLeader(*client_, Route("listJobs").request(queue_, parameters), readJobPage, std::move(receiver));
}

void QueueAdmin::job(const JobId& id, Receiver<JobStatus> receiver) const
{
    askLeader(*client_, Route("showJob").request(queue_, jobInQuery(id, idSpace_)), readOneJob,
              std::move(receiver));
}

void QueueAdmin::related(const JobId& id, const char* list, quint64 after,
                         Receiver<RelatedPage> receiver) const
{
    const QString query = jobInQuery(id, idSpace_) + andParameter("list", QLatin1String(list)) +
                          andParameter("after", QString::number(after));
    askLeader(*client_, Route("showJob").request(queue_, query), readRelatedPage, std::move(receiver));
}

void QueueAdmin::predecessors(const JobId& id, quint64 after, Receiver<RelatedPage> receiver) const
{
    related(id, "predecessors", after, std::move(receiver));
}

void QueueAdmin::successors(const JobId& id, quint64 after, Receiver<RelatedPage> receiver) const
{
    related(id, "successors", after, std::move(receiver));
}

void QueueAdmin::wait(const JobId& id, Milliseconds timeout, Receiver<JobStatus> receiver) const
{
    const auto again = [self = *this, id, receiver](const JobStatus&, Milliseconds left) {
        self.wait(id, left, receiver);
    };
    awaitEnd<JobStatus>(*client_, Route("showJob").request(queue_, jobInQuery(id, idSpace_)), readOneJob,
                        timeout, std::move(receiver), again);
}

void QueueAdmin::change(const JobId& id, const QByteArray& members, Receiver<JobStatus> receiver) const
{
    const QByteArray body = '{' + jobInBody(id, idSpace_) + ',' + members + '}';
    askLeader(*client_, Route("changeJob").request(queue_, {}, body), readOneJob, std::move(receiver));
}

void QueueAdmin::cancel(const JobId& id, Receiver<JobStatus> receiver) const
{
    change(id, R"("do":"cancel")", std::move(receiver));
}

void QueueAdmin::cancelRunning(const JobId& id, Receiver<JobStatus> receiver) const
{
    change(id, R"("do":"cancel","running":true)", std::move(receiver));
}

void QueueAdmin::rerun(const JobId& id, Receiver<JobStatus> receiver) const
{
    change(id, R"("do":"rerun")", std::move(receiver));
}

void QueueAdmin::runNow(const JobId& id, Receiver<JobStatus> receiver) const
{
    change(id, R"("do":"run")", std::move(receiver));
}

void QueueAdmin::runAfter(const JobId& id, double delaySeconds, Receiver<JobStatus> receiver) const
{
    change(id, R"("do":"reschedule","delay":)" + QByteArray::number(delaySeconds, 'f', 6),
           std::move(receiver));
}

void QueueAdmin::runAt(const JobId& id, double ts, Receiver<JobStatus> receiver) const
{
    change(id, R"("do":"reschedule","at":)" + QByteArray::number(ts, 'f', 6), std::move(receiver));
}

void QueueAdmin::changeAll(const char* action, const JobSelection& which,
                           Receiver<QueueChange> receiver) const
{
    QByteArray body = QByteArray(R"({"do":")") + action + '"';
    for (const auto& [member, text] :
         {std::pair(",\"name\":", &which.name), std::pair(",\"ref\":", &which.ref),
          std::pair(",\"state\":", &which.state), std::pair(",\"reason\":", &which.reason)}) {
        if (!text->isEmpty())
            body += member + jsonString(*text);
    }
    askLeader(*client_, Route("changeJobs").request(queue_, {}, body + '}'), readQueueChange,
              std::move(receiver));
}

void QueueAdmin::cancelAll(const JobSelection& which, Receiver<QueueChange> receiver) const
{
    changeAll("cancel", which, std::move(receiver));
}

void QueueAdmin::rerunAll(const JobSelection& which, Receiver<QueueChange> receiver) const
{
    changeAll("rerun", which, std::move(receiver));
}

void QueueAdmin::revive(const DeadJobs& which, Receiver<QueueChange> receiver) const
{
    QJsonObject body;
    if (!which.seqs.isEmpty())
        body.insert(QLatin1String("seqs"),
                    QJsonArray::fromVariantList({which.seqs.cbegin(), which.seqs.cend()}));
    for (const auto& [member, text] :
         {std::pair("reason", &which.reason), std::pair("name", &which.name), std::pair("ref", &which.ref)}) {
        if (!text->isEmpty())
            body.insert(QLatin1String(member), *text);
    }
    askLeader(*client_,
              Route("reviveJobs").request(queue_, {}, QJsonDocument(body).toJson(QJsonDocument::Compact)),
              readQueueChange, std::move(receiver));
}

void QueueAdmin::remove(const QString& query, Receiver<QueueChange> receiver) const
{
    askLeader(*client_, Route("purgeQueue").request(queue_, query), readQueueChange, std::move(receiver));
}

void QueueAdmin::purgeDead(const QString& reason, Receiver<QueueChange> receiver) const
{
    remove(QLatin1String("only=dead") + andParameter("reason", reason), std::move(receiver));
}

void QueueAdmin::purge(Receiver<QueueChange> receiver) const
{
    remove({}, std::move(receiver));
}

void QueueAdmin::forget(Receiver<QueueChange> receiver) const
{
    remove(QStringLiteral("forget=true"), std::move(receiver));
}

void QueueAdmin::setSchedule(const Schedule& schedule, Receiver<Schedule> receiver) const
{
    Draft addressed = schedule.message;
    if (addressed.recipient.isEmpty())
        addressed.recipient = queue_;
    if (const QString flaw = flawOfDraft(addressed); !flaw.isEmpty())
        return QTimer::singleShot(0, client_, [flaw, receiver = std::move(receiver)] {
            receiver(Error{Error::Kind::Invalid, flaw.toStdString(), Code::Invalid});
        });
    QByteArray body = "{\"name\":" + jsonString(schedule.name);
    if (!schedule.every || !schedule.cron.isEmpty())
        body += ",\"cron\":" + jsonString(schedule.cron);
    if (schedule.every)
        body += ",\"every\":" + QByteArray::number(*schedule.every, 'f', 6);
    if (schedule.skipsOverlap)
        body += R"(,"overlap":"skip")";
    if (!schedule.timezone.isEmpty())
        body += ",\"timezone\":" + jsonString(schedule.timezone);
    if (schedule.skipsMissed)
        body += R"(,"missed":"skip")";
    Draft message = inJson(schedule.message);
    if (message.recipient == queue_) // release 1.0 refuses a recipient here
        message.recipient.clear();
    body += ",\"message\":{" + draftMembers(message, {}, std::nullopt).mid(1) + "}}";
    askLeader(*client_, Route("setSchedule").request(queue_, {}, body), readOneSchedule, std::move(receiver));
}

void QueueAdmin::schedules(Receiver<QList<Schedule>> receiver) const
{
    askLeader(*client_, Route("listSchedules").request(queue_), readSchedules, std::move(receiver));
}

void QueueAdmin::removeSchedule(const QString& name, Receiver<QueueChange> receiver) const
{
    askLeader(*client_, Route("removeSchedule").request(queue_, QLatin1String("name=") + inUrl(name)),
              readQueueChange, std::move(receiver));
}

} // namespace dsmsg::client
