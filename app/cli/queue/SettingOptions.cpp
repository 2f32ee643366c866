// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/queue/SettingOptions.h"

#include <algorithm>
#include <limits>

#include "app/cli/arguments/When.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "app/cli/send/QueueOptions.h"

namespace dsmsg::cli {

namespace {

bool readKeepDone(const CommandLine& line, client::QueueSettings& settings)
{
    if (!line.isSet("keep-done"))
        return true;
    const QString text = line.text("keep-done");
    settings.keepDone = meansNoEnd(text) ? std::numeric_limits<double>::infinity() : readDuration(text);
    if (!settings.keepDone)
        line.wrongUsage(filled("--keep-done takes a duration, such as 0, 30m or 7d, or forever, not '%1'",
                               printable(text)));
    return settings.keepDone.has_value();
}

/// Reads a rate: 10 is ten a second; 100/5m and 100/h name their period.
bool readRate(const CommandLine& line, const char* option, std::optional<quint64>& rate,
              std::optional<double>& ratePeriod)
{
    if (!line.isSet(option))
        return true;
    const QString text = line.text(option);
    const QString period = text.contains(QLatin1Char('/')) ? text.section(QLatin1Char('/'), 1) : u"s"_s;
    bool isNumber = false;
    rate = text.section(QLatin1Char('/'), 0, 0).toUInt(&isNumber);
    const bool isUnit = !period.isEmpty() && period.front().isLetter();
    ratePeriod = readDuration(isUnit ? QLatin1Char('1') + period : period);
    if (isNumber && ratePeriod.value_or(0) > 0)
        return true;
    line.wrongUsage(filled("--%1 takes a whole number and a period, such as 10, 100/m or 500/15m, not '%2'",
                           option, printable(text)));
    return false;
}

} // namespace

bool hasSettingOptions(const CommandLine& line)
{
    return std::ranges::any_of(
        settingOptions, [&line](const CommandLine::Option& option) { return line.isSet(option.name); });
}

bool readSettingOptions(const CommandLine& line, client::QueueSettings& settings)
{
    if (line.isSet("pause") && line.isSet("resume")) {
        line.wrongUsage(u"give --pause or --resume, not both"_s);
        return false;
    }
    if (line.isSet("pause") || line.isSet("resume"))
        settings.paused = line.isSet("pause");
    if (line.isSet("filter"))
        settings.filter = line.text("filter");
    return line.duration("lease", settings.lease) && line.duration("max-time", settings.maxTime) &&
           readLimit(line, "group-concurrency", settings.groupConcurrency) &&
           readRate(line, "group-rate", settings.groupRate, settings.groupRatePeriod) &&
           readSharedSettings(line, settings);
}

bool readSharedSettings(const CommandLine& line, client::QueueSettings& settings)
{
    settings.fromFirst = line.isSet("from-first");
    if (line.isSet("on-dead"))
        settings.deadHoldsKey = line.choice("on-dead", "pass") == "hold"_L1;
    return readLimit(line, "attempts", settings.attempts) &&
           readLimit(line, "concurrency", settings.concurrency) && readBackoff(line, settings.backoff) &&
           readRate(line, "rate", settings.rate, settings.ratePeriod) && readKeepDone(line, settings);
}

} // namespace dsmsg::cli
