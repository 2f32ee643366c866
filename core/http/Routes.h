// SPDX-License-Identifier: GPL-3.0-or-later
//
// Everything that can be asked of a node over HTTP: one line in Routes.cpp for each method of a path. What
// other methods and paths are answered, and the description of the interface (OpenApi.h), come out of it.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "core/http/Caller.h"
#include "core/http/LeaderRelay.h"

namespace dsmsg::http {

/// What somebody must be allowed who uses a route. Where a name stands in the path, for that name
/// (access/Visitor.h).
enum class Right : std::uint8_t
{
    Nothing, ///< even strangers may: it tells nothing of the cluster
    Secret,  ///< the handler checks the secret that nodes share
    Token,   ///< whichever it is, or a node
    Observe, ///< how the node and the cluster are
    Read,    ///< any message that may be read
    ReadAll, ///< everything, as a backup does: only who administers may
    Consume, ///< the messages to a recipient, and what it has done with them
    Send,
    Join, ///< a node asks to be taken in, or somebody administers
    Administer,
    Disturb, ///< on purpose; only on a node with fault injection
};

using Handler = void (*)(const Request& request, const Caller& caller);

struct Route
{
    Method method = Method::Get; ///< GET answers HEAD, too
    std::string_view path;       ///< may hold {name} for one segment: Request::segment
    Right right = Right::Observe;
    Handler handler = nullptr;
    std::string_view does;       ///< in a few words
    std::string_view takes = {}; ///< parameters of the query, as ?name, and members of a JSON body
    std::string_view gives = {}; ///< a schema of OpenApi.cpp, or a type of content; empty: an object
    By by = By::ThisNode;
    bool anyBody = false; ///< of any type, byte for byte; else it is text, however it was saved

    /// It needs no token, so that it is answered whatever the node knows of tokens.
    bool isPublic() const { return right == Right::Nothing || right == Right::Secret; }
};

std::span<const Route> allRoutes();

} // namespace dsmsg::http
