// SPDX-License-Identifier: GPL-3.0-or-later
//
// The status reports of bridges to other engines (BRIDGE.md).
#include "core/api/json/BridgeJson.h"
#include "core/api/json/OkJson.h"
#include "core/api/json/RecordJson.h"
#include "core/api/routes/Handlers.h"
#include "core/api/routes/Steering.h"

namespace dsmsg::api {

namespace {

std::optional<Refusal> readBridge(const Request& request, const Caller& caller,
                                  messaging::Patch<messaging::Bridge>& report)
{
    if (request.segment.size() > caller.limits().nameBytesMax)
        return Refusal{400, "the name of the bridge is longer than " +
                                std::to_string(caller.limits().nameBytesMax) + " bytes"};
    auto refusal = changeRefusal(request, caller);
    if (!refusal)
        refusal = readRecords(request.body, caller.limits(), {targetOf(report)});
    if (!refusal && !report.gives(report.values.outgoing))
        return Refusal{400, R"(direction must be "in" or "out")"};
    return refusal;
}

Response noted(const messaging::SetBridge&)
{
    return OkJson().finish();
}

} // namespace

void listBridges(const Request&, const Caller& caller)
{
    caller.ask(replica::GetBridges{}, [caller](const replica::GetBridges::Answer& bridges) {
        OkJson json;
        writeBridges(json.key("bridges"), *bridges, caller.client.lastSeq(), caller.services.clock.wall());
        return json.finish();
    });
}

void noteBridge(const Request& request, const Caller& caller)
{
    messaging::Patch<messaging::Bridge> report;
    if (const auto refusal = readBridge(request, caller, report))
        return caller.refuse(*refusal);
    caller.administer(request, replica::NoteBridge{{request.segment, std::move(report.values)}}, noted);
}

void acceptLoss(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    messaging::Bridge accepted;
    accepted.acceptsLoss = true;
    caller.administer(request, replica::NoteBridge{{request.segment, std::move(accepted)}}, noted);
}

void forgetBridge(const Request& request, const Caller& caller)
{
    if (const auto refusal = changeRefusal(request, caller))
        return caller.refuse(*refusal);
    caller.administer(request, replica::NoteBridge{{request.segment, std::nullopt}}, noted);
}

} // namespace dsmsg::api
