// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether a node whose data is damaged may set it aside and be reseeded.
//
// It may hold the last copy of an acknowledged entry: other nodes may be damaged as well, or behind. So there
// must be a leader that a majority of the voters follow without this node, and each of them must have applied
// what this node had made durable. A node that waits for this answer itself follows no leader, so that never
// more than a minority of a cluster sets its data aside.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "core/raft/Configuration.h"

namespace dsmsg::replica {

/// What a damaged node still knows of itself.
struct Promised
{
    struct Log
    {
        Term term; ///< the latest that it voted or answered in
        LogIndex last;
        Term lastTerm; ///< of the entry at `last`
    };

    std::string url;                ///< the URL by which its peers know it
    std::optional<ServerId> server; ///< none: its identity cannot be read
    std::optional<Log> log;         ///< none: its mark file cannot be read
};

/// The status that a peer reports of itself.
struct PeerReport
{
    std::string url; ///< at which it was asked; its cluster may know it by another name
    ServerId server;
    Term term;
    bool leads = false;    ///< and serves: its log has committed all entries committed in earlier terms
    std::string leaderUrl; ///< of the leader that it follows; its own when it leads
    LogIndex applied;
    LogIndex commit;
    bool failed = false; ///< its storage failed
    raft::Configuration members;
};

/// What the node must wait for, as a sentence. Empty: it may set its data aside.
std::string waitsFor(const Promised& own, std::span<const PeerReport> reports);

} // namespace dsmsg::replica
