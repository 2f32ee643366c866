// SPDX-License-Identifier: GPL-3.0-or-later
//
// The part of `dsmsg hook` that `dsmsg endpoint` uses too.
#pragma once

#include <QString>

#include "core/base/Result.h"

namespace dsmsg::cli::hookParts {

/// The one secret in `file`; "-" is standard input.
Result<QString> secretIn(const QString& file);

} // namespace dsmsg::cli::hookParts
