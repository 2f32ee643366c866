// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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
};

} // namespace dsmsg::http
