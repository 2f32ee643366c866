// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Gateway of a real node: carries values between the front's thread and the Raft thread by queued calls.
#pragma once

#include <chrono>
#include <memory>

#include <QObject>

#include "core/node/Gateway.h"
#include "core/node/KeptSeqs.h"
#include "core/node/SharedAccess.h"

namespace dsmsg::node {

class FaultController;
class RaftDriver;

class NodeGateway : public QObject, public Gateway
{
    Q_OBJECT
public:
    /// Call it in the front's thread. The arguments outlive the gateway. `faults`: null without injection.
    NodeGateway(RaftDriver& driver, const KeptSeqs& seqs, SharedAccess& access, FaultController* faults,
                std::shared_ptr<AnswerBudget> budget);
    ~NodeGateway() override;

    UnixTime certainTime(const Clock& clock) const override;
    void setOutcomeReceiver(std::function<void(std::vector<replica::Outcome>)> receiver) override;
    void submit(std::vector<replica::Submission> submissions) override;
    void setProgressReceiver(std::function<void(Progress)> receiver) override;
    std::shared_ptr<const messaging::Access> access() const override { return access_.tokens(); }
    std::shared_ptr<const messaging::FanOut> fanOut() const override { return access_.fanOut(); }
    replica::TokenKnowledge tokenKnowledge() const override { return access_.knowledge(); }
    void setAccessReceiver(std::function<void()> receiver) override;
    void stateRead() override;
    void damageFound(std::string what) override;
    void removalHeard() override;
    bool takesFaults() const override { return faults_ != nullptr; }
    Seq committedSeq() const override { return Seq(seqs_.last.load(std::memory_order_acquire)); }
    Seq firstSeq() const override { return Seq(seqs_.first.load(std::memory_order_acquire)); }
    MembershipStatus membership() const override;

private:
    void carry(AnyRequest request) override;

    RaftDriver& driver_;
    const KeptSeqs& seqs_;
    SharedAccess& access_;
    FaultController* const faults_;
    std::function<void(std::vector<replica::Outcome>)> receiver_;
    std::chrono::steady_clock::time_point tellsOfReads_; ///< when the next read is reported
    /// Where answers are posted to. Closures in the Raft thread share it, so that it outlives the gateway if
    /// need be; `alive` is only used in the front's thread.
    struct Mailbox
    {
        QObject context;
        bool alive = true;
    };
    std::shared_ptr<Mailbox> mailbox_;
};

} // namespace dsmsg::node
