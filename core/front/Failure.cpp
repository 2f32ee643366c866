// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/Failure.h"

#include <algorithm>
#include <array>

namespace dsmsg::front {

Failure failureOf(const Error& error)
{
    using enum Error::Kind;
    static constexpr auto codes =
        std::to_array<std::pair<Error::Kind, Code>>({{Invalid, Code::Invalid},
                                                     {NotFound, Code::NotFound},
                                                     {DiskFull, Code::DiskFull},
                                                     {LimitReached, Code::LimitReached},
                                                     {Unauthenticated, Code::Unauthenticated},
                                                     {Forbidden, Code::Forbidden},
                                                     {OverLimit, Code::OverLimit}});
    const auto found = std::ranges::find(codes, error.kind, [](const auto& row) { return row.first; });
    return {error.code != Code::None ? error.code
            : found != codes.end()   ? found->second
                                     : Code::Unavailable,
            error.text};
}

Failure failureOf(const replica::Denied& denied)
{
    switch (denied.cause) {
    case replica::Denied::Cause::Unauthenticated:
        return {Code::Unauthenticated, denied.reason};
    case replica::Denied::Cause::Forbidden:
        return {Code::Forbidden, denied.reason};
    case replica::Denied::Cause::Conflict:
        return {Code::Conflict, denied.reason};
    case replica::Denied::Cause::NoRoom:
        return {Code::NoRoom, denied.reason};
    case replica::Denied::Cause::Invalid:
        break;
    }
    return {Code::Invalid, denied.reason};
}

Failure readFailureOf(const Error& error)
{
    return {error.kind == Error::Kind::Busy ? Code::Unavailable : Code::Internal, error.text};
}

} // namespace dsmsg::front
