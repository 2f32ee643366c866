// SPDX-License-Identifier: GPL-3.0-or-later
//
// Applies the Orders for MQTT sessions. They decide which messages their entry stores: those of a superseded
// connection or of a repeated batch are left out, and wills are added. So they are applied before the
// messages.
#pragma once

#include <deque>

#include "core/messaging/Access.h"
#include "core/queues/state/QueueState.h"
#include "core/state/sessions/SessionHolds.h"
#include "core/state/sessions/SessionRows.h"

namespace dsmsg::messaging {

/// The sessions that have given way to others since this node started.
struct DisplacedSessions
{
    std::uint64_t count = 0;
    std::string last{}; ///< a client id
};

/// A summary of the sessions, for the leader's upkeep and for observers.
struct SessionOutlook
{
    SessionCounts counts{};
    bool wasUsed = false;
    std::vector<std::uint64_t> runs{}; ///< that have not ended
    std::optional<UnixTime> due{};     ///< from then on a SessionUpkeep has work
    DisplacedSessions displaced{};
};

class SessionState
{
public:
    /// `queues` outlives this, and writes the rows.
    explicit SessionState(queues::QueueState& queues)
        : queues_(queues)
        , rows_(queues.rows())
    {
    }
    /// Call after the queues are loaded.
    void load();
    const SessionOutlook& outlook() const { return outlook_; }
    const SessionRows& rows() const { return rows_; }
    /// A cache of the rows, which asking changes.
    SessionHolds& sessionHolds() const { return holds_; }
    /// `wanted`: the connections whose sessions the report is to include.
    RunReport report(std::uint64_t run, std::span<const std::uint64_t> wanted) const;

    struct Context
    {
        const Access& access;
        Seq lastSeq;
        std::span<const std::string_view> messages; ///< of the command, encoded
        bool checksShares = true;                   ///< see CommandRules
        bool sparesWills = true;                    ///< same
        bool hasRoom = false;                       ///< the cluster has a room, so offline sessions give way
        bool keepsOwners = true;                    ///< see CommandRules
        bool keepsOwed = true;                      ///< same
    };
    struct Effect
    {
        std::vector<std::string_view> messages; ///< to be stored: views into the command, or into `wills`
        std::map<std::size_t, std::string>
            retainers; ///< the token of each one that is retained, by its position
        std::deque<std::string> wills;
        std::vector<std::string> forgottenQueues;

        /// Null: that message is not retained.
        const std::string* retainerOf(std::size_t position) const
        {
            const auto found = retainers.find(position);
            return found != retainers.end() ? &found->second : nullptr;
        }
    };
    Effect apply(const SessionSteps& order, const Context& context);
    Effect apply(const SessionUpkeep& order, const Context& context);
    /// Call when a message with the retain flag has got its seq. `token` then owns the topic.
    void retain(const MessageView& message, Seq seq, const std::string& token, const Access& access);
    void clearRetained(const std::string& topic);
    void removed(const RemovedMessage& message);

    // --- SessionOwners.cpp ---
    /// Enters all sessions into the OwnerLedger.
    void noteOwners(const Access& access, UnixTime now);
    /// Gives the session of a leaver to the token `heir`, or ends it if that is empty. No will is published.
    /// Returns the queues of the shared subscriptions that have ended.
    std::vector<std::string> handOver(const std::string& client, const std::string& heir,
                                      const Access& access, UnixTime now);

private:
    /// The working state while one Order is applied.
    struct Pass
    {
        const Context& context;
        UnixTime at;
        Duration doubt{};
        bool diskFull = false;
        bool lacksRoom = false;
        std::string_view message{}; ///< of the step; empty: it has none
        std::uint64_t newlyRetained = 0;
        std::map<std::string, std::size_t> newlyRetainedBy{}; ///< by token
        std::size_t willBytes = 0;
        std::size_t passedOver = 0; ///< sessions that displace() has read in vain
        Effect effect{};

        /// Whether a session without a connection has certainly expired.
        bool hasEnded(const SessionHead& head) const;
        bool hasRoomForWill() const;
    };
    using StepResult = std::optional<StepRefusal>;

    void lookAhead();
    /// The session of a connection, from the cache `publishers_`; null: it has none.
    SessionHead* publisherAt(SessionLink link);
    void retime(UnixTime now);
    StepResult carryOut(Pass& pass, SessionLink link, const Step& step);
    StepResult connect(Pass& pass, SessionLink link, const steps::Connect& step);
    StepResult carryOut(Pass& pass, SessionHead& head, const steps::Publish& step);
    StepResult carryOut(Pass& pass, SessionHead& head, const steps::Release& step);
    StepResult carryOut(Pass& pass, SessionHead& head, const Subscription& step);
    StepResult carryOut(Pass& pass, SessionHead& head, const steps::Unsubscribe& step);
    StepResult carryOut(Pass& pass, SessionHead& head, const steps::Progress& step);
    StepResult carryOut(Pass& pass, SessionHead& head, const steps::Disconnect& step);

    StepResult store(Pass& pass, const SessionHead& head, std::string_view encoded, bool retains) const;
    /// Gives the session `before` to a new connection, or ends it. True: it is resumed.
    bool takeOver(Pass& pass, SessionHead& before, const steps::Connect& step);
    /// Ends the offline session that expires first, of those with `filtersMin` subscriptions. It may refuse.
    /// With an `owner`, only its sessions count.
    StepResult displace(Pass& pass, std::uint64_t filtersMin, const SessionOwner* owner = nullptr);
    /// Why the owner may not have one more of that kind; none: it may.
    StepResult charge(const Pass& pass, const SessionOwner& owner, Possession kind, std::size_t used,
                      std::size_t arriving = 0) const;
    /// As charge(), for a session or a subscription. At its share, the owner's own sessions give way.
    StepResult chargeOrDisplace(Pass& pass, const SessionOwner& owner, Possession kind, std::size_t used);
    void noteOwner(const SessionHead& head, const Access& access, UnixTime now);
    /// Whether the client of a session has connected elsewhere since the session's node stopped or died.
    bool hasMovedOn(const SessionHead& head) const;
    // These four need a head that SessionRows::unlist() has taken out of the indexes.
    void goOffline(const Pass& pass, SessionHead& head);
    void publishWill(Pass& pass, SessionHead& head);
    void end(Pass& pass, SessionHead& head);
    /// Publishes the will of an offline session, or ends it, if that is due. A surviving session is indexed.
    void settle(Pass& pass, SessionHead& head);
    void unsubscribe(Pass& pass, SessionHead& head, const Subscription& subscription);
    StepResult admitShare(const Pass& pass, const SessionOwner& owner, const std::string& queue) const;
    bool openQueue(const std::string& name, Seq after);
    Effect finish(Pass& pass);

    queues::QueueState& queues_;
    SessionRows rows_;
    mutable SessionHolds holds_{rows_};
    SessionOutlook outlook_;
    /// The heads of the sessions that have published since a session last began or ended. Only client and
    /// owner are valid.
    std::map<std::pair<std::uint64_t, std::uint64_t>, SessionHead> publishers_;
};

} // namespace dsmsg::messaging
