// SPDX-License-Identifier: GPL-3.0-or-later
//
// When a certificate, an authority or a token expires, and from when on a node warns of it.
#pragma once

#include <algorithm>
#include <string>

#include <QDateTime>

#include "core/base/Clock.h"

namespace dsmsg::net {

struct Expiry
{
    std::string kind; ///< "certificate", "authority", "peer_certificate", "peer_authority" or "token"
    UnixTime ends;
    std::string warning{}; ///< what is wrong and what to do, without a full stop; empty: all is well
};

/// Whether to warn of the expiry: in the last 30 days or the last quarter of the lifetime, whichever is
/// shorter. Automatic renewals usually come when a third is left.
inline bool endsSoon(UnixTime begins, UnixTime ends, UnixTime now)
{
    return ends - now < std::min<UnixTime::duration>(std::chrono::days(30), (ends - begins) / 4);
}

/// Formats a time as "2031-05-17 09:30 UTC".
inline std::string utcText(UnixTime time)
{
    const auto seconds = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
    return QDateTime::fromSecsSinceEpoch(seconds.count())
        .toUTC()
        .toString(QStringLiteral("yyyy-MM-dd HH:mm 'UTC'"))
        .toStdString();
}

} // namespace dsmsg::net
