// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/BridgeText.h"

#include <QDateTime>
#include <QJsonObject>

#include "app/cli/Console.h"
#include "app/cli/When.h"

namespace dsmsg::cli {

namespace bridgeText {

/// The rate of a bridge, as text.
QString rateIn(const QJsonObject& bridge)
{
    const quint64 perMinute = quint64(bridge.value(QLatin1String("per_minute")).toInteger());
    return perMinute < 600 ? grouped(perMinute) + QLatin1String("/min")
                           : grouped(perMinute / 60) + QLatin1String("/s");
}

QString silenceOf(const QJsonObject& bridge)
{
    const double reported = bridge.value(QLatin1String("reported")).toDouble();
    const double now = double(QDateTime::currentMSecsSinceEpoch()) / 1000;
    return QStringLiteral("it has said nothing for %1; is dsmsg-bridge running?")
        .arg(durationInShort(std::max(now - reported, 0.0)));
}

} // namespace bridgeText

QStringList bridgesInWords(const QJsonArray& bridges)
{
    if (bridges.isEmpty())
        return {};
    Table table({{"bridge"}, {""}, {"lag", true}, {"moves", true}, {"failures", true}, {"state"}});
    QStringList remarks;
    for (const auto& value : bridges) {
        const QJsonObject bridge = value.toObject();
        const QString name = printable(bridge.value(QLatin1String("name")).toString());
        const QString trouble = printable(bridge.value(QLatin1String("trouble")).toString());
        const bool works = bridge.value(QLatin1String("works")).toBool();
        const bool leaves = bridge.value(QLatin1String("direction")) == QLatin1String("out");
        table.addRow({{name},
                      {(leaves ? QLatin1String("to ") : QLatin1String("from ")) +
                       printable(bridge.value(QLatin1String("engine")).toString())},
                      {grouped(quint64(bridge.value(QLatin1String("lag")).toInteger()))},
                      {works ? bridgeText::rateIn(bridge) : QStringLiteral("-")},
                      {grouped(quint64(bridge.value(QLatin1String("failures")).toInteger()))},
                      works               ? Table::Cell{QStringLiteral("works"), Style::Good}
                      : trouble.isEmpty() ? Table::Cell{QStringLiteral("silent"), Style::Bad}
                                          : Table::Cell{QStringLiteral("fails"), Style::Bad}});
        if (!works)
            remarks.append(name + QLatin1String(": ") +
                           (trouble.isEmpty() ? bridgeText::silenceOf(bridge) : trouble));
        if (const qint64 aside = bridge.value(QLatin1String("set_aside")).toInteger(); aside > 0)
            remarks.append(
                QStringLiteral("%1: %2 refused and set aside; dsmsg-bridge --set-aside FILE lists them")
                    .arg(name, grouped(quint64(aside))));
    }
    QStringList lines = table.lines();
    for (const QString& remark : std::as_const(remarks))
        lines.append(styled(remark, Style::Faint));
    return lines;
}

} // namespace dsmsg::cli
