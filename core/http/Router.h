// SPDX-License-Identifier: GPL-3.0-or-later
//
// From a request to its handler; and the answers that need none: OPTIONS, unknown path, wrong method.
#pragma once

#include <string_view>

#include "core/http/Routes.h"

namespace dsmsg::http {

class Router
{
public:
    /// `services` must outlive the router.
    explicit Router(const Services& services)
        : services_(services)
    {
    }
    void dispatch(const Request& request, ReplyTo to, VisitorPtr visitor) const;
    /// Its body is to stay as it came.
    bool takesAnyBody(const Request& request) const;
    /// Its answer does not depend on who asks.
    bool isPublic(const Request& request) const;

private:
    const Route* find(const Request& request) const;
    bool offers(const Route& route) const;
    void refuseMethod(const Request& request, const Caller& caller) const;

    const Services& services_;
};

} // namespace dsmsg::http
