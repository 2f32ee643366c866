// SPDX-License-Identifier: GPL-3.0-or-later
//
// Durations and times as people write them, the same on the whole command line.
#pragma once

#include <optional>

#include <QDateTime>
#include <QString>

#include "core/base/Result.h"

namespace dsmsg::cli {

/// Parses a duration into seconds: 90, 1.5, 500ms, 90s, 10m, 2h, 7d, 3w, 1h30m, "2 hours". None: the text is
/// something else, or negative.
std::optional<double> readDuration(const QString& text);

/// The inverse, in the largest unit that fits at least twice: 90s, 45m, 36h, 7d.
QString durationInShort(double seconds);

/// The time since `sinceEpoch`, as durationInShort() writes it.
QString sinceNow(double sinceEpoch);

/// Parses a time into seconds since 1970. It takes such a number, a date or a time of ISO 8601 (local without
/// a zone), now, today, yesterday, tomorrow, or a duration before `now`, as 2h, -2h or "2h ago". The caller
/// puts the name of the value before the text of an error.
Result<double> readMoment(const QString& text, const QDateTime& now);

/// Formats a time in the local time zone.
QString localTime(double sinceEpoch);

/// Whether the text means an unlimited duration.
inline bool meansNoEnd(const QString& text)
{
    return text == u"never" || text == u"forever";
}

} // namespace dsmsg::cli
