// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rights that depend on the kind or on the filters of a queue. The front has checked the others.
#pragma once

#include "core/queues/state/JobLedger.h"

namespace dsmsg::queues {

/// Whether the queue counts against the limits of the token.
bool isOwnQueue(const messaging::Token& token, std::string_view queue);
/// Whether the token has the rights that GET /queue/{name}/job asks for.
bool mayFollowJobs(const messaging::Token& token, const QueueHead& queue);
/// Why the token may not read all that the filters of the rule match; empty: it may.
std::string whyNotReadJobs(const messaging::Token& token, const QueueRule& rule);
/// whyNotReadJobs() for the token named `owner`, which owns an endpoint. Empty `owner`: an administrator.
std::string whyNotOwn(const messaging::Access& access, const std::string& owner, const QueueRule& rule);
Error noSuchEndpoint(std::string_view queue);
/// Why the principal may not use this queue: whyNotReadJobs() or noSuchEndpoint().
std::optional<Error> filterDenial(const JobLedger& ledger, const std::string& queue,
                                  const messaging::TokenPtr& principal);

} // namespace dsmsg::queues
