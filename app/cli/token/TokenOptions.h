// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options of `dsmsg token` that describe a token.
#pragma once

#include <QJsonObject>

#include "app/cli/CommandLine.h"

namespace dsmsg::cli {

QList<CommandLine::Option> tokenOptions();
/// The options that are given, as members of a request to /tokens. Complains and returns nothing if one is
/// wrong, or does not belong to the action.
std::optional<QJsonObject> readTokenOptions(const CommandLine& line);
QString tokenPath(const QString& name);

} // namespace dsmsg::cli
