// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node's reports about itself: log lines, events, figures, its status. It belongs to the Raft thread, looks
// at the replica and decides nothing. Observers poll instead of subscribing, so that one that is slow or gone
// costs this thread nothing.
#pragma once

#include <span>

#include "core/base/LogThrottle.h"
#include "core/net/PeerHub.h"
#include "core/node/NodeOptions.h"
#include "core/node/Observer.h"
#include "core/node/Requests.h"
#include "core/node/RoundTrips.h"
#include "core/replica/Replica.h"

namespace dsmsg::node {

struct ApplyReport;

class Reporter final : public replica::Watcher
{
public:
    /// All arguments outlive this object; `self` is this node.
    Reporter(replica::Replica& replica, const net::PeerHub& hub, const NodeOptions& options, ServerId self,
             const Clock& clock, const ApplyReport& found);

    void handle(const GetStatus&, const replica::AnswerTo<GetStatus>& answer) const;
    void handle(const ObserveWish& wish, const replica::AnswerTo<ObserveWish>& answer) const;
    void handle(const HistoryQuery& query, const replica::AnswerTo<HistoryQuery>& answer) const;
    void handle(const TraceQuery& query, const replica::AnswerTo<TraceQuery>& answer) const;

    /// Called each second: adds a row to the history, and warns of slow links or a missing leader.
    void second();
    /// Announces the message that the core processes next, and its sender.
    void hears(ServerId from, const raft::Message& message);
    void sent(const raft::Envelope& envelope, bool onLink)
    {
        observer_.sent(envelope.to, envelope.message, onLink);
    }
    void timeTold(ServerId peer, Duration roundTrip) { roundTrips_.measured(peer, roundTrip); }
    void synced(Duration took);
    void applied(const ApplyReport& report);
    void delivered(std::vector<RecentDelivery> recent) { recent_ = std::move(recent); }
    void backedUp() { disk_.lastBackup = clock_.wall(); }
    void diskIs(const DiskLook& look, const Keeping& keeping);
    void stocksAre(const Stocks& stocks) { stocks_ = stocks; }
    /// The apply thread is asked about once a second. While it owes an answer, it stands still.
    void stateAsked() { askedAt_ = std::min(askedAt_, clock_.now()); }
    void stateAnswered() { askedAt_ = Instant::max(); }
    /// The storage failed.
    void failed(const std::string& why);
    void faultsChanged(std::vector<ActiveFault> active);

    // --- replica::Watcher ---
    void stepped(const raft::Ready& ready) override;
    void noticed(const replica::Notice& notice) override;
    void turnedAway(std::size_t submissions) override { observer_.turnedAway(submissions); }
    void proposed(LogIndex index, Instant since) override { observer_.proposed(index, since, clock_.now()); }

private:
    void tell(const std::vector<raft::Event>& events);
    ObservedEvent eventNow(std::string_view kind, std::string text) const;
    void watchLinks();
    void watchLeader();
    std::string whyNoLeader() const;
    /// The links to the other members.
    std::vector<net::PeerLinkStatus> links() const;
    Duration silenceMax() const;
    MemberHealth healthOf(const raft::Member& member, const raft::Status& status,
                          std::span<const net::PeerLinkStatus> links) const;
    ClusterHealth health(const raft::Status& status) const;
    std::optional<Stall> stall() const;
    std::string slowLinks() const; ///< advice on slow links; empty when they are fast enough
    std::string explain(const raft::Status& status) const;
    std::string explainWaiting(const raft::Status& status) const;
    /// Collects the figures that status, history, metrics and observers have in common.
    void takeSample(Sample& sample) const;
    std::vector<PeerSample> samplePeers(const raft::Status& status) const;

    replica::Replica& replica_;
    const net::PeerHub& hub_;
    const NodeOptions& options_;
    const ServerId self_;
    const Clock& clock_;
    Observer observer_;
    RoundTrips roundTrips_;
    LogThrottle troubles_; ///< for warnings that could repeat with every message or entry
    DiskStatus disk_;
    DiskTrend diskTrend_;
    Stocks stocks_;
    std::vector<ActiveFault> faults_; ///< injected on purpose
    std::vector<RecentDelivery> recent_;
    std::size_t held_ = 0;       ///< messages that wait for their delivery
    Duration slowLinksLogged_{}; ///< the round trip in the last warning
    Instant askedAt_ = Instant::max(); ///< see stateAsked()
    Instant leaderSeen_;         ///< when a leader was last seen; initially, when this node started
    std::optional<ServerId>
        acknowledges_; ///< the sender of the message being processed, if it is an acknowledgement
    bool led_ = false;
    Term ledTerm_;
    std::uint64_t membersVersion_ = UINT64_MAX;
};

} // namespace dsmsg::node
