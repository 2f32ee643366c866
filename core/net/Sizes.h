// SPDX-License-Identifier: GPL-3.0-or-later
//
// The size limits of a peer link. Log entries and snapshot pieces hold whole messages, so these limits also
// bound the size of a message.
#pragma once

#include <cstddef>

namespace dsmsg::net {

/// The greatest payload of a message that nodes can send each other. A greater --max-payload-bytes counts as
/// this.
inline constexpr std::size_t payloadBytesMax = 64u << 20;
/// The largest frame: the largest payload, plus room for the message's names and the framing.
inline constexpr std::size_t frameBytesMax = payloadBytesMax + (1u << 20);

} // namespace dsmsg::net
