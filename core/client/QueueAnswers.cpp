// SPDX-License-Identifier: MIT
#include "core/client/QueueAnswers.h"

#include <algorithm>

#include "core/client/HeadersJson.h"
#include "core/client/MessageJson.h"

namespace dsmsg::client {

namespace {

/// Reads the next object of `scanner`.
template <class Value>
std::optional<Value> scanWith(JsonScanner& scanner, std::optional<Value> (*read)(const JsonObject&))
{
    JsonObject object;
    return object.scan(scanner) ? read(object) : std::nullopt;
}

template <class Value>
[[gnu::cold]] std::optional<QList<Value>> listWith(const JsonValue& list,
                                                   std::optional<Value> (*read)(const JsonObject&))
{
    QList<Value> values;
    JsonScanner scanner = scannerOf(list.raw);
    const bool valid = eachElement(scanner, [&] {
        const auto value = scanWith(scanner, read);
        if (value)
            values.append(*value);
        return value.has_value();
    });
    return valid ? std::optional(values) : std::nullopt;
}

std::optional<JobAttempt> attemptIn(const JsonObject& object)
{
    return JobAttempt{counter(object["attempt"]),
                      textOf(object["worker"]),
                      numberOf(object["began"]).value_or(0),
                      numberOf(object["ended"]).value_or(0),
                      textOf(object["outcome"]),
                      textOf(object["reason"])};
}

std::optional<JobStatus> jobIn(const JsonObject& object)
{
    JobStatus job;
    const auto state = std::ranges::find(jobStateNames, textOf(object["state"]).toStdString());
    if (state == jobStateNames.end() || !readMessage(object, job.message))
        return std::nullopt;
    job.state = JobState(state - jobStateNames.begin());
    job.attempts = counter(object["attempts"]);
    job.reason = textOf(object["reason"]);
    job.due = numberOf(object["due"]);
    job.worker = textOf(object["worker"]);
    job.since = numberOf(object["since"]);
    job.expires = numberOf(object["expires"]);
    job.died = numberOf(object["died"]);
    job.cancelling = isTrue(object["cancelling"]);
    job.failed = isTrue(object["failed"]);
    job.result = bytesOf(object["result"].raw);
    job.progress = bytesOf(object["progress"].raw);
    job.history = listWith(object["history"], attemptIn).value_or(QList<JobAttempt>());
    const JsonObject awaits(object["awaits"].raw);
    job.awaits = {counter(awaits["total"]), counter(awaits["open"]), counter(awaits["unsuccessful"]),
                  isTrue(awaits["held"])};
    job.predecessors = relatedJobsOf(object["predecessors"]);
    job.morePredecessors = isTrue(object["more_predecessors"]);
    job.successors = relatedJobsOf(object["successors"]);
    job.moreSuccessors = isTrue(object["more_successors"]);
    job.groupLimit = textOf(object["group_limit"]);
    job.flow = counter(object["flow"]);
    return job;
}

std::optional<GroupSettings> groupIn(const JsonObject& object)
{
    return GroupSettings{textOf(object["group"]),   counterOf(object["concurrency"]),
                         counterOf(object["rate"]), numberOf(object["rate_period"]),
                         isTrue(object["paused"]),  false,
                         bytesOf(object.raw())};
}

std::optional<Schedule> scheduleIn(const JsonObject& object)
{
    Schedule schedule{textOf(object["name"]), textOf(object["cron"]), textOf(object["timezone"])};
    const JsonObject message(object["message"].raw);
    auto headers = readHeaders(message["headers"]);
    schedule.every = numberOf(object["every"]);
    if ((schedule.cron.isEmpty() && !schedule.every) || !headers)
        return std::nullopt;
    schedule.skipsOverlap = textOf(object["overlap"]) == QLatin1String("skip");
    schedule.message.recipient = textOf(message["recipient"]);
    schedule.message.job = jobOptionsOf(message["job"]).value_or(JobOptions());
    schedule.skipsMissed = textOf(object["missed"]) == QLatin1String("skip");
    schedule.message.payload = bytesOf(message["payload"].raw);
    schedule.message.sender = textOf(message["sender"]);
    schedule.message.key = textOf(message["key"]);
    schedule.message.priority = priorityOf(message["priority"]);
    schedule.message.group = textOf(message["group"]);
    schedule.message.headers = std::move(*headers);
    schedule.message.ttl = numberOf(message["ttl"]);
    schedule.next = numberOf(object["next"]);
    schedule.last = numberOf(object["last"]);
    schedule.json = bytesOf(object.raw());
    return schedule;
}

std::optional<FlowCounts> flowCountsIn(const JsonObject& object)
{
    return FlowCounts{textOf(object["queue"]),     textOf(object["name"]),    counter(object["waiting"]),
                      counter(object["awaiting"]), counter(object["held"]),   counter(object["leased"]),
                      counter(object["dead"]),     counter(object["failed"]), counter(object["cancelled"]),
                      counter(object["replaced"]), counter(object["done"]),   counter(object["total"])};
}

std::optional<FlowHoldup> holdupIn(const JsonObject& object)
{
    return FlowHoldup{counter(object["seq"]), textOf(object["id"]),    textOf(object["queue"]),
                      textOf(object["name"]), textOf(object["state"]), textOf(object["reason"])};
}

std::optional<FlowStatus> flowIn(const JsonObject& object)
{
    const auto state = std::ranges::find(flowStateNames, textOf(object["state"]).toStdString());
    if (state == flowStateNames.end())
        return std::nullopt;
    return FlowStatus{counter(object["seq"]),
                      textOf(object["id"]),
                      textOf(object["queue"]),
                      textOf(object["name"]),
                      textOf(object["ref"]),
                      textOf(object["group"]),
                      FlowState(state - flowStateNames.begin()),
                      numberOf(object["began"]).value_or(0),
                      numberOf(object["changed"]).value_or(0),
                      isTrue(object["fail_fast"]),
                      isTrue(object["growing"]),
                      flowCountsIn(JsonObject(object["jobs"].raw)).value_or(FlowCounts()),
                      listWith(object["names"], flowCountsIn).value_or(QList<FlowCounts>()),
                      listWith(object["holdups"], holdupIn).value_or(QList<FlowHoldup>()),
                      bytesOf(object.raw())};
}

} // namespace

std::optional<QueueList> readQueueList(const JsonObject& answer)
{
    auto queues = listWith(answer["queues"], readQueueStatus);
    if (!queues)
        return std::nullopt;
    const quint64 count = counterOf(answer["count"]).value_or(quint64(queues->size()));
    return QueueList{std::move(*queues), count, isTrue(answer["more"]), bytesOf(answer.raw())};
}

std::optional<QueueStatus> readQueueStatus(const JsonObject& answer)
{
    if (!counterOf(answer["ready"]))
        return std::nullopt;
    QueueStatus status;
    status.queue = textOf(answer["queue"]);
    status.ready = counter(answer["ready"]);
    status.leased = counter(answer["leased"]);
    status.delayed = counter(answer["delayed"]);
    status.blocked = counter(answer["blocked"]);
    status.dead = counter(answer["dead"]);
    status.awaiting = counter(answer["awaiting"]);
    status.held = counter(answer["held"]);
    status.readyCounted = answer["ready_counted"].raw != "false";
    status.paused = isTrue(answer["paused"]);
    status.oldestAge = numberOf(answer["oldest_age"]);
    if (const JsonObject totals(answer["totals"].raw); !totals.isEmpty())
        status.totals = {counter(totals["sent"]),  counter(totals["done"]),    counter(totals["retried"]),
                         counter(totals["dead"]),  counter(totals["dropped"]), counter(totals["expired"]),
                         counter(totals["failed"])};
    status.settings = readQueueSettings(answer).value_or(QueueSettings());
    status.json = bytesOf(answer.raw());
    return status;
}

std::optional<QueueSettings> readQueueSettings(const JsonObject& answer)
{
    const JsonObject object(answer["settings"].raw);
    QueueSettings settings;
    settings.backoff = numbersOf(object["backoff"]);
    if (!settings.backoff)
        return std::nullopt;
    settings.lease = numberOf(object["lease"]);
    settings.attempts = counterOf(object["attempts"]);
    settings.deadHoldsKey = textOf(object["on_dead"]) == QLatin1String("hold");
    if (!object["paused"].missing())
        settings.paused = isTrue(object["paused"]);
    settings.concurrency = counterOf(object["concurrency"]);
    settings.rate = counterOf(object["rate"]);
    settings.ratePeriod = numberOf(object["rate_period"]);
    settings.maxTime = numberOf(object["max_time"]);
    settings.groupConcurrency = counterOf(object["group_concurrency"]);
    settings.groupRate = counterOf(object["group_rate"]);
    settings.groupRatePeriod = numberOf(object["group_rate_period"]);
    settings.keepDone = numberOf(object["keep_done"]);
    if (!object["filter"].missing())
        settings.filter = textOf(object["filter"]);
    settings.json = bytesOf(answer.raw());
    return settings;
}

std::optional<QueueChange> readQueueChange(const JsonObject& answer)
{
    for (const char* name : {"revived", "settled", "removed", "changed"})
        if (const auto count = counterOf(answer[name]))
            return QueueChange{*count, bytesOf(answer.raw())};
    return std::nullopt;
}

std::optional<QueueChange> readGroupChange(const JsonObject& answer)
{
    if (textOf(answer["status"]) != QLatin1String("ok"))
        return std::nullopt;
    return QueueChange{1, bytesOf(answer.raw())};
}

std::optional<GroupPage> readGroupPage(const JsonObject& answer)
{
    auto groups = listWith(answer["groups"], groupIn);
    if (!groups)
        return std::nullopt;
    return GroupPage{std::move(*groups), isTrue(answer["more"]) ? textOf(answer["next_after"]) : QString()};
}

std::optional<RelatedPage> readRelatedPage(const JsonObject& answer)
{
    // A node before release 1.2 ignores the parameter `list`, and shows the job, which has no related ones.
    if (answer["jobs"].missing() && answer["job"].missing())
        return std::nullopt;
    return RelatedPage{relatedJobsOf(answer["jobs"]), counterOf(answer["next_after"])};
}

std::optional<JobPage> readJobPage(const JsonObject& answer)
{
    auto jobs = listWith(answer["jobs"], jobIn);
    if (!jobs)
        return std::nullopt;
    return JobPage{std::move(*jobs), isTrue(answer["more"]) ? textOf(answer["next_after"]) : QString()};
}

std::optional<JobStatus> readOneJob(const JsonObject& answer)
{
    JsonScanner scanner = scannerOf(answer["job"].raw);
    return scanWith(scanner, jobIn);
}

std::optional<QList<Schedule>> readSchedules(const JsonObject& answer)
{
    return listWith(answer["schedules"], scheduleIn);
}

std::optional<Schedule> readOneSchedule(const JsonObject& answer)
{
    JsonScanner scanner = scannerOf(answer["schedule"].raw);
    return scanWith(scanner, scheduleIn);
}

std::optional<FlowStatus> readOneFlow(const JsonObject& answer)
{
    auto flow = flowIn(JsonObject(answer["flow"].raw));
    if (flow)
        flow->retried = counter(answer["retried"]);
    return flow;
}

std::optional<FlowPage> readFlowPage(const JsonObject& answer)
{
    auto flows = listWith(answer["flows"], flowIn);
    if (!flows)
        return std::nullopt;
    return FlowPage{std::move(*flows), counterOf(answer["next_after"])};
}

} // namespace dsmsg::client
