// SPDX-License-Identifier: GPL-3.0-or-later
//
// Orders that the leader alone carries out: what everybody answers who gave one.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "core/http/Caller.h"
#include "core/http/Redirect.h"

namespace dsmsg::http {

/// It failed: 400, 404, 503 or 507 (the cluster takes no more of its kind, or the disk is full).
inline Response orderFailed(const Error& error)
{
    switch (error.kind) {
    case Error::Kind::Invalid:
        return refusalResponse({400, error.text});
    case Error::Kind::NotFound:
        return refusalResponse({404, error.text});
    case Error::Kind::DiskFull:
    case Error::Kind::LimitReached:
        return refusalResponse({507, error.text});
    default:
        return refusalResponse({503, error.text});
    }
}

/// Why this node does not tell what the cluster has agreed on: it was removed. One that is not in a cluster
/// yet truly has nothing to tell.
inline std::optional<Refusal> removedRefusal(const Caller& caller)
{
    const auto membership = caller.gateway().membership().kind;
    return membership == node::MembershipStatus::Kind::Removed
               ? std::optional(Refusal{503, node::readRefusal(membership)})
               : std::nullopt;
}

/// render() of what came of it, or where to repeat the request, or why it failed. `refused` is the status for
/// what the cluster cannot do as it is.
template <class Answer, class Render>
Response orderAnswer(const Answer& outcome, std::string_view path, std::string_view query, int refused,
                     const Render& render)
{
    if (const auto* elsewhere = std::get_if<replica::Redirected>(&outcome))
        return redirectResponse(*elsewhere, path, query);
    if (const auto* error = std::get_if<Error>(&outcome))
        return error->kind == Error::Kind::Refused ? refusalResponse({refused, error->text})
                                                   : orderFailed(*error);
    return render(std::get<0>(outcome));
}

/// Answers with that.
template <class Question, class Render>
void giveOrder(const Request& request, const Caller& caller, Question order, Render render, int refused = 503)
{
    caller.ask(std::move(order), [refused, path = request.rawPath, query = request.query,
                                  render = std::move(render)](const typename Question::Answer& outcome) {
        return orderAnswer(outcome, path, query, refused, render);
    });
}

} // namespace dsmsg::http
