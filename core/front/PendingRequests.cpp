// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/PendingRequests.h"

namespace dsmsg::front {

namespace {

std::size_t bytesIn(const replica::LeaderRequest& request)
{
    std::size_t bytes = 0;
    if (const auto* settle = std::get_if<queues::SettleJobs>(&request)) {
        for (const queues::JobResult& result : settle->results)
            bytes += sizeof result + result.reason.size() + result.reportedBytes();
    } else if (const auto* revive = std::get_if<queues::ReviveJobs>(&request)) {
        bytes = revive->seqs.size() * sizeof(Seq);
    }
    for (const replica::Draft& draft : replica::draftsIn(request))
        bytes += sizeof draft + messaging::contentBytes(draft);
    return bytes;
}

} // namespace

void PendingRequests::askLeader(replica::ToLeader call, const std::string& name,
                                Then<replica::LeaderAnswer> then)
{

    const std::size_t bytes = bytesIn(call.request);
    const auto place = byName_.try_emplace({call.request.index(), name}).first;
    if (place->second >= limits_.leaderRequestsPerNameMax() || forLeader_ >= limits_.leaderRequestsMax() ||
        (bytes > 0 && bytesForLeader_ > 0 && bytesForLeader_ + bytes > limits_.pendingSubmissionBytesMax)) {
        if (place->second == 0)
            byName_.erase(place);
        ++refused_;
        return then(
            Failure{Code::Unavailable, "too many requests to the leader wait on this node; retry later"});
    }
    ++place->second;
    ++forLeader_;
    bytesForLeader_ += bytes;
    gateway_.ask(std::move(call), [this, alive = std::weak_ptr(alive_), place, bytes,
                                   then = std::move(then)](replica::LeaderAnswer answer) {
        if (alive.expired())
            return;
        if (--place->second == 0)
            byName_.erase(place);
        --forLeader_;
        bytesForLeader_ -= bytes;
        then(std::move(answer));
    });
}

} // namespace dsmsg::front
