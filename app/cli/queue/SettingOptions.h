// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options of `dsmsg queue` that set how a queue hands out its messages.
#pragma once

#include "app/cli/arguments/CommandLine.h"
#include "core/client/QueueTypes.h"

namespace dsmsg::cli {

inline constexpr CommandLine::Option settingOptions[] = {
    {"pause", "", "hand out nothing; sending and running work go on"},
    {"resume", "", "end the pause"},
    {"attempts", "N", "a job is dead after N failures; 0: never"},
    {"lease", "DURATION", "how long a worker has a job before another worker gets it"},
    {"backoff", "DURATION[,DURATION...]",
     "pauses after the first failure, the second and so on; the last one repeats"},
    {"on-dead", "WHAT",
     "later jobs with the key of a dead one pass it, or are held until it is "
     "revived or purged",
     "pass hold"},
    {"concurrency", "N", "at most N jobs are leased, among all workers; 0: no limit"},
    {"rate", "N[/DURATION]", "hand out at most N jobs in any second, or in any DURATION; 0: no limit"},
    {"group-concurrency", "N", "as --concurrency, for each group by itself"},
    {"group-rate", "N[/DURATION]", "as --rate, for each group by itself"},
    {"max-time", "DURATION", "an attempt ends after this long, however often it is extended; 0: no limit"},
    {"keep-done", "DURATION",
     "remove a job this long after it is done or cancelled; 0: at once; forever: do not"},
    {"filter", "FILTER",
     "its jobs are the messages whose recipients match, from now on; \"\": those to its name"},
    {"from-first", "", "a new --filter takes the messages that are stored already, too"},
};
bool hasSettingOptions(const CommandLine& line);
/// Reads the options above into `settings`. Complains and returns false when one is wrong.
bool readSettingOptions(const CommandLine& line, client::QueueSettings& settings);
/// Reads only the options that `dsmsg endpoint` has too.
bool readSharedSettings(const CommandLine& line, client::QueueSettings& settings);

} // namespace dsmsg::cli
