// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/forwarding/RequestServing.h"

#include <algorithm>

#include "core/base/Sort.h"
#include "core/replica/Leadership.h"
#include "core/replica/Levels.h"

namespace dsmsg::replica {

namespace {

/// How long a node may be silent before its takes are cancelled. After three missed reminders it is frozen or
/// cut off, and its workers would never see a job.
constexpr Duration silenceMax = RequestServing::reminderInterval * 7 / 2;

void cancel(const auto& served)
{
    if (served.cancelled)
        served.cancelled->store(true);
}

bool onlyReads(const LeaderRequest& request)
{
    return std::visit(
        []<class Request>(const Request&) {
            return queues::ReadsQueues<Request> || std::is_same_v<Request, ShowRoom> ||
                   std::is_same_v<Request, PreviewRetention>;
        },
        request);
}

} // namespace

void RequestServing::serve(LeaderRequest request, const Requester& requester, AnswerTo<ToLeader> answer)
{
    // Only a leader that serves is sure to have the cluster's tokens.
    const bool serves = engine_.core().role() == raft::Role::Leader && engine_.core().serving();
    if (serves) {
        if (auto denial = screening_.denial(requester, request))
            return answer(std::move(*denial));
        screening_.bind(request, requester.credential);
    }
    for (Draft& draft : draftsIn(request))
        dropUnknownLabels(draft, engine_);
    if (auto why = whyNotYet(needOf(request), engine_))
        return answer(std::move(*why));
    if (serves && onlyReads(request))
        return readWhenFresh(std::move(request), std::move(answer));
    execute_(request, std::move(answer));
}

/// A leader that was cut off or frozen still leads in its own view, and lacks what its successor has done.
void RequestServing::readWhenFresh(LeaderRequest request, AnswerTo<ToLeader> answer)
{
    const auto level =
        engine_.core().anySyncs() ? raft::ReadLevel::Linearizable : raft::ReadLevel::Acknowledged;
    reads_.handle(
        {level, {}, settings_.writeTimeout},
        [this, request = std::move(request), answer = std::move(answer)](const Result<void>& fresh) {
            if (!fresh)
                return answer(fresh.error());
            execute_(request, answer);
        });
}

void RequestServing::received(ServerId from, ForwardedRequest forwarded)
{
    Peer& peer = peers_[from];
    peer.heard = engine_.now();
    const auto [entry, isNew] = peer.served.try_emplace(forwarded.id, Served{forwarded.requester, nullptr});
    if (!isNew)
        return;
    engine_.wake();
    if (engine_.core().role() == raft::Role::Leader && !engine_.core().serving())
        return reply(from, forwarded.id, Leadership::notServing());
    if (queues::Cancellation* cancelled = cancellationIn(forwarded.request))
        *cancelled = entry->second.cancelled = std::make_shared<std::atomic<bool>>(false);
    serve(std::move(forwarded.request), forwarded.requester,
          [this, from, id = forwarded.id](LeaderAnswer answer) { reply(from, id, std::move(answer)); });
}

void RequestServing::reply(ServerId to, CorrelationId id, LeaderAnswer answer)
{
    const auto peer = peers_.find(to);
    const Served served = std::move(peer->second.served.extract(id).mapped());
    if (peer->second.served.empty())
        peers_.erase(peer);
    if (served.cancelled && isSuccess(answer)) {
        if (auto denial = screening_.denial(served.requester, {}))
            answer = std::move(*denial);
    }
    shiftLeases(answer, -engine_.now().time_since_epoch());
    engine_.ports().links.pass(to, encode(ForwardedAnswer{id, std::move(answer), engine_.applied().index}));
}

void RequestServing::received(ServerId from, AwaitedRequests awaited)
{
    sortAscending(awaited.ids);
    if (const auto peer = peers_.find(from); peer != peers_.end()) {
        peer->second.heard = engine_.now();
        for (const auto& [id, served] : peer->second.served) {
            if (!std::ranges::binary_search(awaited.ids, id))
                cancel(served);
        }
        std::erase_if(awaited.ids, [&](CorrelationId id) { return peer->second.served.contains(id); });
    }
    if (!awaited.ids.empty())
        engine_.ports().links.pass(from, encode(UnknownRequests{std::move(awaited.ids)}));
}

void RequestServing::lost(ServerId peer)
{
    if (const auto found = peers_.find(peer); found != peers_.end()) {
        for (const auto& [id, served] : found->second.served)
            cancel(served);
    }
}

void RequestServing::applied(const StateReport& report)
{
    if (std::exchange(access_, report.access) == report.access)
        return;
    for (const auto& [server, peer] : peers_) {
        for (const auto& [id, served] : peer.served) {
            if (screening_.denial(served.requester, {}))
                cancel(served);
        }
    }
}

void RequestServing::expire(Instant now)
{
    for (const auto& [server, peer] : peers_) {
        if (now - peer.heard > silenceMax)
            lost(server);
    }
}

} // namespace dsmsg::replica
