// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/Failure.h"

namespace dsmsg::front {

Failure failureOf(const Error& error)
{
    if (error.code != Code::None)
        return {error.code, error.text};
    switch (error.kind) {
    case Error::Kind::Invalid:
        return {Code::Invalid, error.text};
    case Error::Kind::NotFound:
        return {Code::NotFound, error.text};
    case Error::Kind::DiskFull:
        return {Code::DiskFull, error.text};
    case Error::Kind::LimitReached:
        return {Code::LimitReached, error.text};
    case Error::Kind::Unauthenticated:
        return {Code::Unauthenticated, error.text};
    case Error::Kind::Forbidden:
        return {Code::Forbidden, error.text};
    case Error::Kind::OverLimit:
        return {Code::OverLimit, error.text};
    case Error::Kind::Busy:
    case Error::Kind::Io:
    case Error::Kind::Corrupt:
    case Error::Kind::Refused:
        break;
    }
    return {Code::Unavailable, error.text};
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
