// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <span>
#include <string>

#include "core/api/Routes.h"

namespace dsmsg::api {

/// The routes as an OpenAPI 3.1 document, for tools that make clients, tests and pages of it.
std::string openApi(std::span<const Route> routes);

} // namespace dsmsg::api
