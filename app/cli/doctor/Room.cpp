// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/doctor/Room.h"

#include "app/cli/arguments/When.h"
#include "app/cli/calls/Members.h"
#include "app/cli/doctor/Probes.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::doctor {

Findings examineRoom(const std::vector<QJsonObject>& statuses)
{
    constexpr double verySoonSeconds = 3600;
    Findings findings;
    for (const QJsonObject& status : statuses) {
        const QJsonValue disk = status.value("disk"_L1);
        const QJsonValue used = disk["used"_L1];
        if (!used.isObject())
            continue;
        const auto bytes = [&](const char* name) { return inBytes(used[QLatin1String(name)].toDouble()); };
        const QJsonValue fullIn = disk["full_in"_L1];
        Finding finding{.area = u"room"_s,
                        .name = cli::printable(textAt(status, "node_id")),
                        .advice = cli::printable(disk["warning"_L1].toString()),
                        .figures = disk.toObject()};
        finding.found =
            filled("%1 free; messages %2, removed ids %3, log %4", inBytes(disk["free_bytes"_L1].toDouble()),
                   bytes("messages"), bytes("removed_ids"), bytes("log"));
        if (fullIn.isDouble())
            finding.found += "; full in "_L1 + cli::durationInShort(fullIn.toDouble());
        if (!finding.advice.isEmpty())
            finding.level = fullIn.toDouble() < verySoonSeconds ? Level::Bad : Level::Warn;
        findings.push_back(std::move(finding));
    }
    return findings;
}

} // namespace dsmsg::doctor
