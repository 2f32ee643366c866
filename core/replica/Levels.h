// SPDX-License-Identifier: GPL-3.0-or-later
//
// The single check for compatibility between releases. A node stops at an entry of a later release, and a
// leader of an earlier release ignores request fields that it does not know. So a cluster uses a release's
// features only when all its members run that release. The tables of fields say what a request needs.
//
// The features of oldestMember always pass. A leader of this release has raised the level that far, and a
// leader of that release checks forwarded requests against the level itself.
#pragma once

#include <optional>

#include "core/base/Releases.h"
#include "core/replica/Engine.h"
#include "core/replica/forwarding/LeaderRequest.h"

namespace dsmsg::replica {

/// Whether every member knows what `release` has added. A member that is down counts, too.
bool allKnow(Release release, const Engine& engine);
/// Whether a cluster of these members could carry out what has this need.
bool isMetBy(const Need& need, const raft::Configuration& members);
/// The release that all members run at least.
Release releaseOfMembers(const Engine& engine);
/// The formats that the cluster writes now.
const Formats& formatsIn(const Engine& engine);

/// Why the cluster cannot carry this out before it is upgraded; none: it can.
std::optional<Error> whyNotYet(const Need& need, const Engine& engine);
Need needOf(const LeaderRequest& request);
/// A node of release 1.1 ignores the labels of a job. While one is a member, this node does so, too, so that
/// senders go on through an upgrade.
void dropUnknownLabels(Draft& draft, const Engine& engine);

} // namespace dsmsg::replica
