// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/GraphPublishing.h"

namespace dsmsg::front {

namespace {

SendResult sendResultOf(const Failure& failure)
{
    using Cause = replica::Denied::Cause;
    using Fate = replica::Unavailable::Fate;
    switch (failure.code) {
    case Code::NotLeader:
        return replica::Redirected{failure.text};
    case Code::Invalid:
    case Code::TooLarge:
        return replica::Denied{Cause::Invalid, failure.text};
    case Code::Unauthenticated:
        return replica::Denied{Cause::Unauthenticated, failure.text};
    case Code::Forbidden:
        return replica::Denied{Cause::Forbidden, failure.text};
    case Code::Conflict:
    case Code::NeedsUpgrade:
        return replica::Denied{Cause::Conflict, failure.text};
    case Code::NoRoom:
    case Code::LimitReached:
        return replica::Denied{Cause::NoRoom, failure.text};
    default:
        return replica::Unavailable{failure.code == Code::Unavailable ? Fate::Unknown : Fate::Rejected,
                                    failure.text,
                                    failure.code == Code::DiskFull,
                                    {},
                                    {},
                                    false,
                                    failure.code};
    }
}

} // namespace

void publishGraph(const Client& client, std::vector<replica::Draft> drafts, replica::AckLevel ack,
                  OutcomeReceiver& receiver, ReplyTag tag)
{
    std::vector<std::size_t> sizes;
    sizes.reserve(drafts.size());
    for (const replica::Draft& draft : drafts)
        sizes.push_back(messaging::carriedBytes(draft));
    Then<replica::SentGraph> then = [&receiver, tag, sizes](Outcome<replica::SentGraph> outcome) {
        auto* graph = std::get_if<replica::SentGraph>(&outcome);
        for (std::size_t i = 0; i < sizes.size(); ++i) {
            const SendResult result = graph != nullptr ? SendResult(std::move(graph->messages[i]))
                                                       : sendResultOf(std::get<Failure>(outcome));
            receiver.settled({{tag.owner, tag.number + i}, sizes[i], result});
        }
    };
    if (ack == replica::AckLevel::All)
        return then(
            Failure{Code::Invalid, "a graph of jobs is acknowledged by a majority; leave out ack=all"});
    const bool isFromJob = std::ranges::all_of(drafts, &replica::Draft::fromJob);
    client.administer(replica::SendGraph{std::move(drafts), isFromJob}, std::move(then));
}

} // namespace dsmsg::front
