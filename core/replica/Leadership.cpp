// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Leadership.h"

#include <algorithm>

#include "core/base/Assert.h"
#include "core/messaging/Command.h"

namespace dsmsg::replica {

namespace {

constexpr const char* comparesClocks =
    "the leader has just started and still compares its clock with the others; "
    "try again in a moment";

Unavailable rejected(std::string reason, bool diskFull = false)
{
    return {Unavailable::Fate::Rejected, std::move(reason), diskFull, {}, {}};
}

/// For as long as an election takes, or less.
Unavailable notNow(std::string reason)
{
    Unavailable unavailable = rejected(std::move(reason));
    unavailable.passing = true;
    return unavailable;
}

} // namespace

const raft::Member* Leadership::leader() const
{
    return engine_.core().configuration().find(engine_.core().leader());
}

/// For a node that was removed: one of those who were members then. Clients that have only old addresses find
/// the cluster by it. Another one each second, as this one may be gone, too.
const raft::Member* Leadership::whoKnowsTheLeader() const
{
    std::vector<const raft::Member*> voters;
    for (const raft::Member& member : engine_.core().configuration().members) {
        if (member.role == raft::MemberRole::Voter && member.server != identity_.server)
            voters.push_back(&member);
    }
    const auto second = static_cast<std::size_t>(engine_.now().time_since_epoch() / std::chrono::seconds(1));
    return voters.empty() ? nullptr : voters[second % voters.size()];
}

std::optional<Leadership::Elsewhere> Leadership::notLeading() const
{
    if (engine_.stopped())
        return rejected(engine_.whyStopped());
    if (leads())
        return std::nullopt;
    if (const raft::Member* member = leader(); member != nullptr && !member->url.empty())
        return Redirected{member->url};
    const raft::Status status = engine_.core().status(engine_.now());
    if (const raft::Member* other = status.removed || removalHeard_ ? whoKnowsTheLeader() : nullptr)
        return Redirected{other->url};
    return notNow(status.explain.empty() ? "no leader is known yet" : status.explain);
}

std::optional<Leadership::Elsewhere> Leadership::cannotServe(raft::Cost cost) const
{
    if (auto elsewhere = notLeading())
        return elsewhere;
    const raft::DiskSpace& space = engine_.space();
    if (space.sufficient || (space.scarce && cost != raft::Cost::Grows))
        return std::nullopt;
    return rejected("the leader's disk is full: less than its reserve of " +
                        std::to_string(settings_.diskReserveBytes) +
                        " bytes is free, and no other node could take over. Free some space" +
                        (space.scarce ? ", or keep fewer messages (dsmsg retention)" : ""),
                    true);
}

std::optional<Leadership::Elsewhere> Leadership::cannotTakeMessages() const
{
    if (auto elsewhere = cannotServe(raft::Cost::Grows))
        return elsewhere;
    // Before it serves, what earlier leaders stamped is not known here, and a message may be stamped before
    // it.
    if (!engine_.core().serving())
        return inWords(raft::Refusal::NotReady);
    if (!time_.mayStamp())
        return notNow(comparesClocks);
    return std::nullopt;
}

std::optional<std::variant<Redirected, Error>> Leadership::cannotOrder() const
{
    if (const auto elsewhere = cannotServe(raft::Cost::Nothing)) {
        if (const auto* redirected = std::get_if<Redirected>(&*elsewhere))
            return *redirected;
        const auto& refusal = std::get<Unavailable>(*elsewhere);
        return Error{refusal.diskFull ? Error::Kind::DiskFull : Error::Kind::Busy, refusal.reason};
    }
    // An earlier leader's orders may not be applied yet.
    if (!engine_.core().serving() || !time_.mayStamp())
        return Error{Error::Kind::Busy, inWords(raft::Refusal::NotReady).reason};
    return std::nullopt;
}

Unavailable Leadership::inWords(raft::Refusal refusal)
{
    switch (refusal) {
    case raft::Refusal::NotLeader:
        return notNow("the leader stepped down before it took the message");
    case raft::Refusal::NotReady:
        return notNow("the new leader is not serving yet; try again in a moment");
    case raft::Refusal::Busy:
        return rejected("too many messages wait for a quorum; try again later");
    case raft::Refusal::HandingOver:
        return notNow("leadership is being handed over; try again in a moment");
    case raft::Refusal::DiskFull:
        break;
    }
    return rejected(
        "of the nodes that answer, too few have their reserve of disk space free. Free some space "
        "there, or keep fewer messages (dsmsg retention)",
        true);
}

std::string Leadership::encode(std::span<const messaging::Message> messages, UnixTime watermark,
                               std::span<const messaging::Order> orders) const
{
    const bool summed = engine_.core().configuration().level >= raft::summedSince;
    return messaging::encodeBatch(messages, watermark, orders, summed ? messaging::summedVersion : 0);
}

void Leadership::propose(const std::vector<messaging::Message>& messages, raft::Awaits awaits,
                         const Taken& taken)
{
    const UnixTime watermark = pacer_.next(stamp());
    raft::Ready ready = engine_.step(raft::Propose{encode(messages, watermark), raft::Cost::Grows, awaits});
    DSMSG_ASSERT(ready.proposed.has_value(), "the core did not answer a proposal");
    if (std::holds_alternative<raft::Proposed>(*ready.proposed))
        pacer_.proposed(watermark);
    taken(*ready.proposed);
    engine_.handle(std::move(ready));
}

std::optional<raft::Proposed> Leadership::propose(const std::vector<messaging::Order>& orders,
                                                  UnixTime watermark)
{
    // What orders do to messages counts from what is certainly past; a watermark alone does nothing to them.
    watermark = std::max(watermark, pacer_.next(orders.empty() ? stamp() : certainNow()));
    const bool removes = std::ranges::any_of(orders, [](const messaging::Order& order) {
        return std::holds_alternative<messaging::Removal>(order);
    });
    return append(encode({}, watermark, orders), watermark,
                  removes ? raft::Cost::Frees : raft::Cost::Nothing);
}

std::optional<raft::Proposed> Leadership::propose(const std::vector<messaging::Message>& messages,
                                                  const std::vector<messaging::Order>& orders)
{
    if (messages.empty())
        return propose(orders);
    const UnixTime watermark = pacer_.next(stamp());
    return append(encode(messages, watermark, orders), watermark, raft::Cost::Grows);
}

std::optional<raft::Proposed> Leadership::append(std::string command, UnixTime watermark, raft::Cost cost)
{
    raft::Ready ready = engine_.step(raft::Propose{std::move(command), cost});
    std::optional<raft::Proposed> at;
    if (ready.proposed) {
        if (const auto* proposed = std::get_if<raft::Proposed>(&*ready.proposed)) {
            at = *proposed;
            pacer_.proposed(watermark);
        }
    }
    engine_.handle(std::move(ready));
    return at;
}

void Leadership::removalHeard()
{
    if (engine_.stopped() || engine_.core().leader() || std::exchange(removalHeard_, true))
        return;
    engine_.ports().watcher.noticed(
        {Severity::Warning, "member_removed",
         "This node was removed from the cluster while it was away, as the leader "
         "says."});
}

} // namespace dsmsg::replica
