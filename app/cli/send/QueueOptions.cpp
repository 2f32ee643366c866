// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/QueueOptions.h"

#include "app/cli/arguments/When.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

bool readOrderOptions(const CommandLine& line, client::Draft& draft)
{
    draft.key = line.text("key");
    draft.group = line.text("group");
    if (!line.isSet("priority"))
        return true;
    bool isNumber = false;
    draft.priority = line.text("priority").toInt(&isNumber);
    if (isNumber && *draft.priority >= -client::priorityMax && *draft.priority <= client::priorityMax)
        return true;
    line.wrongUsage(
        filled("--priority takes a whole number from -9 to 9, not '%1'", printable(line.text("priority"))));
    return false;
}

bool readLimit(const CommandLine& line, const char* option, std::optional<quint64>& limit)
{
    if (!line.isSet(option))
        return true;
    limit = line.number(option, 0, 0, UINT32_MAX);
    return limit.has_value();
}

bool readBackoff(const CommandLine& line, std::optional<QList<double>>& pauses)
{
    if (!line.isSet("backoff"))
        return true;
    pauses.emplace();
    for (const QString& text : line.text("backoff").split(QLatin1Char(','))) {
        const auto pause = readDuration(text.trimmed());
        if (!pause) {
            line.wrongUsage(filled("--backoff takes durations, such as 30 or 5m, not '%1'", printable(text)));
            return false;
        }
        pauses->append(*pause);
    }
    return true;
}

bool readJobOptions(const CommandLine& line, client::JobOptions& job)
{
    job.name = line.text("name");
    job.ref = line.text("ref");
    job.summary = line.text("summary");
    job.unique = line.text("unique");
    job.replace = line.isSet("replace");
    job.uniqueFor =
        line.choice("unique-for", "job") == "flow"_L1 ? client::UniqueFor::Flow : client::UniqueFor::Job;
    job.failFast = line.isSet("fail-fast");
    if (job.unique.isEmpty() && (job.replace || line.isSet("unique") || line.isSet("unique-for"))) {
        line.wrongUsage(u"--unique takes a NAME, and --replace and --unique-for need it"_s);
        return false;
    }
    return readLimit(line, "attempts", job.attempts) && readBackoff(line, job.backoff) &&
           line.duration("max-time", job.maxTime);
}

bool readAfterOptions(const CommandLine& line, client::JobOptions& job)
{
    job.flow = line.text("flow");
    if (line.isSet("flow") && job.flow.isEmpty()) {
        line.wrongUsage(u"--flow takes the ID of a job"_s);
        return false;
    }
    job.after = line.texts("after");
    const QString choice = line.choice("after-failure", "hold");
    job.afterFailure = choice == "cancel"_L1 ? client::AfterFailure::Cancel
                       : choice == "run"_L1  ? client::AfterFailure::Run
                                             : client::AfterFailure::Hold;
    const bool lacksId = job.after.isEmpty() ? line.isSet("after-failure") : job.after.contains(QString());
    if (lacksId)
        line.wrongUsage(u"--after takes the ID of a job, and --after-failure needs it"_s);
    return !lacksId;
}

bool readDueOptions(const CommandLine& line, std::optional<double>& delay, std::optional<double>& at)
{
    if (!line.duration("delay", delay) || !line.moment("at", at))
        return false;
    QString wrong;
    if (delay && at)
        wrong = u"give --delay or --at, not both"_s;
    else if (at && *at < toSeconds(SystemClock().wall()))
        wrong = u"--at is in the past; --delay takes a duration from now on"_s;
    if (!wrong.isEmpty())
        line.wrongUsage(wrong);
    return wrong.isEmpty();
}

} // namespace dsmsg::cli
