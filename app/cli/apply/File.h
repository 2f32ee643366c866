// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the things of a TOML file, with the secrets that it names.
#pragma once

#include <map>

#include "app/cli/apply/Target.h"
#include "app/cli/arguments/Toml.h"

namespace dsmsg::cli::applyParts {

/// By their lines; 0: the mistake is in no line.
using Mistakes = std::multimap<int, QString>;

/// Leaves out each setting that has a mistake. Secret files are relative to `path`.
Things readThings(const TomlValue& file, const QString& path, const Target& target, Mistakes& mistakes);

} // namespace dsmsg::cli::applyParts
