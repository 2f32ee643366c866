// SPDX-License-Identifier: GPL-3.0-or-later
//
// The HTTP routes of a node: one row in Routes.cpp for each method of a path. The answers to other methods
// and paths, and the OpenAPI description (openapi/), are derived from this table.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "core/api/Caller.h"

namespace dsmsg::api {

using Handler = void (*)(const Request& request, const Caller& caller);

struct Route
{
    Method method = Method::Get;       ///< GET answers HEAD, too
    std::string_view path;             ///< may hold {name} for one segment: Request::segment
    const front::Operation& operation; ///< checked for the name in the path, where there is one
    Handler handler = nullptr;
    std::string_view does; ///< a summary in a few words
    /// Members in the notation of openapi/Notation.h: `query`, `header`, `body`, and the body of the answer
    /// for each status (null: none). Failures that follow from `operation` are left out.
    std::string_view signature;
    std::string_view rules{}; ///< what the signature cannot say; in openapi/rules
    bool anyBody = false;     ///< the body is kept byte for byte; else it is text, converted to UTF-8

    bool readsBody() const { return signature.contains("body") && !signature.contains("body?: {}"); }
    /// Whether the route reads this node's copy of replicated data, and so waits until the copy is fresh.
    constexpr bool takesConsistency() const
    {
        return operation.effect == front::Effect::Reads && signature.contains("Consistency");
    }
};

std::span<const Route> allRoutes();

} // namespace dsmsg::api
