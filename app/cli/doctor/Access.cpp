// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/doctor/Access.h"

#include <QDateTime>

#include "app/cli/When.h"

namespace dsmsg::doctor {

namespace {

constexpr double soonDays = 14;

/// Checks the expiry of the token in use: an expired token stops programs that run unattended.
Finding ownToken(const QJsonObject& whoami)
{
    Finding finding{.area = QStringLiteral("cluster"), .name = QStringLiteral("token")};
    const QString name = whoami.value(QLatin1String("name")).toString();
    const QJsonValue end = whoami.value(QLatin1String("expires"));
    finding.figures = {{QStringLiteral("token"), name}, {QStringLiteral("expires"), end}};
    if (!end.isDouble()) {
        finding.found = QStringLiteral("%1, without an end").arg(name);
        return finding;
    }
    finding.found = QStringLiteral("%1, good until %2").arg(name, cli::localTime(end.toDouble()));
    const double days = end.toDouble() / 86400 - double(QDateTime::currentMSecsSinceEpoch()) / 86400e3;
    if (days < soonDays) {
        finding.level = Level::Warn;
        finding.advice =
            QStringLiteral("It ends in %1 days, and is refused then. Have another made, and give it to the "
                           "program: dsmsg token create NAME --allow %2 --expires 90d --out FILE")
                .arg(days, 0, 'f', 1)
                .arg(whoami.value(QLatin1String("allow")).toVariant().toStringList().join(QLatin1Char(',')));
    }
    return finding;
}

} // namespace

Findings examineAccess(const std::vector<QJsonObject>& statuses, const QJsonObject& whoami)
{
    Finding finding{.area = QStringLiteral("cluster"), .name = QStringLiteral("access")};
    bool isTold = false, isOpen = false, isExposed = false;
    for (const QJsonObject& status : statuses) {
        const QJsonObject access = status.value(QLatin1String("access")).toObject();
        isTold |= !access.isEmpty();
        isOpen |= access.value(QLatin1String("open")).toBool();
        isExposed |= access.value(QLatin1String("exposed")).toBool();
    }
    if (!isTold)
        return {};
    finding.figures = {{QStringLiteral("open"), isOpen}, {QStringLiteral("exposed"), isExposed}};
    finding.found = !isOpen      ? QStringLiteral("only with a token")
                    : !isExposed ? QStringLiteral("open, but only to programs on the nodes' own machines")
                                 : QStringLiteral("open to everybody who reaches a node");
    if (isExposed) {
        finding.level = Level::Warn;
        finding.advice = QStringLiteral(
            "Whoever reaches a node may read, send and remove everything. Make the first token, and from then "
            "on the cluster asks for one: dsmsg token create admin --allow administer --out admin.token");
    }
    Findings findings{finding};
    if (!whoami.value(QLatin1String("name")).toString().isEmpty())
        findings.push_back(ownToken(whoami));
    return findings;
}

} // namespace dsmsg::doctor
