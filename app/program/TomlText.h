// SPDX-License-Identifier: GPL-3.0-or-later
//
// Prepares the content of a TOML file for toml++.
#pragma once

#include <string>
#include <string_view>

#include "core/base/Result.h"

namespace dsmsg::app {

/// As plainText(). Also refuses a key with so many parts that the parser's recursion would overflow the
/// stack.
Result<std::string> tomlText(std::string_view content);

} // namespace dsmsg::app
