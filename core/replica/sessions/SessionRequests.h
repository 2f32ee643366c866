// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the MQTT front of a node asks of the cluster.
#pragma once

#include "core/base/Releases.h"
#include "core/messaging/sessions/Unstored.h"
#include "core/replica/Submission.h"
#include "core/state/sessions/RemovedTopics.h"
#include "core/state/sessions/Retained.h"
#include "core/state/sessions/SessionState.h"

namespace dsmsg::replica {

struct ExchangedSessions
{
    messaging::RunReport report;
    Duration timeout{}; ///< a node without an answer for so long must close its connections
    Duration keep{};    ///< the longest expiry of a session
    /// All members run at least this release. A leader of 1.1 may still have a member of 1.0, and then
    /// refuses a batch that follows another or announces a stop.
    Release release = Release::V1_0;
    std::optional<messaging::UnstoredTopics> unstored{}; ///< none: the node's copy is current
    messaging::SessionCounts counts{};
};

/// Applies a batch, unless it is applied already, and reports on its run. A batch without steps is only a
/// heartbeat and writes nothing, unless it opens the run. A retry is safe.
struct ExchangeSessions
{
    using Answer = FromLeader<ExchangedSessions>;
    messaging::SessionSteps batch;
    /// The message of each step that publishes. Shared, because each layer keeps the request for a retry.
    std::shared_ptr<const std::vector<Draft>> messages = std::make_shared<const std::vector<Draft>>();
    std::vector<std::uint64_t> wanted{}; ///< connections whose sessions the report is to have
    messaging::UnstoredBatch unstored{};
    std::uint64_t unstoredKnown = 0; ///< the fingerprint of the topics that the node has
};

/// A page of the retained messages, as applied here.
struct FindRetained
{
    using Answer = messaging::RetainedPage;
    messaging::TopicFilter filter;
    std::string from{};
    std::size_t rowsMax = 1000;
};

/// Topics in which a subscriber has lost unread messages, as applied here.
struct FindLosses
{
    using Answer = std::vector<std::string>;
    std::vector<messaging::UnreadTopics> unread;
};

struct SessionPage
{
    struct Entry
    {
        messaging::SessionHead head;
        std::vector<messaging::Subscription> subscriptions;
        messaging::steps::Progress progress;
    };
    std::vector<Entry> sessions;
    bool more = false;
};

/// A page of the sessions, as applied here.
struct FindSessions
{
    using Answer = SessionPage;
    std::optional<std::string> only; ///< a client id
    std::string after{};
    std::size_t limit = 1;
};

} // namespace dsmsg::replica
