// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether the tokens in this node's state are those of the cluster. A node that was emptied, is joining or
// was away cannot tell from its own state: without the entry that made the first token it looks open, and
// without a revocation it admits the revoked token. So it asks each new leader, until it has caught up with
// the answer.
//
// A member that reaches no leader goes by its own state after a short wait, as a member that is cut off does:
// that state has no message that was sent after the tokens changed.
#pragma once

#include "core/replica/Engine.h"
#include "core/replica/Part.h"
#include "core/replica/TokenKnowledge.h"
#include "core/replica/forwarding/PeerMessage.h"

namespace dsmsg::replica {

class TokenWatch final : public Part
{
public:
    TokenWatch(Engine& engine, ServerId self, const raft::Restored& log);

    TokenKnowledge knowledge() const;
    void received(ServerId from, const TokensAsked& asked);
    void received(ServerId from, const TokensTold& told);
    void met(ServerId peer);

    void stepped(const raft::Ready& ready) override;
    void applied(const StateReport& report) override;
    Instant deadline() const override { return std::min(asksAt_, waitEnds()); }
    void timePassed() override;
    void stop(const std::string&) override { waits_ = false; }

private:
    Instant waitEnds() const;
    bool hasOwnState() const;
    void findAdmission(const raft::LogBase& base);
    void findAdmission(const std::vector<raft::EntryPtr>& entries);
    TokensTold own() const { return {engine_.applied().index, access_->fingerprint()}; }

    Engine& engine_;
    const ServerId self_;
    const Instant started_;
    std::shared_ptr<const messaging::Access> access_ = std::make_shared<const messaging::Access>();
    std::optional<TokensTold> told_; ///< the latest answer of a leader, which may be this node
    ServerId leader_;                ///< the leader that is being asked
    LogIndex admitted_;              ///< the first configuration in the log that names this node; 0: none
    Instant asksAt_ = Instant::max();
    bool waits_ = true; ///< for the first answer
    bool metPeer_ = false;
};

} // namespace dsmsg::replica
