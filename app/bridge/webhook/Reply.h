// SPDX-License-Identifier: GPL-3.0-or-later
//
// The outcome of a request, and what it means for its job, by RFC 9110 and Standard Webhooks.
#pragma once

#include "core/client/QueueJob.h"

namespace dsmsg::bridge {

inline constexpr qsizetype replyBytesKept = 512;

struct Reply
{
    enum class Failure
    {
        Other,
        NoConnection,
        Timeout,
        Proxy, ///< it cannot be reached or refuses the login, which only the operator can mend
    };
    int status = 0;          ///< of the final answer; 0: there is none
    QByteArray body{};       ///< its first replyBytesKept
    QByteArray retryAfter{}; ///< the header
    QByteArray date{};       ///< the header
    Failure failure = Failure::Other;
    QString why{}; ///< why no answer came; customers read it, so it has no address and no credential
    Milliseconds duration{0};
};

/// Decides from the reply how its job is settled. The result always has an `answer`.
client::QueueResult resultOf(const Reply& reply, const QString& host, UnixTime now);

} // namespace dsmsg::bridge
