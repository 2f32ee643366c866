// SPDX-License-Identifier: GPL-3.0-or-later
//
// Decides whether a failed start would fail again on every retry. Settings that do not fit the data are a
// lasting obstacle. A port or a directory that another process holds is not: that process may end.
#pragma once

#include "core/base/Result.h"
#include "core/node/NodeOptions.h"

namespace dsmsg::app {

class StartObstacles
{
public:
    /// Before the start: checks whether the port and the directory are in use. `options` outlives this.
    explicit StartObstacles(const node::NodeOptions& options);
    /// Whether a start that has failed with `why` would fail again.
    bool areLasting(const Error& why) const;

private:
    bool heldByAnother() const;

    const node::NodeOptions& options_;
    const bool wasHeld_;
};

} // namespace dsmsg::app
