// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/Cancellations.h"

#include <vector>

namespace dsmsg::front {

queues::Cancellation Cancellations::watch(ConnectionId connection, const PrincipalPtr& principal)
{
    auto& flag = flags_[{connection, principal}];
    if (!flag)
        flag = std::make_shared<std::atomic<bool>>(false);
    return flag;
}

void Cancellations::guard(const Connection& connection, PrincipalPtr principal,
                          std::weak_ptr<const void> stream)
{
    streams_.emplace(connection.id, Stream{connection.transport, std::move(principal), std::move(stream)});
}

void Cancellations::left(ConnectionId connection)
{
    auto flag = flags_.lower_bound({connection, nullptr});
    for (; flag != flags_.end() && flag->first.first == connection; flag = flags_.erase(flag))
        flag->second->store(true);
    streams_.erase(connection);
}

void Cancellations::revoke(const std::function<bool(const Principal&)>& isRevoked)
{
    std::erase_if(flags_, [&](const auto& entry) {
        const auto& [key, flag] = entry;
        flag->store(key.second && isRevoked(*key.second));
        return flag->load() || flag.use_count() == 1;
    });
    std::erase_if(streams_, [](const auto& entry) { return entry.second.alive.expired(); });
    std::vector<Connection> revoked; // closing one calls left()
    for (const auto& [id, stream] : streams_) {
        if (isRevoked(*stream.principal))
            revoked.push_back({stream.transport, id});
    }
    for (const Connection& connection : revoked)
        connection.transport.disconnect(connection.id);
}

} // namespace dsmsg::front
