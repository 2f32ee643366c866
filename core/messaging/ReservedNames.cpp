// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/ReservedNames.h"

#include <algorithm>

#include "core/messaging/jobs/Endpoint.h"
#include "core/messaging/sessions/Steps.h"

namespace dsmsg::messaging {

std::string whyReserved(const Access& access, const Token* token, std::string_view recipient)
{
    if (recipient == auditRecipient)
        return "nobody may send to " + std::string(recipient) + ", which is the cluster's audit log";
    if (recipient.starts_with(systemPrefix) && !filterMatches(bridgeStates, recipient))
        return "the topics under $SYS are reserved for the broker; choose another";
    const auto namesIt = [recipient](const Grant& grant) {
        return grant.act == Act::Administer ||
               ((grant.act == Act::Send || grant.act == Act::Publish) && grant.names == recipient);
    };
    if (token != nullptr && getsNotices(recipient) && std::ranges::none_of(token->grants, namesIt))
        return "the cluster reports on its endpoints to " + std::string(recipient) +
               "; to send there, a token needs a right with exactly that name";
    if (recipient.starts_with(sharePrefix) || recipient.starts_with(endpointPrefix) ||
        recipient == endpointPool)
        return "the cluster's own queues have names like " + std::string(recipient) +
               "; send to a topic that the queue's filter selects";
    const TokenPtr hook = token != nullptr && token->hook ? nullptr : access.exclusiveHookOf(recipient);
    if (!hook)
        return {};
    return "only the hook \"" + std::string(hook->hookName()) + "\" may send to " + std::string(recipient) +
           "; choose another recipient, or ask an administrator (dsmsg hook set)";
}

} // namespace dsmsg::messaging
