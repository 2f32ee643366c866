// SPDX-License-Identifier: GPL-3.0-or-later
//
// When the certificates of a node and the tokens of its cluster end: for its status, its metrics and its log.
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

/// At most one of each kind. `tls` may be null. Of the tokens it has the first to end, but one with a warning
/// before one without. Tokens that have ended, or were given out for less than a week, are meant to end.
std::vector<net::Expiry> expiriesOf(const net::TlsIdentity* tls, const messaging::Access& access,
                                    UnixTime now, TokenName name);

} // namespace dsmsg::api
