// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options of `dsmsg queue` that set how a queue hands out its messages.
#pragma once

#include "app/cli/arguments/CommandLine.h"
#include "core/client/QueueTypes.h"

namespace dsmsg::cli {

inline constexpr CommandLine::Option settingOptions[] = {
    {"pause", "", "same as the action pause: hand out no jobs; sending and running jobs continue"},
    {"resume", "", "same as the action resume"},
    {"attempts", "N", "a job is dead after N failures; 0: never"},
    {"lease", "DURATION", "visibility timeout: how long a worker has a job before another worker gets it"},
    {"backoff", "DURATION[,DURATION...]",
     "retry delays after the first failure, the second and so on; the last one repeats"},
    {"on-dead", "WHAT",
     "pass: later jobs with a dead job's key run; hold: they wait until it is revived or purged",
     "pass hold"},
    {"concurrency", "N", "at most N jobs are leased, across all workers; 0: no limit"},
    {"rate", "N[/DURATION]", "hand out at most N jobs in any second, or in any DURATION; 0: no limit"},
    {"group-concurrency", "N", "like --concurrency, for each group separately"},
    {"group-rate", "N[/DURATION]", "like --rate, for each group separately"},
    {"max-time", "DURATION", "an attempt ends after this long, however often it is extended; 0: no limit"},
    {"keep-done", "DURATION",
     "remove a job this long after it is done or cancelled; 0: immediately; forever: keep it"},
    {"filter", "FILTER",
     "from now on, queue the messages of all recipients that match; \"\": only the queue's own name"},
    {"from-first", "",
     "with a new --filter, or for a removed queue: also queue the messages that are already stored"},
};
bool hasSettingOptions(const CommandLine& line);
/// Reads the options above into `settings`. Complains and returns false when one is wrong.
bool readSettingOptions(const CommandLine& line, client::QueueSettings& settings);
/// Reads only the options that `dsmsg endpoint` has too.
bool readSharedSettings(const CommandLine& line, client::QueueSettings& settings);

} // namespace dsmsg::cli
