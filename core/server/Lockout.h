// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node without tokens serves only its own machine, and nodes of other machines need a secret or a
// certificate. A node that would thereby shut out its clients or its peers does not start, and says which
// setting it lacks.
//
// A new node has no clients yet, and may be about to get the tokens of a cluster, so it starts. The file
// `protected` in its directory lets it start again.
#pragma once

#include "core/base/Result.h"

namespace dsmsg::server {

struct ServerOptions;

/// Whether other machines can reach the node, and need a token that only the cluster can have issued.
bool dependsOnStoredTokens(const ServerOptions& options);

/// Invalid: the node must not start. Changes nothing in the data directory.
Result<void> checkLockout(const ServerOptions& options);

/// Marks the data directory if it is new. Call after checkLockout(), and before the node opens the directory.
Result<void> markIfProtected(const ServerOptions& options);

} // namespace dsmsg::server
