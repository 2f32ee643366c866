// SPDX-License-Identifier: GPL-3.0-or-later
//
// The search goes through the periods in which the zone has one offset. Within a period, local time and UTC
// convert both ways without ambiguity, so the zone is never asked what a local time means.
#include "core/base/Cron.h"

#include <algorithm>

#include <QDateTime>
#include <QFileInfo>
#include <QTimeZone>

#include "core/base/CronFields.h"

namespace dsmsg {

namespace {

using std::chrono::local_seconds;
using std::chrono::sys_seconds;

constexpr sys_seconds ticksBegin = std::chrono::sys_days(std::chrono::year(1) / 1 / 1);
constexpr sys_seconds ticksEnd = std::chrono::sys_days(std::chrono::year(10'000) / 1 / 1);
/// How far a search looks back for repeated local times. No zone has set its clocks back by over a day.
constexpr std::chrono::days repetitionMax(2);

/// The time [begin, end), in which a zone has one offset.
struct ZonePeriod
{
    sys_seconds begin;
    sys_seconds end;
    std::chrono::seconds offset;

    local_seconds local(sys_seconds time) const { return local_seconds(time.time_since_epoch() + offset); }
    sys_seconds utc(local_seconds time) const { return sys_seconds(time.time_since_epoch() - offset); }
};

ZonePeriod periodFrom(const QTimeZone& zone, sys_seconds begin)
{
    const QDateTime at = QDateTime::fromSecsSinceEpoch(begin.time_since_epoch().count(), Qt::UTC);
    const QDateTime change = zone.nextTransition(at).atUtc;
    const sys_seconds end =
        change.isValid() ? sys_seconds(std::chrono::seconds(change.toSecsSinceEpoch())) : ticksEnd;
    return {begin, std::min(end, ticksEnd), std::chrono::seconds(zone.offsetFromUtc(at))};
}

/// The IANA zone of that name, or an invalid zone. IANA names begin with a capital; other files in the
/// zoneinfo folder, such as `localtime`, differ between machines.
QTimeZone zoneNamed(std::string_view name)
{
    if (name == "UTC")
        return QTimeZone::utc();
    if (name.empty() || name[0] < 'A' || name[0] > 'Z' || name.starts_with("UTC") ||
        std::ranges::any_of(name, [](char c) { return c <= ' ' || c == '.'; }))
        return {};
    // Qt 6.4 does not list aliases such as Etc/UTC, but its constructor takes more than names: in GMT+1 and
    // UTC+01:00 it gives the sign opposite meanings. So a zone must be listed or have a file.
    const QByteArray id(name.data(), static_cast<qsizetype>(name.size()));
    const bool known = QTimeZone::isTimeZoneIdAvailable(id) ||
                       QFileInfo(QString::fromLatin1("/usr/share/zoneinfo/" + id)).isFile();
    return known ? QTimeZone(id) : QTimeZone();
}

} // namespace

struct Cron::Rule
{
    CronFields fields;
    QTimeZone zone;
};

Cron::Cron(std::shared_ptr<const Rule> rule)
    : rule_(std::move(rule))
{
}

Result<Cron> Cron::parse(std::string_view expression, std::string_view timezone)
{
    const Result<CronFields> fields = CronFields::parse(expression);
    if (!fields)
        return fields.error();
    const QTimeZone zone = zoneNamed(timezone);
    if (!zone.isValid())
        return Error{Error::Kind::Invalid, "The timezone " + quotedCronText(timezone) +
                                               " is unknown. Use an IANA name such as Europe/Berlin, or UTC. "
                                               "Zones other than UTC need the package tzdata on every node."};
    return Cron(std::make_shared<const Rule>(Rule{*fields, zone}));
}

std::optional<UnixTime> Cron::after(UnixTime time) const
{
    const sys_seconds start =
        std::max(std::chrono::floor<std::chrono::seconds>(time) + std::chrono::seconds(1), ticksBegin);
    // The first local time that the clocks had not reached before `start`.
    local_seconds unreached = local_seconds::min();
    for (sys_seconds begin = start - repetitionMax; std::max(begin, start) < ticksEnd;) {
        const ZonePeriod period = periodFrom(rule_->zone, begin);
        if (period.begin < start)
            unreached = std::max(unreached, period.local(std::min(period.end, start)));
        if (period.end > start) {
            const local_seconds from =
                rule_->fields.coversAllHours() ? period.local(std::max(period.begin, start)) : unreached;
            // A match before the period lies in the gap that precedes it.
            const sys_seconds tick = std::max(period.utc(rule_->fields.firstFrom(from)), period.begin);
            if (tick < period.end)
                return tick;
        }
        begin = period.end;
    }
    return std::nullopt;
}

} // namespace dsmsg
