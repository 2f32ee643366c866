// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/doctor/Room.h"

#include "app/cli/Console.h"
#include "app/cli/When.h"
#include "app/cli/doctor/Probes.h"

namespace dsmsg::doctor {

Findings examineRoom(const std::vector<QJsonObject>& statuses)
{
    constexpr double verySoonSeconds = 3600;
    Findings findings;
    for (const QJsonObject& status : statuses) {
        const QJsonValue disk = status.value(QLatin1String("disk"));
        const QJsonValue used = disk[QLatin1String("used")];
        if (!used.isObject())
            continue;
        const auto bytes = [&](const char* name) { return inBytes(used[QLatin1String(name)].toDouble()); };
        const QJsonValue fullIn = disk[QLatin1String("full_in")];
        Finding finding{.area = QStringLiteral("room"),
                        .name = cli::printable(status.value(QLatin1String("node_id")).toString()),
                        .advice = cli::printable(disk[QLatin1String("warning")].toString()),
                        .figures = disk.toObject()};
        finding.found = QStringLiteral("%1 free; messages %2, removed ids %3, log %4")
                            .arg(inBytes(disk[QLatin1String("free_bytes")].toDouble()), bytes("messages"),
                                 bytes("removed_ids"), bytes("log"));
        if (fullIn.isDouble())
            finding.found += QLatin1String("; full in ") + cli::durationInShort(fullIn.toDouble());
        if (!finding.advice.isEmpty())
            finding.level = fullIn.toDouble() < verySoonSeconds ? Level::Bad : Level::Warn;
        findings.push_back(std::move(finding));
    }
    return findings;
}

} // namespace dsmsg::doctor
