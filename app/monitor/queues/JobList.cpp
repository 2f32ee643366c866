// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/queues/JobList.h"

#include "app/monitor/queues/QueueText.h"
#include "app/monitor/queues/Reasons.h"

namespace dsmsg::monitor {

namespace {

constexpr int jobsPerStep = 100;
constexpr int jobPagesMax = 200; ///< of one reading: a search may answer with empty pages

} // namespace

JobList::JobList(QObject* parent)
    : PolledRows(parent)
    , rows_(*this, {{"seq", &ListedJob::seq},
                    {"attempts", &ListedJob::attempts},
                    {"time", &ListedJob::time},
                    {"line", &ListedJob::line},
                    {"key", &ListedJob::key},
                    {"worker", &ListedJob::worker},
                    {"preview", &ListedJob::preview},
                    {"msgId", &ListedJob::msgId},
                    {"report", &ListedJob::report},
                    {"jobState", &ListedJob::state},
                    {"group", &ListedJob::group},
                    {"groupLimited", &ListedJob::groupLimited},
                    {"reason", &ListedJob::reason},
                    {"selected", &ListedJob::selected}})
    , wanted_(jobsPerStep)
{
    connect(this, &PolledRows::questionChanged, this, [this] { wanted_ = jobsPerStep; });
}

JobList::Plan JobList::plan() const
{
    Plan plan{state_, {}, jobsPerStep, wanted_};
    if (state_ == u"delayed" || listsRetries()) {
        plan.state = QStringLiteral("delayed");
        plan.query.insert(QStringLiteral("retrying"), listsRetries());
    } else if (state_.isEmpty() || state_ == u"dead" || state_ == u"done" || listsFailed() ||
               state_ == u"cancelled" || state_ == u"purged") {
        plan.query.insert(QStringLiteral("order"), QStringLiteral("newest"));
    }
    return plan;
}

void JobList::readMore()
{
    if (!known() || !more_ || isCut())
        return;
    wanted_ += jobsPerStep;
    if (busy())
        return refresh();
    askPage();
}

void JobList::begin()
{
    read_.clear();
    after_.clear();
    pages_ = 0;
    lengthRead_ = 0;
    oldNodes_ = false;
    askPage();
}

void JobList::askPage()
{
    Plan next = plan();
    if (oldNodes_)
        next.query.clear(); // `order` has another meaning for earlier nodes
    next.query.insert({{QStringLiteral("state"), next.state},
                       {QStringLiteral("name"), name_},
                       {QStringLiteral("reason"), searched()},
                       {QStringLiteral("after"), after_},
                       {QStringLiteral("limit"), next.perPage}});
    ask((oldNodes_ ? client::Route("showDead") : client::Route("listJobs")).request(queue_), next.query);
}

bool JobList::recover(int status)
{
    if (status != 404 || oldNodes_)
        return false;
    oldNodes_ = true;
    if (plan().state == u"dead")
        askPage();
    else
        take({});
    return true;
}

void JobList::take(const QVariantMap& answer)
{
    const QVariantList page =
        answer.value(oldNodes_ ? QStringLiteral("messages") : QStringLiteral("jobs")).toList();
    for (const QVariant& job : page)
        add(job.toMap());
    lengthRead_ += answerLength();
    const bool more = answer.value(QStringLiteral("more")).toBool();
    after_ = answer.value(QStringLiteral("next_after")).toString();
    if (more && std::ssize(read_) < plan().wanted && ++pages_ < jobPagesMax)
        return askPage();
    more_ = more;
    show(read_);
    finish();
}

void JobList::add(const QVariantMap& job)
{
    const auto field = [&job](const char* name) { return job.value(QLatin1String(name)); };
    const QString reason = field(oldNodes_ ? "dead_reason" : "reason").toString();
    if (oldNodes_ && !reason.contains(searched()))
        return;
    const QString state = field("state").toString();
    // Nodes of release 1.0 list both kinds of delayed jobs, and tell only the attempts.
    if (state == u"delayed" && !field("retrying").isValid() &&
        (field("attempts").toInt() > 0) != listsRetries())
        return;
    ListedJob& listed = read_.emplace_back();
    listed.seq = field("seq").toULongLong();
    listed.attempts = field("attempts").toInt();
    for (const char* time : {"receive_ts", "due", "since", "died"}) {
        if (!field(time).isNull())
            listed.time = field(time).toDouble();
    }
    const bool failed = field("failed").toBool();
    if (const QVariantList history = field("history").toList(); failed && !history.isEmpty())
        listed.time = history.last().toMap().value(QStringLiteral("ended")).toDouble();
    listed.line = tellingLine(reason);
    listed.pattern = reasonPattern(listed.line);
    listed.key = QueueText::line(field("key").toString());
    listed.worker = QueueText::line(field("worker").toString());
    const QVariantMap labels = field("job").toMap();
    if (const QVariant payload = labels.value(QStringLiteral("summary"), field("payload")); payload.isValid())
        listed.preview = QueueText::preview(payload);
    listed.name = QueueText::line(labels.value(QStringLiteral("name")).toString());
    if (!listed.name.isEmpty() && name_.isEmpty())
        listed.preview.prepend(listed.name + u' ');
    listed.group = field("group").toString();
    listed.groupLimited = field("group_limit").isValid();
    listed.msgId = QueueText::line(labels.value(QStringLiteral("ref"), field("msg_id")).toString());
    const QVariant report = field(state == u"leased" ? "progress" : "result");
    listed.report = report.isValid() && !failed ? QueueText::preview(report) : listed.line;
    listed.state = failed                                     ? QStringLiteral("failed")
                   : state == u"done" && listed.attempts == 0 ? QStringLiteral("purged")
                                                              : state;
    if (oldNodes_)
        listed.reason = reason;
}

void JobList::show(std::vector<ListedJob> jobs)
{
    // Rows that are held stay, and only the further ones are added.
    if (held() && std::ssize(jobs) > count())
        rows_.insert(count(), jobs.begin() + count(), jobs.end());
    else if (!held())
        overwrite(rows_, jobs);
}

} // namespace dsmsg::monitor
