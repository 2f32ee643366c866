// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string_view>

#include "core/http/Request.h"

namespace dsmsg::http {

/// The method's name in a request line. PATCH stands for all methods that no route has.
constexpr std::string_view methodName(Method method)
{
    // clang-format off
    switch (method) {
    case Method::Get:     return "GET";
    case Method::Head:    return "HEAD";
    case Method::Post:    return "POST";
    case Method::Delete:  return "DELETE";
    case Method::Put:     return "PUT";
    case Method::Options: return "OPTIONS";
    case Method::Other:   break;
    }
    // clang-format on
    return "PATCH";
}

} // namespace dsmsg::http
