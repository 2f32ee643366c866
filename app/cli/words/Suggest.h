// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Did you mean ...?" for a mistyped word of the command line.
#pragma once

#include "core/base/Nearest.h"

namespace dsmsg::cli {

/// "; did you mean '...'?", or nothing. `prefix` stands before the word, as "--".
QString didYouMean(const QString& typed, const QStringList& candidates, const QString& prefix = {});

} // namespace dsmsg::cli
