// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace dsmsg::app {

/// Where programs keep their state: $XDG_STATE_HOME, or ~/.local/state where that is unset, empty or no
/// absolute path, as its specification asks. Without $HOME, as in a service, the account's own directory
/// counts; empty where it has none.
QString stateHome();
/// Where programs keep their configuration, by the same rules: $XDG_CONFIG_HOME, or ~/.config.
QString configHome();

} // namespace dsmsg::app
