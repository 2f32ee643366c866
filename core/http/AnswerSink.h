// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>

#include "core/http/Request.h"
#include "core/http/Response.h"

namespace dsmsg::http {

/// Receives answers. It outlives every handler.
class AnswerSink
{
public:
    virtual ~AnswerSink() = default;
    /// At most once per request; dropped when the client has left.
    virtual void answer(ReplyTo to, Response response) = 0;
    /// The request waits for an event, and meanwhile does not count as load on the node.
    virtual void idles(ReplyTo to) = 0;
    /// If the node stops while the request waits, `endWait` is called to answer it, and it is not refused.
    virtual void onStop(ReplyTo to, std::function<void()> endWait) = 0;
};

} // namespace dsmsg::http
