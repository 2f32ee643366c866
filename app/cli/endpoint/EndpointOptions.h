// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options of `dsmsg endpoint`.
#pragma once

#include <QJsonObject>

#include "app/cli/arguments/CommandLine.h"

namespace dsmsg::cli::endpointParts {

inline constexpr CommandLine::Option endpointOptions[] = {
    {"url", "URL", "create, set: where its events are posted"},
    {"filter", "FILTER", "create, set: its topics, such as orders/+/paid; repeat the option for several", "",
     "", true},
    {"from-first", "", "create: also deliver the messages that are already stored"},
    {"drop-unmatched", "", "set: discard the waiting events that the new filters do not match"},
    {"description", "TEXT", "create, set: a free-form description"},
    {"header", "NAME:TEXT", "create, set: a header to add to every request; repeat the option for several",
     "", "H", true},
    {"pass-headers", "NAME[,NAME...]", "create, set: the message headers to forward, such as ce-*", "", "",
     true},
    {"sign", "KIND", "create, set: signature scheme; the kinds are those of dsmsg hook (standard)"},
    {"secret-file", "FILE", "create, set, rotate: the secret to sign with; -: standard input"},
    {"overlap", "DURATION", "rotate, set: how long the previous secret still signs, from now (24h)"},
    {"pause", "", "create: send nothing until it is resumed"},
    {"rate", "N[/DURATION]",
     "create, set: at most N requests in any second, or in any DURATION; 0: no limit"},
    {"concurrency", "N", "create, set: at most N concurrent requests, 1 to 100 (10)"},
    {"attempts", "N", "create, set: an event is dead after N failures (10)"},
    {"backoff", "DURATION[,DURATION...]",
     "create, set: retry delays after the first failure, the second and so on"},
    {"on-dead", "WHAT", "create, set: pass or hold later events that have the key of a dead event",
     "pass hold"},
    {"keep-done", "DURATION", "create, set: remove an event this long after its delivery; forever: keep it"},
    {"disable-after", "DURATION", "create, set: disable it after it has failed for this long (3d); 0: never"},
    {"wait", "DURATION", "test: how long to wait for the receiver's answer (5)"},
    {"seq", "SEQ", "attempts, replay: the event with this seq, instead of ID"},
    {"failed", "", "attempts, replay: only failures"},
    {"limit", "N", "attempts: list at most this many, 1 to 1000 (50)"},
    {"after", "PLACE", "attempts: continue an earlier list from this place"},
    {"since", "TIME", "replay: the events since this time, such as 2h or yesterday"},
    {"until", "TIME", "replay: with --since, only those before this time"},
    {"yes", "", "remove: go on without asking, even if events wait"},
};

/// The options that are given, as members of a request. Complains and returns nothing if one is wrong, or
/// does not belong to the action.
std::optional<QJsonObject> readEndpointOptions(const CommandLine& line);

} // namespace dsmsg::cli::endpointParts
