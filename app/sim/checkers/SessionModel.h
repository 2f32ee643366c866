// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the committed log says about MQTT sessions, in plain maps. It has no tokens, and no limit but the
// room: the clients of the simulator are vouched for, and few.
#pragma once

#include <algorithm>
#include <map>
#include <set>

#include "core/messaging/Command.h"
#include "core/messaging/sessions/Steps.h"
#include "core/raft/Raft.h"

namespace dsmsg::sim {

class SessionModel
{
public:
    using Link = std::pair<std::uint64_t, std::uint64_t>; ///< run and connection

    /// The range of log entries during which a message is retained for its topic.
    struct Tenure
    {
        LogIndex from;
        LogIndex until{UINT64_MAX}; ///< exclusive
    };

    /// Applies an entry about sessions, and returns it as a command with just the messages that it stores.
    /// Any other entry is returned unchanged.
    raft::EntryPtr apply(const raft::EntryPtr& entry, Seq lastSeq);

    /// The session of a connection; null: it has none.
    const messaging::FoundSession* sessionOf(Link link) const;
    bool hasEnded(std::uint64_t run) const { return ended_.contains(run); }
    /// Whether no session is left, apart from expired ones that wait until their expiry is certain.
    bool isEmpty() const
    {
        const auto waits = [this](const auto& named) {
            return !named.second.link && !named.second.will && named.second.ends() <= at_ &&
                   !hasEnded(named.second);
        };
        return std::ranges::all_of(sessions_, waits);
    }
    /// When each message was retained, by its id.
    const std::map<std::string, Tenure>& tenures() const { return tenures_; }
    std::uint64_t wills() const { return wills_; }
    std::uint64_t repeatedBatches() const { return repeated_; }
    std::uint64_t endedRuns() const { return ended_.size(); }

private:
    struct Session
    {
        std::optional<Link> link;
        Duration expiry{};
        std::optional<messaging::Will> will{};
        UnixTime offlineSince{};
        messaging::FoundSession kept{};
        std::uint64_t succeededAt = 0; ///< its run's next batch number when another run set the same will

        UnixTime ends() const { return offlineSince + expiry; }
        UnixTime due() const { return will ? std::min(ends(), offlineSince + will->delay) : ends(); }
    };

    void carryOut(const messaging::SessionSteps& batch, std::span<const std::string_view> messages);
    void carryOut(const messaging::SessionUpkeep& upkeep);
    void carryOut(Session& session, const messaging::Step& step);
    /// Whether the step adds a session or a subscription that outlasts its connection.
    bool needsRoom(Link link, const messaging::Step& step) const;
    void connect(Link link, const messaging::steps::Connect& step);
    void disconnect(const std::string& client, const messaging::steps::Disconnect& step);
    bool hasEnded(const Session& session) const
    {
        return session.ends() + (session.expiry > Duration::zero() ? doubt_ : Duration::zero()) <= at_;
    }
    void settle(const std::string& client);
    void publishWill(Session& session);
    void store(messaging::Message message, bool retains);

    std::map<std::uint64_t, std::uint64_t> lastBatch_; ///< the last batch number of each live run
    std::set<std::uint64_t>
        refusing_; ///< runs whose last batch had a refusal, or a step that none may follow
    std::set<std::uint64_t> ended_;
    std::map<std::string, Session> sessions_;
    std::map<Link, std::string> clients_;
    std::map<std::string, std::string> retained_; ///< message id by topic
    std::map<std::string, Tenure> tenures_;
    std::map<std::string, Link> lastWithWill_;
    std::uint64_t wills_ = 0;
    std::uint64_t repeated_ = 0;
    // These describe the entry that is being applied.
    LogIndex index_;
    Seq lastSeq_;
    UnixTime at_{};
    Duration doubt_{};
    std::vector<messaging::Message> stored_;
};

} // namespace dsmsg::sim
