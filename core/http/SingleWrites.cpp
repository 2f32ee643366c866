// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/SingleWrites.h"

#include "core/http/OutcomeJson.h"
#include "core/http/Redirect.h"

namespace dsmsg::http {

void SingleWrites::submit(replica::Draft&& draft, replica::AckLevel ack, const WriteForm& form,
                          const Request& request, const Caller& caller,
                          std::unique_ptr<replica::Draft> otherwise)
{
    submit(std::move(draft),
           {&form, request.query, request.seesPeers, caller.to, caller.visitor, std::move(otherwise), ack});
}

void SingleWrites::submit(replica::Draft&& draft, Waiting waiting)
{
    const replica::AckLevel ack = waiting.ack;
    const bool forward = waiting.form->path.empty();
    const ReplyTo to = waiting.to;
    const VisitorPtr by = waiting.visitor;
    const std::uint64_t place = waiting_.add(std::move(waiting));
    if (const auto refusal = submissions_.submit(*by, std::move(draft), ack, *this, {place, 0}, forward)) {
        waiting_.take(place);
        sink_.answer(to, refusalResponse(*refusal));
    }
}

void SingleWrites::settled(const Settled& one)
{
    auto waiting = waiting_.take(one.ticket.owner);
    if (!waiting)
        return;
    const auto* taken = std::get_if<replica::Accepted>(&one.result);
    const auto* denied = std::get_if<replica::Denied>(&one.result);
    const bool isAnother = taken != nullptr
                               ? taken->differs
                               : denied != nullptr && denied->cause == replica::Denied::Cause::Conflict;
    if (isAnother && waiting->otherwise) {
        replica::Draft other = std::move(*waiting->otherwise);
        waiting->otherwise.reset();
        return submit(std::move(other), std::move(*waiting));
    }
    if (denied != nullptr) {
        sink_.answer(waiting->to, refusalResponse(refusalOf(*denied)));
    } else if (taken != nullptr) {
        if (waiting->seesPeers)
            return sink_.answer(waiting->to, waiting->form->accepted(*taken));
        replica::Accepted shown = *taken;
        shown.leaderUrl = {};
        sink_.answer(waiting->to, waiting->form->accepted(shown));
    } else if (const auto* redirected = std::get_if<replica::Redirected>(&one.result)) {
        sink_.answer(waiting->to,
                     waiting->form->path.empty()
                         ? refusalResponse({503, "this node cannot pass the message on to the leader at " +
                                                     redirected->leaderUrl})
                         : redirectResponse(*redirected, waiting->form->path, waiting->query));
    } else {
        sink_.answer(waiting->to, unavailableResponse(std::get<replica::Unavailable>(one.result)));
    }
}

} // namespace dsmsg::http
