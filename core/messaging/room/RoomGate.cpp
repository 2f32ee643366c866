// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/room/RoomGate.h"

namespace dsmsg::messaging {

namespace {

std::string_view causeAndRemedy(Holder::Kind holder)
{
    switch (holder) {
    case Holder::Kind::Ordering:
        return "were sent in the last seconds. Send more slowly";
    case Holder::Kind::Bridge:
        return "wait for a bridge. Send again when it has caught up";
    case Holder::Kind::Queue:
        return "are open jobs. Retry when workers have finished some";
    case Holder::Kind::DeadJob:
        return "are dead jobs. Revive or purge them";
    case Holder::Kind::Inbox:
        return "wait in an inbox. Send again when its reader has caught up";
    case Holder::Kind::Retained:
        return "are retained. Clear some of those topics";
    case Holder::Kind::Result:
        return "are done jobs with results, which stay for ten minutes. Retry after that";
    case Holder::Kind::Unclaimed:
        return "wait for their first consumer. Start one, or give such messages a retention rule";
    case Holder::Kind::Session:
        return "wait for an MQTT session. Send again when its device has caught up";
    case Holder::Kind::Ttl:
        return "wait for a consumer until their ttl ends. Start one, or give such messages a shorter ttl";
    case Holder::Kind::Nobody:
        break;
    }
    return "are still needed. Send again later";
}

} // namespace

std::string branchOf(std::string_view recipient, std::size_t levels)
{
    std::size_t end = 0;
    for (std::size_t level = 0; level < levels; ++level) {
        const std::size_t slash = recipient.find('/', end);
        if (slash == std::string_view::npos || level == branchLevelsMax)
            return {};
        end = slash + 1;
    }
    return std::string(recipient.substr(0, end)) + '#';
}

const RoomGate::Accounts::value_type* RoomGate::itemOf(std::string_view recipient) const
{
    return findNarrowest(recipient, [this](std::string_view name) {
        const auto found = accounts.find(name);
        return found != accounts.end() ? &*found : nullptr;
    });
}

std::string RoomGate::refusal(std::string_view recipient) const
{
    if (isFullOfIds)
        return "the ids of removed messages fill the room of the cluster. Enlarge it with dsmsg room "
               "SIZE, or forget ids sooner with dsmsg retention set --forget-ids-after";
    const auto* account = itemOf(recipient);
    if (account == nullptr)
        return refusesUnlisted
                   ? "the room of the cluster is full of needed messages to many recipients, and accepts "
                     "no new recipient. dsmsg room shows who holds them"
                   : "";
    if (!account->second)
        return {};
    return "the room of the cluster is full, and the messages to \"" + account->first + "\" " +
           std::string(causeAndRemedy(*account->second)) + "; dsmsg room shows or enlarges the room";
}

} // namespace dsmsg::messaging
