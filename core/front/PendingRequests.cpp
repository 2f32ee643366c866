// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/PendingRequests.h"

#include "core/messaging/Allowance.h"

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
                                Then<replica::LeaderAnswer> then, std::uint64_t account)
{
    const std::size_t bytes = bytesIn(call.request);
    const Path path{call.request.index(), name};
    const messaging::Stock ofPath{byPath_.of(path), limits_.leaderRequestsPerNameMax()};
    const messaging::Stock space{bytesForLeader_, limits_.pendingSubmissionBytesMax};
    const bool isFull = ofPath.free() == 0 || forLeader_ >= limits_.leaderRequestsMax() ||
                        (bytes > 0 && bytesForLeader_ > 0 && bytes > space.free());
    if (isFull || (account != 0 && (ofPath.refuses(byAccountAndPath_.of({account, path})) ||
                                    (bytes > 0 && space.refuses(bytesByAccount_.of(account)))))) {
        ++refused_;
        return then(
            Failure{Code::Unavailable, "too many requests to the leader wait on this node; retry later"});
    }
    const auto count = [this, path, account, bytes](std::ptrdiff_t sign) {
        byPath_.add(path, sign);
        if (account != 0) {
            byAccountAndPath_.add({account, path}, sign);
            bytesByAccount_.add(account, sign * std::ptrdiff_t(bytes));
        }
        forLeader_ += std::size_t(sign);
        bytesForLeader_ += std::size_t(sign) * bytes;
    };
    count(1);
    gateway_.ask(std::move(call), [alive = std::weak_ptr(alive_), count,
                                   then = std::move(then)](replica::LeaderAnswer answer) {
        if (alive.expired())
            return;
        count(-1);
        then(std::move(answer));
    });
}

} // namespace dsmsg::front
