// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks the TLS options and their files. A start is refused only if the node could not take part in its
// cluster; the running node logs other flaws (server::ExpiryLog). --check-config refuses those, too.
#pragma once

#include "app/node/OptionTable.h"

namespace dsmsg::app {

/// Needs the final advertised URL and peers. Adds the TLS settings derived from them, and any warnings.
Result<void> checkTls(NodeSettings& settings);

} // namespace dsmsg::app
