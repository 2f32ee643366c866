// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/routes/Handlers.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

namespace {

Response healthy()
{
    Response response;
    JsonWriter(response.body).beginObject().field("status", "ok").endObject();
    return response;
}

void sayWhetherReady(const Caller& caller, front::Readiness wanted)
{
    caller.client.checkReady(wanted, caller.answerWith([](front::Done) { return healthy(); }));
}

} // namespace

/// Liveness: the process and its HTTP thread answer. If not, the process should be restarted.
void sayAlive(const Request&, const Caller& caller)
{
    caller.answer(healthy());
}

/// Readiness: this node knows a leader, or is a leader that serves, and its disk is healthy.
void sayReady(const Request&, const Caller& caller)
{
    sayWhetherReady(caller, front::Readiness::Serving);
}

void sayLeading(const Request&, const Caller& caller)
{
    sayWhetherReady(caller, front::Readiness::Leading);
}

} // namespace dsmsg::api
