// SPDX-License-Identifier: GPL-3.0-or-later
//
// A volume that root has made is the usual reason why a node in a container cannot open its data.
#pragma once

#include <string>

#include <QString>

namespace dsmsg::app {

/// Advice to add to the error when another user owns the directory and this process may not write in it.
/// Empty in any other case.
std::string ownerAdvice(const QString& directory);

} // namespace dsmsg::app
