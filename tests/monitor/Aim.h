// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/monitor/cluster/ApiCall.h"

namespace dsmsg::test {

/// Gives `call` any method and path, also one that the monitor never asks for.
inline void aim(monitor::ApiCall& call, const QString& method, const QString& path)
{
    using enum client::HttpRequest::Method;
    call.setTarget({method == u"POST"     ? Post
                    : method == u"PUT"    ? Put
                    : method == u"DELETE" ? Delete
                                          : Get,
                    path,
                    {},
                    {}});
}

} // namespace dsmsg::test
