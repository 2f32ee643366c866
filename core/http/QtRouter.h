// SPDX-License-Identifier: GPL-3.0-or-later
//
// QHttpServer parses the head of each request and finds its route. It never owns a client's socket, because
// on 6.4 it keeps a pointer to a closed one, parses pipelined requests into one object, and has no limits.
// RequestFramer has checked and cut out exactly one head. That head reaches the server through a socket
// without a descriptor, and the result is copied out before the call returns. Bodies and answers do not pass
// through Qt.
//
// A client on a kept connection sends the same head again and again (the fields that frame the body are cut
// out of it), so the results for the last few heads are cached. QtRouter.cpp is the one place that knows the
// differences between Qt 6.4 and 6.8.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "core/http/Request.h"

namespace dsmsg::http {

struct RoutePattern
{
    std::size_t route = 0;       ///< for Request::route
    Method method = Method::Get; ///< GET takes HEAD, too
    std::string_view path;       ///< may hold one {name} for a whole segment
};

/// Lives in the HTTP thread.
class QtRouter
{
public:
    /// The first matching pattern wins.
    explicit QtRouter(const std::vector<RoutePattern>& patterns);
    ~QtRouter();

    QtRouter(const QtRouter&) = delete;
    QtRouter& operator=(const QtRouter&) = delete;

    /// `head`: request line and headers up to and with the empty line, none of them announcing a body or an
    /// upgrade. Null: Qt refuses it, which is a 400. The request is the router's, valid until the next call
    /// of parse(); its body is empty and the caller's to set.
    Request* parse(std::string_view head);
    /// Finds the route of a request by its method and its raw path.
    void route(Request& request);

private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace dsmsg::http
