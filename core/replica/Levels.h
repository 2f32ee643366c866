// SPDX-License-Identifier: GPL-3.0-or-later
//
// An entry that only later versions can read must not enter the log before every member is upgraded: an
// earlier node that meets it there stops.
#pragma once

#include <optional>
#include <string>

#include "core/base/Result.h"
#include "core/replica/Engine.h"

namespace dsmsg::replica {

/// Why the cluster cannot `what` ("set a cursor") before all its members read that level. A member that is
/// down counts, too, because it comes back to the same log. None: all can.
std::optional<Error> cannotYet(const std::string& what, std::uint8_t level, const Engine& engine);

/// cannotYet() for an order with a filter.
std::optional<Error> cannotFilterYet(const Engine& engine);

/// Why the cluster cannot keep a property of this draft yet; none: it can.
std::optional<Error> cannotKeep(const Draft& draft, const Engine& engine);

} // namespace dsmsg::replica
