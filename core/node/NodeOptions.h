// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <QString>

#include "core/base/Clock.h"
#include "core/messaging/Allowance.h"
#include "core/net/PeerHub.h"
#include "core/replica/Settings.h"

namespace dsmsg::node {

/// Fixed at start. Every URL is normalised (net::normaliseUrl).
struct NodeOptions : replica::Settings
{
    std::string id;
    std::string host;
    std::uint16_t port = 0;
    std::string advertiseUrl;
    std::vector<std::string> peerUrls; ///< the others, sorted, without the own URL
    std::vector<std::string> joinUrls; ///< nodes of the cluster to join; none: form one with the peers
    /// --join names this node and others, its peers. They found a cluster only if all are empty.
    bool isFounder() const { return !peerUrls.empty() && !joinUrls.empty(); }
    /// Others hold the data too, so that this node may begin anew when its own is damaged.
    bool hasOthers() const { return !peerUrls.empty() || !joinUrls.empty(); }
    QString dataDirectory;
    bool faultInjection = false; ///< /faults is there, and the databases go through a FaultVfs
    messaging::SharedLimits sharedLimits =
        messaging::usualSharedLimits(); ///< lower ones are a fault to inject
    std::string secret;          ///< empty: peer links are not authenticated, the raft JSON routes refuse
    std::string oldSecret;       ///< also accepted while the cluster changes its secret; empty: none
    /// Other machines need no token while the cluster has none, and their nodes need no secret.
    bool allowsAnonymous = false;

    std::shared_ptr<const net::TlsIdentity> tls{}; ///< of links to and from peers; null: in the clear
    /// After a failed TLS handshake, other machines are called in the clear. Whoever can break a handshake
    /// then reads secrets, so --tls optional must be given by name.
    bool fallsBackToClear = false;
    bool sessionsHold = true; ///< see queues::QueueLimits
    net::PeerHub::Timings peers;
    Milliseconds scrubInterval{1000}; ///< in which about 1 MB of each database is checked
};

} // namespace dsmsg::node
