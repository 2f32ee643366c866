// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rights that depend on the kind or on the filters of a queue. The front has checked the others.
#pragma once

#include "core/queues/state/QueueState.h"

namespace dsmsg::queues {

/// Whether the token has the rights that GET /queue/{name}/job asks for.
bool mayFollowJobs(const messaging::Token& token, const QueueHead& queue);
/// The same by the name of a queue, which need not exist. A client without a token may follow all.
bool mayFollowJobs(const QueueState& queues, const std::string& queue, const messaging::TokenPtr& principal);
/// Why the token may not read all that the filters of the rule match; empty: it may.
std::string whyNotReadJobs(const messaging::Token& token, const QueueRule& rule);
/// whyNotReadJobs() for the token named `owner`, which owns an endpoint. Empty `owner`: an administrator.
std::string whyNotOwn(const messaging::Access& access, const std::string& owner, const QueueRule& rule);
/// Whether the queue is the endpoint of a revoked token, which a customer with the same rights must not see.
bool isHiddenOrphan(const QueueState& queues, std::string_view queue, const messaging::TokenPtr& principal);
Error noSuchEndpoint(std::string_view queue);
/// Why the principal may not use this queue: whyNotReadJobs() or noSuchEndpoint().
std::optional<Error> filterDenial(const QueueState& queues, const std::string& queue,
                                  const messaging::TokenPtr& principal);
/// Why the principal may not cancel or retry the flow.
std::optional<Error> flowDenial(const QueueState& queues, const Flow& flow,
                                const messaging::TokenPtr& principal);

} // namespace dsmsg::queues
