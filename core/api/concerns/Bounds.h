// SPDX-License-Identifier: GPL-3.0-or-later
//
// The limits of a node and of its cluster, with what is in use of each. Metrics and concerns show this list.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace dsmsg::node {
struct NodeStatus;
} // namespace dsmsg::node

namespace dsmsg::messaging {
class MessageReader;
} // namespace dsmsg::messaging

namespace dsmsg::api {

struct Services;

struct Bound
{
    std::string_view name;
    std::uint64_t used = 0;
    std::uint64_t limit = 0;
    std::string_view remedy{};
    bool isOfNode = false;                  ///< each node has this limit for itself
    std::optional<std::uint64_t> refused{}; ///< refusals at this limit since the start; none: not counted
};

std::vector<Bound> boundsOf(const node::NodeStatus& node, const Services& services,
                            messaging::MessageReader& reader);

} // namespace dsmsg::api
