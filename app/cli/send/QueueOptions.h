// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options that say in which order and when a queue hands out a message.
#pragma once

#include "app/cli/arguments/CommandLine.h"

namespace dsmsg::cli {

inline constexpr CommandLine::Option keyOption{
    "key", "KEY", "workers get messages with the same KEY one at a time, in order"};
inline constexpr CommandLine::Option priorityOption{
    "priority", "N", "workers get messages of a higher priority first, -9 to 9 (0)"};
inline constexpr CommandLine::Option groupOption{"group", "GROUP",
                                                 "groups, such as tenants, take turns within one priority"};
/// Reads the three options above. Complains and returns false when one is wrong.
bool readOrderOptions(const CommandLine& line, client::Draft& draft);
/// The options that fill client::JobOptions.
inline constexpr CommandLine::Option jobOptions[] = {
    {"name", "NAME", "the job's kind of work, by which jobs are counted and listed"},
    {"ref", "TEXT", "a reference to find the job by; it need not be unique"},
    {"summary", "TEXT", "a line that job lists show instead of the payload"},
    {"unique", "NAME", "deduplicate: store nothing while the queue has an open job with this unique NAME"},
    {"replace", "", "with --unique: store the new job, and cancel the waiting job with that NAME"},
    {"unique-for", "WHAT", "with --unique: NAME is taken until the job has ended, or its whole flow (job)",
     "job flow"},
    {"fail-fast", "", "the first job of its flow that does not succeed cancels the others"},
    {"attempts", "N", "the job is dead after N failures; 0: never (the queue's setting)"},
    {"backoff", "DURATION[,DURATION...]", "retry delays after its failures (the queue's setting)"},
    {"max-time", "DURATION", "an attempt ends after this long; 0: no limit (the queue's setting)"},
};
/// The options of a job that a schedule cannot have.
inline constexpr CommandLine::Option afterOptions[] = {
    {"after", "ID",
     "the job waits until the job with this ID, in any queue, has ended; repeat it for several", "", "",
     true},
    {"after-failure", "WHAT",
     "if an --after job ends without success, the job is held, cancelled or run (hold)", "hold cancel run"},
    {"flow", "ID", "the job joins the flow of the job with this ID"},
};
/// These four complain and return false when an option is wrong.
bool readJobOptions(const CommandLine& line, client::JobOptions& job);
bool readAfterOptions(const CommandLine& line, client::JobOptions& job);
bool readLimit(const CommandLine& line, const char* option, std::optional<quint64>& limit);
bool readBackoff(const CommandLine& line, std::optional<QList<double>>& pauses);
/// Reads --delay and --at, in seconds. Complains and returns false when one is wrong, or both are given.
bool readDueOptions(const CommandLine& line, std::optional<double>& delay, std::optional<double>& at);

} // namespace dsmsg::cli
