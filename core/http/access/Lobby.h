// SPDX-License-Identifier: GPL-3.0-or-later
//
// Requests that wait until the node knows more of the tokens (replica/TokenWatch.h): those of its first
// moment, so that a restart costs clients no 503, and those with a token that may be newer than its state. In
// the HTTP thread.
#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "core/http/HttpLimits.h"
#include "core/http/Request.h"
#include "core/http/access/Visitor.h"

namespace dsmsg::http {

class Lobby
{
public:
    struct Held
    {
        Request request; ///< its body is `body`
        std::string body;
        ReplyTo to;
        VisitorPtr stranger; ///< null: the request is not judged yet
    };
    using HeldPtr = std::shared_ptr<Held>;

    /// `limits` outlives it.
    explicit Lobby(const HttpLimits& limits)
        : limits_(limits)
    {
    }

    /// Null: too much waits.
    HeldPtr hold(const Request& request, ReplyTo to, VisitorPtr stranger = {})
    {
        if (held_.size() >= limits_.waitersMax ||
            bytes_ + request.body.size() > limits_.pendingSubmissionBytesMax)
            return nullptr;
        bytes_ += request.body.size();
        auto held = std::make_shared<Held>(Held{request, std::string(request.body), to, std::move(stranger)});
        held->request.body = held->body;
        return held_.emplace_back(std::move(held));
    }

    /// Those that meet the condition, in the order of their arrival. They wait no longer.
    template <class Condition>
    std::vector<HeldPtr> release(const Condition& condition)
    {
        std::vector<HeldPtr> released;
        std::erase_if(held_, [&](const HeldPtr& held) {
            if (!condition(*held))
                return false;
            bytes_ -= held->body.size();
            released.push_back(held);
            return true;
        });
        return released;
    }

private:
    const HttpLimits& limits_;
    std::vector<HeldPtr> held_;
    std::size_t bytes_ = 0;
};

} // namespace dsmsg::http
