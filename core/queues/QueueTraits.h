// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the three kinds of queue differ in what every node does with them. General code asks these traits, and
// names no kind. What only a leader decides differently is behind dispatch/QueueKind.h.
#pragma once

#include "core/messaging/sessions/Steps.h"
#include "core/queues/JobTypes.h"

namespace dsmsg::queues {

/// The defaults are those of a plain queue.
struct QueueTraits
{
    /// What creates such a queue.
    enum class Origin : std::uint8_t
    {
        FirstUse,    ///< any take or setting
        Request,     ///< only a request to create it, whose answer a person awaits
        Subscription ///< its first subscriber; the queue ends with the last one
    };

    std::string_view noun = "queue";
    Origin origin = Origin::FirstUse;
    /// The name under which workers take and settle the jobs of all such queues together. Empty: there is
    /// none.
    std::string_view pool{};
    bool listsAttempts = false;        ///< every attempt is stored, and counts in QueueHead::health
    bool keepsJobsOnNewFilter = false; ///< otherwise the queue begins anew
    bool rerunEndsBackoff = false;     ///< otherwise a rerun leaves a job alone that awaits a retry
    bool warnsOfExpiry = true;         ///< the operator is told when an open job reaches its ttl
    bool namesOwner = false;           ///< its rule names the token by whose rights it works

    bool isPooled() const { return !pool.empty(); }
};

inline constexpr QueueTraits plainTraits{};
inline constexpr QueueTraits shareTraits{.origin = QueueTraits::Origin::Subscription, .warnsOfExpiry = false};
inline constexpr QueueTraits endpointTraits{.noun = "endpoint",
                                            .origin = QueueTraits::Origin::Request,
                                            .pool = messaging::endpointPool,
                                            .listsAttempts = true,
                                            .keepsJobsOnNewFilter = true,
                                            .rerunEndsBackoff = true,
                                            .namesOwner = true};

inline bool isPool(std::string_view name)
{
    return name == messaging::endpointPool;
}

inline bool concernsEndpoints(std::string_view name)
{
    return isPool(name) || name.starts_with(messaging::endpointPrefix);
}

/// The traits of a name in a request: of a pool, or of a queue that need not exist.
inline const QueueTraits& traitsOf(std::string_view name)
{
    if (concernsEndpoints(name))
        return endpointTraits;
    return name.starts_with(messaging::sharePrefix) ? shareTraits : plainTraits;
}

/// The traits of a stored queue. Release 1.0 could make a plain queue under a name of endpoints.
inline const QueueTraits& traitsOf(std::string_view name, const QueueRule& rule)
{
    if (rule.isEndpoint())
        return endpointTraits;
    return name.starts_with(messaging::sharePrefix) ? shareTraits : plainTraits;
}

} // namespace dsmsg::queues
