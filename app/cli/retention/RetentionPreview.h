// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows what a rule of retention would remove now: on request, and before the rule is set.
#pragma once

#include <QJsonObject>
#include <QStringList>

#include "app/cli/output/Confirm.h"
#include "core/client/Client.h"

namespace dsmsg::cli {

/// The lines that say why a listed or previewed rule may not do what was meant.
QStringList warningsAbout(const QJsonObject& rule);

/// `rule` is the request that would set the rule; it is not sent. Returns the exit code.
int showEffect(client::Client& client, const client::Call::Request& rule, bool asJson);
Result<Impact> impactOfRule(const CommandLine& line, const client::Call::Request& rule);

} // namespace dsmsg::cli
