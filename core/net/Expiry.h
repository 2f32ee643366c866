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
    std::string kind; ///< "certificate", "authority", both also after "peer_", or "token"
    UnixTime ends;
    std::string warning{}; ///< what is wrong and what to do, without a full stop; empty: all is well
};

/// True in the last 30 days, but only in the last quarter of a lifetime: automatic renewals usually come when
/// a third is left.
inline bool endsSoon(UnixTime begins, UnixTime ends, UnixTime now)
{
    return ends - now < std::min<UnixTime::duration>(std::chrono::days(30), (ends - begins) / 4);
}

/// "2031-05-17 09:30 UTC"
inline std::string utcText(UnixTime time)
{
    const auto seconds = std::chrono::floor<std::chrono::seconds>(time.time_since_epoch());
    return QDateTime::fromSecsSinceEpoch(seconds.count())
        .toUTC()
        .toString(QStringLiteral("yyyy-MM-dd HH:mm 'UTC'"))
        .toStdString();
}

} // namespace dsmsg::net
