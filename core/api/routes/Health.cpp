// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/OkJson.h"
#include "core/api/routes/Handlers.h"

namespace dsmsg::api {

namespace {

void sayWhetherReady(const Caller& caller, front::Readiness wanted)
{
    caller.client.checkReady(wanted, caller.answerWith([](front::Done) { return OkJson().finish(); }));
}

} // namespace

/// Liveness: the process and its HTTP thread answer. If not, the process should be restarted.
void sayAlive(const Request&, const Caller& caller)
{
    caller.answer(OkJson().finish());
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
