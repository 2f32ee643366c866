// SPDX-License-Identifier: GPL-3.0-or-later
//
// The front's failures as HTTP answers.
#pragma once

#include <string_view>

#include "core/api/Names.h"
#include "core/front/Failure.h"

namespace dsmsg::api {

inline Refusal refusalOf(const front::Failure& failure)
{
    return {statusOf(failure.code), failure.text, static_cast<int>(failure.retryAfter.count()),
            failure.endsConnection, failure.code};
}

inline Response errorResponse(const Error& error)
{
    return refusalResponse(refusalOf(front::failureOf(error)));
}

/// The refusal for an error of a messaging::MessageReader.
inline Refusal readRefusal(const Error& error)
{
    return refusalOf(front::readFailureOf(error));
}

/// 307 to the same request on the leader. `query` is without the '?'.
Response redirectResponse(const replica::Redirected& redirected, std::string_view path,
                          std::string_view query);

} // namespace dsmsg::api
