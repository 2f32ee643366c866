// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for confirmation before an action that cannot be undone. Scripts are not asked.
#pragma once

#include <QString>

namespace dsmsg::cli {

/// Whether the command runs interactively, so that a person can answer a question.
bool canAsk();
/// Prints `what` would be done on stderr, and reads the answer to `question` from stdin. If it is not yes,
/// prints that nothing was changed and returns false.
bool confirm(const QString& what, const QString& question);

} // namespace dsmsg::cli
