// SPDX-License-Identifier: GPL-3.0-or-later
//
// Collects the writes of one turn of the event loop and hands them to the node in one call, because crossing
// to the Raft thread and committing cost the same for one message as for hundreds. Bounds what waits. Every
// write goes through here, whether it is alone in its request, one of a batch or one of a WebSocket's window:
// each submission has a receiver, which turns the outcome into its own kind of answer.
//
// While several tokens write, each has an even share in flight, and the rest of its messages waits here.
// Messages that many queues take are passed on in slices, also if their sender is alone.
#pragma once

#include <QObject>
#include <deque>
#include <map>
#include <vector>

#include "core/front/Limits.h"
#include "core/front/SlotTable.h"
#include "core/front/shares/Accounts.h"
#include "core/front/shares/FairWindow.h"
#include "core/node/Gateway.h"

namespace dsmsg::front {

/// Accepted, Redirected, Unavailable or Denied.
using replica::SendResult;

/// Where an outcome belongs. What the numbers mean is the receiver's affair.
struct ReplyTag
{
    std::uint64_t owner = 0;
    std::uint64_t number = 0;
};

struct Settled
{
    ReplyTag tag;
    std::size_t bytes = 0; ///< of the payload
    const SendResult& result;
};

class OutcomeReceiver
{
public:
    virtual ~OutcomeReceiver() = default;
    /// Exactly once per submission; within submit() when too much is waiting.
    virtual void settled(const Settled& one) = 0;
};

class SubmissionQueue final : public QObject
{
    Q_OBJECT

public:
    /// Both must outlive the queue.
    SubmissionQueue(node::Gateway& gateway, const Limits& limits);

    /// `receiver` must live as long as the queue may deliver outcomes.
    void submit(replica::Submission&& submission, OutcomeReceiver& receiver, ReplyTag tag,
                const Account* account = nullptr);

    std::size_t waiting() const { return waiting_.size(); }
    std::size_t waitingBytes() const { return waitingBytes_; }
    std::uint64_t refused() const { return refused_; } ///< since start, at the bound

private:
    struct Waiting
    {
        OutcomeReceiver* receiver = nullptr;
        ReplyTag tag;
        std::size_t bytes = 0;
        bool keepsFirst = false;   ///< Draft::keepFirst
        std::uint64_t account = 0; ///< its number, or that of the clients without one; 0: it is in no party
        FairWindow::Time since{}; ///< when it was held back, and later when it was passed on; only in a party
        std::uint64_t copies = 0; ///< see messaging::FanOut
    };
    /// The pending messages of one account.
    struct Party
    {
        std::size_t messages = 0;
        std::size_t bytes = 0;
        std::size_t inFlight = 0; ///< the cost of its messages that are not held back
        std::uint64_t copies = 0; ///< of the same messages
        std::deque<replica::Submission> held;
    };

    std::string whyNoRoom(std::size_t bytes, const Account* account) const;
    std::size_t share(FairWindow::Time now);
    /// Counts the message as in flight, unless that would exceed the party's `share` or a slice.
    bool admit(Party& party, const Waiting& waiting, std::size_t share);
    void passOn(replica::Submission&& submission);
    void passOnHeld();
    void settle(replica::CorrelationId token, const SendResult& result);
    void flush();
    void receive(const std::vector<replica::Outcome>& outcomes);

    node::Gateway& gateway_;
    const Limits& limits_;
    std::vector<replica::Submission> collected_; ///< of this turn
    SlotTable<Waiting> waiting_;                 ///< by token
    std::size_t waitingBytes_ = 0;
    std::map<std::uint64_t, Party> parties_; ///< by the number of their account
    std::size_t holding_ = 0;                ///< parties with messages that are held back
    FairWindow window_;
    std::shared_ptr<const messaging::FanOut> fanOut_; ///< as of the beginning of this turn
    std::uint64_t copies_ = 0;                        ///< in flight, of all parties
    std::uint64_t refused_ = 0;
    std::optional<std::pair<OutcomeReceiver*, std::uint64_t>> refusedOwner_; ///< last refused in this turn
};

} // namespace dsmsg::front
