// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/queues/dispatch/kinds/Listing.h"

#include <algorithm>

namespace dsmsg::queues {

namespace {

/// Whether the queue is an endpoint that matches `search`. A search that begins with endpointPrefix, which no
/// endpoint's name contains, is a prefix of the queue's name. Any other is a part of the endpoint's name.
bool isEndpointFound(std::string_view queue, std::string_view search)
{
    const std::string_view name = messaging::endpointNameOf(queue);
    return !name.empty() && (search.starts_with(messaging::endpointPrefix) ? queue.starts_with(search)
                                                                           : name.contains(search));
}

} // namespace

bool isAskedFor(const ShowQueues& request, const std::string& name)
{
    const messaging::TokenPtr& principal = request.principal;
    if (request.onlyEndpoints)
        return isEndpointFound(name, request.search) &&
               (!principal || principal->may(messaging::Act::Endpoint, messaging::endpointNameOf(name)));
    return name.contains(request.search) && (!principal || principal->mayList(name));
}

/// Puts disabled endpoints first, then failing ones. Sorting by age misses them: their jobs are delayed.
void putFailingFirst(const ShowQueues& request, std::vector<const TrackedQueue*>& queues,
                     const JobLedger& ledger)
{
    if (request.sort != ShowQueues::Sort::Worst ||
        !(request.onlyEndpoints || request.search.starts_with(messaging::endpointPrefix)))
        return;
    const auto isDisabled = [&](const TrackedQueue* queue) {
        return !ledger.find(queue->name)->rule.disabled.empty();
    };
    const auto isFailing = [&](const TrackedQueue* queue) {
        const QueueHead* head = ledger.find(queue->name);
        return head != nullptr && (!head->rule.disabled.empty() || head->health.failures > 0 ||
                                   queue->count(JobStatus::Dead) > 0);
    };
    std::stable_partition(queues.begin(), std::stable_partition(queues.begin(), queues.end(), isFailing),
                          isDisabled);
}

} // namespace dsmsg::queues
