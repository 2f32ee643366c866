// SPDX-License-Identifier: GPL-3.0-or-later
//
// When a node's certificates and its cluster's tokens expire: for its status, its metrics and its log.
#pragma once

#include <vector>

#include "core/messaging/Access.h"
#include "core/net/Expiry.h"

namespace dsmsg::net {
class TlsIdentity;
}

namespace dsmsg::api {

enum class TokenName : std::uint8_t
{
    Hidden,
    Shown
};

/// The expiries of certificates and tokens, at most one of each kind; `tls` may be null. Of the tokens it
/// gives the first to expire, preferring one with a warning. Tokens that have expired, or were issued for
/// less than a week, are ignored, because they are meant to end.
std::vector<net::Expiry> expiriesOf(const net::TlsIdentity* tls, const messaging::Access& access,
                                    UnixTime now, TokenName name);

} // namespace dsmsg::api
