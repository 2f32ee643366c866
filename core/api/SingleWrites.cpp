// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/SingleWrites.h"

#include "core/api/Failures.h"
#include "core/api/json/OutcomeJson.h"

namespace dsmsg::api {

void SingleWrites::submit(replica::Draft&& draft, replica::AckLevel ack, const WriteForm& form,
                          const Request& request, const Caller& caller,
                          std::unique_ptr<replica::Draft> otherwise)
{
    Waiting waiting{&form, request.query, request.seesPeers, caller.to, nullptr, ack};
    if (otherwise)
        waiting.otherwise = std::make_unique<Otherwise>(Otherwise{std::move(*otherwise), caller.client});
    submit(caller.client, std::move(draft), std::move(waiting));
}

void SingleWrites::submit(const front::Client& client, replica::Draft&& draft, Waiting waiting)
{
    const replica::AckLevel ack = waiting.ack;
    const auto routing = waiting.form->path.empty() ? front::Routing::Forward : front::Routing::AsConfigured;
    const ReplyTo to = waiting.to;
    const std::uint64_t place = waiting_.add(std::move(waiting));
    if (const auto failure = client.publish(std::move(draft), ack, *this, {place, 0}, routing)) {
        waiting_.take(place);
        sink_.answer(to, refusalResponse(refusalOf(*failure)));
    }
}

void SingleWrites::settled(const front::Settled& one)
{
    auto waiting = waiting_.take(one.tag.owner);
    if (!waiting)
        return;
    const auto* taken = std::get_if<replica::Accepted>(&one.result);
    const auto* denied = std::get_if<replica::Denied>(&one.result);
    const bool isAnother = taken != nullptr
                               ? taken->differs
                               : denied != nullptr && denied->cause == replica::Denied::Cause::Conflict;
    if (isAnother && waiting->otherwise) {
        const auto other = std::move(waiting->otherwise);
        return submit(other->client, std::move(other->draft), std::move(*waiting));
    }
    if (denied != nullptr) {
        sink_.answer(waiting->to, refusalResponse(refusalOf(front::failureOf(*denied))));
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

} // namespace dsmsg::api
