// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/arguments/When.h"

#include <algorithm>
#include <cmath>

#include <QRegularExpression>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "core/base/UnixSeconds.h"

namespace dsmsg::cli {

namespace {

/// Recognises a unit by its first letters; the pattern below accepts no other word.
double secondsIn(const QString& unit)
{
    if (unit.startsWith("ms"_L1))
        return 0.001;
    switch (unit.front().toLatin1()) {
    case 'm':
        return 60;
    case 'h':
        return 3600;
    case 'd':
        return 86400;
    case 'w':
        return 604800;
    default:
        return 1;
    }
}

/// -1, 0 or 1 for "yesterday", "today" or "tomorrow"; none for any other text.
std::optional<int> dayOf(const QString& text)
{
    const QStringList days{u"yesterday"_s, u"today"_s, u"tomorrow"_s};
    const qsizetype day = days.indexOf(text.toLower());
    return day < 0 ? std::nullopt : std::optional(int(day) - 1);
}

double sinceEpoch(const QDateTime& time)
{
    return double(time.toMSecsSinceEpoch()) / 1000.0;
}

} // namespace

std::optional<double> readDuration(const QString& text)
{
    static const QString part =
        u"\\s*([0-9.]+(?:[eE][+-]?[0-9]+)?)\\s*"
        "(ms|s|sec|secs|seconds?|m|min|mins|minutes?|h|hours?|d|days?|w|weeks?)(?![a-z])\\s*"_s;
    static const QRegularExpression whole("^(?:"_L1 + part + ")+$"_L1), one(part);
    bool isNumber = false;
    double seconds = text.toDouble(&isNumber);
    if (!isNumber && whole.match(text).hasMatch()) {
        isNumber = true;
        for (const auto& match : one.globalMatch(text)) {
            bool counts = false;
            seconds += match.captured(1).toDouble(&counts) * secondsIn(match.captured(2));
            isNumber = isNumber && counts;
        }
    }
    return isNumber && std::isfinite(seconds) && seconds >= 0 ? std::optional(seconds) : std::nullopt;
}

QString durationInShort(double seconds)
{
    for (const char* unit : {"d", "h", "m"}) {
        const double length = secondsIn(QLatin1String(unit));
        if (seconds >= 2 * length)
            return QString::number(std::floor(seconds / length), 'f', 0) + QLatin1String(unit);
    }
    return QString::number(std::floor(seconds), 'f', 0) + QLatin1Char('s');
}

QString sinceNow(double sinceEpoch)
{
    const double now = double(QDateTime::currentMSecsSinceEpoch()) / 1000;
    return durationInShort(std::max(now - sinceEpoch, 0.0));
}

Result<double> readMoment(const QString& text, const QDateTime& now)
{
    const QString said = text.trimmed();
    bool isNumber = false;
    const double seconds = said.toDouble(&isNumber);
    if (isNumber && std::isfinite(seconds)) {
        const std::string why = whyNotSeconds(seconds);
        return why.empty() ? Result<double>(seconds) : Error{Error::Kind::Invalid, "is " + why};
    }
    if (const auto day = dayOf(said.section(u' ', 0, 0))) {
        const QDate date = now.date().addDays(*day);
        const QString hour = said.section(u' ', 1).trimmed();
        if (hour.isEmpty())
            return sinceEpoch(date.startOfDay());
        if (const QTime time = QTime::fromString(hour, u"H:mm"); time.isValid())
            return sinceEpoch(QDateTime(date, time));
    }
    if (const auto later = said.startsWith("in "_L1) ? readDuration(said.sliced(3)) : std::nullopt)
        return sinceEpoch(now) + *later;
    if (const QDateTime date = QDateTime::fromString(said, Qt::ISODateWithMs); date.isValid())
        return sinceEpoch(date);
    static const QRegularExpression ago(u"^-|\\s+ago$"_s);
    const auto before = said == "now"_L1 ? 0.0 : readDuration(QString(said).remove(ago));
    if (before && !isNumber)
        return sinceEpoch(now) - *before;
    return Error{Error::Kind::Invalid,
                 "takes a time, such as 'in 2h', '2h ago', 'tomorrow 09:00', 2026-11-23T10:00:00 or seconds "
                 "since 1970, not '" +
                     printable(text).toStdString() + "'"};
}

QString localTime(double sinceEpoch)
{
    return QDateTime::fromMSecsSinceEpoch(qint64(sinceEpoch * 1000)).toString(u"yyyy-MM-dd HH:mm:ss"_s);
}

} // namespace dsmsg::cli
