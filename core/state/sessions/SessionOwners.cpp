// SPDX-License-Identifier: GPL-3.0-or-later
//
// The part of SessionState that charges sessions to their owners, and takes them from those that have left.
#include "core/state/sessions/SessionState.h"

namespace dsmsg::messaging {

SessionState::StepResult SessionState::charge(const Pass& pass, const SessionOwner& owner, Possession kind,
                                              std::size_t used, std::size_t arriving) const
{
    const auto why = pass.context.keepsOwners
                         ? queues_.owners().refusal(pass.context.access, owner.token, kind, used, arriving)
                         : std::nullopt;
    if (!why)
        return std::nullopt;
    return why->kind == Error::Kind::OverLimit ? StepRefusal::OverLimit : StepRefusal::LimitReached;
}

SessionState::StepResult SessionState::chargeOrDisplace(Pass& pass, const SessionOwner& owner,
                                                        Possession kind, std::size_t used)
{
    return charge(pass, owner, kind, used) ? displace(pass, kind == Possession::Session ? 0 : 1, &owner)
                                           : std::nullopt;
}

void SessionState::noteOwner(const SessionHead& head, const Access& access, UnixTime now)
{
    const Thing thing{Possession::Session, head.client};
    queues_.owners().give(thing, head.owner.token, access, now);
    queues_.owners().setParts(thing, head.filters);
}

void SessionState::noteOwners(const Access& access, UnixTime now)
{
    for (auto head = rows_.headAfter({}); head; head = rows_.headAfter(head->client))
        noteOwner(*head, access, now);
}

std::vector<std::string> SessionState::handOver(const std::string& client, const std::string& heir,
                                                const Access& access, UnixTime now)
{
    auto head = rows_.head(client);
    if (!head) {
        queues_.owners().release({Possession::Session, client});
        return {};
    }
    const Context context{access, {}, {}};
    Pass pass{context, now};
    publishers_.clear();
    rows_.unlist(*head);
    if (head->link.run != 0) {
        rows_.setSuperseded(head->link, true);
        goOffline(pass, *head);
    }
    if (std::exchange(head->willDelay, std::nullopt))
        rows_.takeWill(*head);
    if (heir.empty() || head->expiry <= Duration::zero()) {
        end(pass, *head);
    } else {
        head->owner = {heir};
        rows_.put(*head);
        noteOwner(*head, access, now);
    }
    return finish(pass).forgottenQueues;
}

} // namespace dsmsg::messaging
