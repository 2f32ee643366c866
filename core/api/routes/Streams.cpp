// SPDX-License-Identifier: GPL-3.0-or-later
//
// Streaming answers, which last until the client disconnects.
#include "core/api/routes/Handlers.h"
#include "core/api/streams/EventStreams.h"
#include "core/api/streams/Observers.h"
#include "core/api/ws/WebSocketFront.h"

namespace dsmsg::api {

void streamEvents(const Request& request, const Caller& caller)
{
    caller.services.events.open(request, caller);
}

void openWebSocket(const Request& request, const Caller& caller)
{
    caller.services.webSockets.open(request, caller);
}

void observe(const Request& request, const Caller& caller)
{
    caller.services.observers.open(request, caller);
}

} // namespace dsmsg::api
