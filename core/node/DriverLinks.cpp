// SPDX-License-Identifier: GPL-3.0-or-later
//
// The replica's way to other nodes: replica::LinkPort over the PeerHub.
#include "core/messaging/Payload.h"
#include "core/net/Sizes.h"
#include "core/node/RaftDriver.h"

namespace dsmsg::node {

static_assert(messaging::payloadBytesMax == net::payloadBytesMax);

void RaftDriver::send(const raft::Envelope& envelope)
{
    if (!json_.waiting() || !json_.intercept(envelope))
        reporter_.sent(envelope, hub_.send(envelope.to, envelope.message));
}

bool RaftDriver::pass(ServerId to, std::string message)
{
    return hub_.pass(to, {peerMessageFrame, std::move(message)});
}

void RaftDriver::showClock(const timesync::ClockState& clock)
{
    hub_.setClock({clock.run, clock.epoch, clock.anchor});
}

std::vector<replica::PeerVersion> RaftDriver::versions() const
{
    std::vector<replica::PeerVersion> versions;
    for (const net::PeerLinkStatus& peer : hub_.status())
        versions.push_back({peer.url, peer.id, peer.level});
    return versions;
}

} // namespace dsmsg::node
