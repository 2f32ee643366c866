// SPDX-License-Identifier: GPL-3.0-or-later
//
// `dsmsg token rotate`. The client chooses the new secret, so that it has the secret when the answer is lost.
#pragma once

#include <QJsonObject>

#include "app/cli/arguments/CommandLine.h"

namespace dsmsg::cli {

/// `body`: from readTokenOptions(). Returns the exit code.
int rotateToken(const CommandLine& line, client::Client::Options options, QJsonObject body);

} // namespace dsmsg::cli
