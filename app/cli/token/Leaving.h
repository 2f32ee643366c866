// SPDX-License-Identifier: GPL-3.0-or-later
//
// The actions of `dsmsg token` about what tokens own: show, revoke and orphans.
#pragma once

#include "app/cli/arguments/CommandLine.h"

namespace dsmsg::cli {

inline constexpr CommandLine::Option leavingOptions[] = {
    {"to", "TOKEN", "revoke, orphans: hand everything it owns over to this token"},
    {"purge", "", "revoke, orphans: remove everything it owns, and the messages to its own names"},
    {"yes", "", "revoke, orphans: --purge without asking; a script needs it if there is anything to remove"},
    {"open", "", "revoke: even the last token, which turns authentication off"},
    {"limit", "N", "show, orphans: list up to N resources of each kind (20)"},
};

int showToken(const CommandLine& line, client::Client& client, const QString& name);
int revokeToken(const CommandLine& line, client::Client& client, const QString& name);
/// Lists the orphans. With an `id` it shows those of one token, or hands them over, or purges them.
int tendOrphans(const CommandLine& line, client::Client& client, const QString& id);

} // namespace dsmsg::cli
