// SPDX-License-Identifier: GPL-3.0-or-later
//
// Knows the leader, and proposes entries when this node leads: checks whether a proposal is allowed, stamps
// it and appends it. Every entry carries the watermark of delivery.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/messaging/Orders.h"
#include "core/replica/DeliveryPacer.h"
#include "core/replica/Engine.h"
#include "core/replica/Part.h"
#include "core/replica/Requests.h"
#include "core/replica/Settings.h"

namespace dsmsg::replica {

class Leadership final : public Part
{
public:
    Leadership(Engine& engine, Timekeeper& time, const raft::Identity& identity, const Settings& settings)
        : engine_(engine)
        , time_(time)
        , identity_(identity)
        , settings_(settings)
        , pacer_(settings.orderingWindow)
    {
    }

    /// Null when none is known.
    const raft::Member* leader() const;
    bool leads() const { return engine_.core().role() == raft::Role::Leader; }

    using Elsewhere = std::variant<Redirected, Unavailable>;
    static SendResult asResult(const Elsewhere& why)
    {
        return std::visit([](const auto& reason) { return SendResult(reason); }, why);
    }
    /// Why this node cannot be asked what only a leader does; none: it leads.
    std::optional<Elsewhere> notLeading() const;
    /// As notLeading(), and also refuses if the disk has no room for an entry of that cost.
    std::optional<Elsewhere> cannotServe(raft::Cost cost) const;
    /// Why the disks of this leader or of a majority take no such entry; none: they do, or it does not lead.
    std::optional<Unavailable> lackOfRoom(raft::Cost cost) const;
    /// As cannotServe() for the messages of workers, and also refuses while this leader does not serve yet or
    /// may not stamp messages.
    std::optional<Elsewhere> cannotTakeMessages() const;
    /// Why this node cannot propose a command (messaging::Order); none: it can.
    std::optional<std::variant<Redirected, Error>> cannotOrder() const;
    /// Turns the result of cannotOrder() into the answer to a request.
    template <class Value>
    static FromLeader<Value> refused(const std::variant<Redirected, Error>& why)
    {
        return std::visit([](const auto& reason) { return FromLeader<Value>(reason); }, why);
    }
    static Error notServing();
    static Unavailable inWords(raft::Refusal refusal);

    /// The stamp for new messages (Timekeeper.h).
    UnixTime stamp() const { return time_.stamp(engine_.applied().newestReceive); }
    /// Whether this node may stamp messages (Timekeeper.h).
    bool mayStamp() const { return time_.mayStamp(); }
    UnixTime certainNow() const { return time_.certainNow(engine_.applied().newestReceive); }

    /// Receives the new entry or the refusal. It is called before any effect of the proposal.
    using Taken = std::function<void(const std::variant<raft::Proposed, Unavailable>&)>;
    void propose(const std::vector<messaging::Message>& messages, std::span<const messaging::Order> orders,
                 raft::Cost cost, raft::Awaits awaits, const Taken& taken);
    /// Proposes an entry without messages, which moves the watermark at least to `watermark`. None: refused.
    std::optional<raft::Proposed> propose(const std::vector<messaging::Order>& orders,
                                          UnixTime watermark = UnixTime::min());
    /// Proposes the messages and commands of queues in one entry, which may use the reserve (Cost::Drains).
    std::optional<raft::Proposed> propose(const std::vector<messaging::Message>& messages,
                                          const std::vector<messaging::Order>& orders);
    /// Proposes messages and commands in one entry, and returns the reason if that is refused.
    std::variant<raft::Proposed, Unavailable> offer(const std::vector<messaging::Message>& messages,
                                                    const std::vector<messaging::Order>& orders);
    /// The cluster time from which an entry with only a watermark would deliver a message.
    std::optional<UnixTime> deliveryDue() const { return pacer_.due(); }

    /// The leader, which has no link to this node, has reported that this node was removed.
    void removalHeard();
    bool removed() const { return removalHeard_; }

    void stepped(const raft::Ready&) override { removalHeard_ = removalHeard_ && !engine_.core().leader(); }
    void leadershipChanged() override { pacer_.restart(); }
    void applied(const StateReport& report) override
    {
        pacer_.applied(report.state.delivery.watermark, report.oldestHeld);
    }

private:
    const raft::Member* whoKnowsTheLeader() const;
    std::string encode(std::span<const messaging::Message> messages, UnixTime watermark,
                       std::span<const messaging::Order> orders = {}) const;
    /// All proposals go through here. Refuses a command that a node could not receive or apply.
    void append(raft::Propose proposal, UnixTime watermark, const Taken& taken);
    std::optional<raft::Proposed> append(std::string command, UnixTime watermark, raft::Cost cost);
    Result<void> check(std::string_view command) const;

    Engine& engine_;
    Timekeeper& time_;
    const raft::Identity& identity_;
    const Settings& settings_;
    DeliveryPacer pacer_;
    bool removalHeard_ = false; ///< until a leader is heard
};

} // namespace dsmsg::replica
