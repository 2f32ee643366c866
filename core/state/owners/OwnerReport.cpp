// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/state/owners/OwnerReport.h"

#include "core/messaging/owners/OwnerNames.h"

namespace dsmsg::messaging {

namespace {

std::vector<Thing> firstThingsOf(const queues::OwnerLedger& owners, std::uint64_t owner, std::size_t limit)
{
    std::vector<Thing> things;
    for (std::size_t kind = 0; kind < namedPossessionCount; ++kind) {
        Thing last{static_cast<Possession>(kind), {}};
        for (std::size_t left = limit; left > 0; --left) {
            const auto next = owners.thingAfter(owner, last);
            if (!next || next->kind != last.kind)
                break;
            last = things.emplace_back(*next);
        }
    }
    return things;
}

/// Moves the names that are not the owner's alone into `sharedNames`.
void sortNames(OwnerReport& report, const Access& access, std::string_view token)
{
    report.sharedNames =
        std::exchange(report.owner.names, namesOfNobodyElse(report.owner.names, access, token));
    std::erase_if(report.sharedNames,
                  [&](const Grant& name) { return std::ranges::count(report.owner.names, name) > 0; });
}

} // namespace

OwnerReport reportOnToken(const queues::OwnerLedger& owners, const Access& access, const Token& token,
                          std::size_t limit)
{
    OwnerReport report{owners.ownerNamed(token.name), {}};
    report.owner.name = token.name;
    report.owner.names = namesOf(token);
    report.things = firstThingsOf(owners, report.owner.number, limit);
    sortNames(report, access, token.name);
    return report;
}

OwnerReport reportOnLeaver(const queues::OwnerLedger& owners, const Access* access, const Owner& leaver,
                           std::size_t limit)
{
    OwnerReport report{leaver, firstThingsOf(owners, leaver.number, limit)};
    if (access == nullptr)
        report.owner.names.clear();
    else if (!leaver.isPurged)
        sortNames(report, *access, {});
    return report;
}

} // namespace dsmsg::messaging
