// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks the TLS options and their files. A start is refused only if the node could not take part in its
// cluster; the running node logs other flaws (server::ExpiryLog). --check-config refuses those, too.
#pragma once

#include "app/node/OptionTable.h"

namespace dsmsg::app {

/// The advertised URL and the peers are complete. Adds what TLS needs of them to `settings`, and its doubts.
Result<void> checkTls(NodeSettings& settings);

} // namespace dsmsg::app
