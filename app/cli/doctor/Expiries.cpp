// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/doctor/Expiries.h"

#include <map>

#include <QJsonArray>

#include "app/cli/Console.h"
#include "app/cli/When.h"

namespace dsmsg::doctor {

namespace {

/// What the nodes report for one kind.
struct KindOfExpiry
{
    double first = 0;
    std::map<QString, QStringList> nodesByWarning;

    Finding finding(QString kind, double now) const
    {
        Finding finding{.area = QStringLiteral("expiry"),
                        .name = kind.replace(QLatin1Char('_'), QLatin1Char(' '))};
        finding.found = (first <= now ? QStringLiteral("the first has ended on %1")
                                      : QStringLiteral("the first ends on %1"))
                            .arg(cli::localTime(first));
        finding.figures = {{QStringLiteral("expires"), first}};
        QStringList advice;
        for (const auto& [warning, nodes] : nodesByWarning)
            advice.append(nodes.join(QLatin1String(", ")) + QLatin1String(": ") + warning + QLatin1Char('.'));
        finding.advice = advice.join(QLatin1Char(' '));
        if (!advice.isEmpty())
            finding.level = first <= now ? Level::Bad : Level::Warn;
        return finding;
    }
};

} // namespace

Findings examineExpiries(const std::vector<QJsonObject>& statuses, double now)
{
    std::map<QString, KindOfExpiry> kinds;
    for (const QJsonObject& status : statuses) {
        for (const auto& listed : status.value(QLatin1String("expiries")).toArray()) {
            const QJsonValue expiry = listed;
            const double ends = expiry[QLatin1String("expires")].toDouble();
            KindOfExpiry& kind = kinds
                                     .try_emplace(cli::printable(expiry[QLatin1String("kind")].toString()),
                                                  KindOfExpiry{ends, {}})
                                     .first->second;
            kind.first = std::min(kind.first, ends);
            if (const QString warning = expiry[QLatin1String("warning")].toString(); !warning.isEmpty())
                kind.nodesByWarning[warning].append(status.value(QLatin1String("node_id")).toString());
        }
    }
    Findings findings;
    for (const auto& [name, kind] : kinds)
        findings.push_back(kind.finding(name, now));
    return findings;
}

} // namespace dsmsg::doctor
