// SPDX-License-Identifier: GPL-3.0-or-later
//
// The way from the front (front/Front.h) to a node. Calls are made from the front's thread and never block;
// answers arrive later in that same thread, those to submissions in batches.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/base/AnswerBudget.h"
#include "core/messaging/topics/FanOut.h"
#include "core/node/Requests.h"
#include "core/node/UnstoredInbox.h"
#include "core/replica/TokenKnowledge.h"

namespace dsmsg::node {

class Gateway
{
public:
    explicit Gateway(std::shared_ptr<AnswerBudget> budget = std::make_shared<AnswerBudget>(),
                     std::shared_ptr<UnstoredInbox> unstored = std::make_shared<UnstoredInbox>())
        : answerBudget_(std::move(budget))
        , unstored_(std::move(unstored))
    {
    }
    virtual ~Gateway() = default;

    AnswerBudget& answerBudget() const { return *answerBudget_; }
    const std::shared_ptr<UnstoredInbox>& unstored() const { return unstored_; }

    /// Sends a request to the node. `answer` is called exactly once, in the calling thread.
    template <class Request>
    void ask(Request request, replica::AnswerTo<Request> answer)
    {
        carry(Pending<Request>{std::move(request), std::move(answer)});
    }

    /// Who receives the outcomes of submit(); called in the front's thread. Set once, before the first
    /// submit.
    virtual void setOutcomeReceiver(std::function<void(std::vector<replica::Outcome>)> receiver) = 0;
    /// Takes any number of submissions at once; each gets exactly one outcome, at the latest after the write
    /// timeout.
    virtual void submit(std::vector<replica::Submission> submissions) = 0;
    /// Hears how far this node has applied and delivered, in the front's thread: soon after the call, then
    /// after every change, several of which may be told as one. Empty: nobody wants to hear, which spares the
    /// front's thread being woken; one call may still be under way to the receiver before.
    virtual void setProgressReceiver(std::function<void(Progress)> receiver) = 0;

    /// The tokens and their rights, as far as this node has applied the log. Any thread.
    virtual std::shared_ptr<const messaging::Access> access() const
    {
        return std::make_shared<const messaging::Access>();
    }
    /// As far as this node has applied the log; null: no queue has a filter. Any thread.
    virtual std::shared_ptr<const messaging::FanOut> fanOut() const { return {}; }
    /// Whether access() is up to date with the cluster. Any thread.
    virtual replica::TokenKnowledge tokenKnowledge() const { return replica::TokenKnowledge::Current; }
    /// The receiver is called in the front's thread when access() or tokenKnowledge() has changed.
    virtual void setAccessReceiver(std::function<void()> /*receiver*/) {}
    /// A time that has certainly been reached, even if `clock` has jumped ahead.
    virtual UnixTime certainTime(const Clock& clock) const { return clock.wall(); }
    /// The node was started with fault injection.
    virtual bool takesFaults() const { return false; }
    /// A client reads messages here, so the state is to be kept fresh (replica/ApplyPacer.h).
    virtual void stateRead() {}
    /// Somebody read from this node's databases what was never written: it stops, and begins anew where
    /// others have its data, as when it finds such a thing itself.
    virtual void damageFound(std::string what) = 0;
    /// The leader, which has no link to this node, has reported that this node was removed. This holds until
    /// the node hears from a leader.
    virtual void removalHeard() {}
    /// The last sequence number this node has applied. Any thread.
    virtual Seq committedSeq() const = 0;
    /// The oldest message that this node keeps; one past the last seq when there is none. Any thread.
    virtual Seq firstSeq() const = 0;
    /// Whether this node may be read, and which cluster numbered its messages. Any thread.
    virtual MembershipStatus membership() const = 0;

private:
    virtual void carry(AnyRequest request) = 0;

    const std::shared_ptr<AnswerBudget> answerBudget_;
    const std::shared_ptr<UnstoredInbox> unstored_;
};

} // namespace dsmsg::node
