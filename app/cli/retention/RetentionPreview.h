// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows what a rule of retention would remove now: on request, and to a person before the rule is set.
#pragma once

#include <optional>

#include <QJsonObject>
#include <QStringList>

#include "core/client/Client.h"

namespace dsmsg::cli {

/// The lines that say why a listed or previewed rule may not do what was meant.
QStringList warningsAbout(const QJsonObject& rule);

/// `rule` is the request that would set the rule; it is not sent. Returns the exit code.
int showEffect(client::Client& client, const client::Call::Request& rule, bool asJson);
/// Shows the effect on stderr and reads the answer from stdin. None: confirmed; else the exit code.
std::optional<int> confirmRule(client::Client& client, const client::Call::Request& rule);

} // namespace dsmsg::cli
