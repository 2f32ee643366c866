// SPDX-License-Identifier: GPL-3.0-or-later
//
// What may go, worked out from the committed log alone: the rules and messages as they stand before each
// entry, counted in sets. The time by which a ttl or an age must have ended is that of the moment when the
// leader wrote the removal, by its own view of the cluster's time and the bound of it, or by its stamps where
// those lie ahead (replica::Timekeeper::stamp).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/sim/checkers/RoomModel.h"
#include "core/messaging/Command.h"

namespace dsmsg::sim {

/// Nothing is removed before it is delivered, nor without a ttl that ended or a rule in force that says so,
/// the oldest first; no rule removes a message that is not due, unless its queue has settled or purged it;
/// a queue drops only settled jobs; an id is forgotten only as long after its removal as a rule says;
/// beyond that, only a full room removes, and nothing that was needed when the leader searched;
/// every node keeps what the log says; a repeat of what was removed is told so.
class Removals final : public Checker
{
public:
    struct Known
    {
        std::string recipient;
        std::uint64_t bytes = 0;
        UnixTime received{};
        UnixTime orderTs{};
        std::optional<Duration> ttl;
        std::optional<UnixTime> at;
        bool briefId = false;
        LogIndex removedAt; ///< 0: never
    };
    /// How many messages went for what reason.
    struct Causes
    {
        std::uint64_t ttl = 0;
        std::uint64_t age = 0;
        std::uint64_t count = 0;
        std::uint64_t bytes = 0;
        std::uint64_t pastNotDue = 0; ///< removed by a rule while an older message without a queue stayed
        std::uint64_t done = 0;
        std::uint64_t room = 0;
        std::uint64_t forgotten = 0;
    };

    explicit Removals(const CommittedLog& committed)
        : committed_(committed)
    {
    }
    std::string name() const override { return "Removals"; }
    void onStart(const ClusterView&, const NodeView& node) override { compare(node); }
    void onInstall(const ClusterView&, const NodeView& node) override { compare(node); }
    void onWrite(const ClusterView&, const NodeView& node, const raft::Write& write) override;
    void onBatch(const ClusterView&, const BatchView& batch) override;
    void onStep(const ClusterView&, const NodeView& node) override;
    void onApply(const ClusterView&, const NodeView& node, std::span<const raft::EntryPtr>,
                 const std::vector<messaging::AppliedEntry>&, const messaging::AppliedState&) override
    {
        compare(node);
    }
    void onAcknowledge(const ClusterView&, const NodeView& node, const Acknowledgement& told) override;

    /// Of every committed message, that with seq 1 first.
    const std::vector<Known>& messages() const { return messages_; }
    bool removedBy(Seq seq, LogIndex index) const;
    /// Whether the node has carried out only some slices of the removal in its next entry.
    bool isAmidRemoval(const NodeView& node) const;
    const Causes& causes() const { return causes_; }
    const RoomModel& room() const { return room_; }
    /// After a committed entry.
    messaging::KeptMessages keptAt(LogIndex index) const
    {
        return index ? reached_[index.value - 1] : messaging::KeptMessages();
    }

private:
    struct Kept
    {
        std::set<Seq> seqs;
        std::uint64_t bytes = 0;
    };
    /// What a leader knew when it wrote a removal.
    struct Written
    {
        UnixTime latest{}; ///< the time was at most this
        LogIndex applied;
        LogIndex searched; ///< the state in which it found the messages; not after `applied`
    };
    void applyCommand(const raft::EntryPtr& entry);
    void add(const messaging::MessageView& message, Seq seq);
    void remove(const messaging::Removal& removal, const raft::Entry& entry);
    void forget(const messaging::Forgetting& forgetting, const raft::Entry& entry);
    bool isDoneLongEnough(const Known& message, Seq seq, const Written& written) const;
    bool allowed(const Known& message, Seq seq, const Written& written);
    bool allowedBy(const messaging::RetentionLimits& limits, const Kept& kept, const Known& message, Seq seq,
                   const Written& written);
    /// Why the room does not remove the message; empty: it may.
    std::string whyRoomKeeps(Seq seq, const Written& written) const;
    bool isStampedAhead(Seq seq, const Written& written) const;
    /// The queue of the message after that entry; by default, before the one that is being applied.
    const ModelQueue& queueOf(Seq seq, std::optional<LogIndex> index = {}) const;
    std::string describe(const std::optional<std::string>& recipient, const Kept& kept);
    void compare(const NodeView& node);

    const CommittedLog& committed_;
    RoomModel room_{committed_};
    std::vector<Known> messages_;
    std::vector<Seq> setBackAt_; ///< messages that are stamped before their predecessor
    Kept all_;
    std::map<std::string, Kept> of_; ///< by recipient
    std::map<std::optional<std::string>, messaging::RetentionLimits> rules_;
    UnixTime watermark_{};
    std::map<std::pair<LogIndex, Term>, Written> written_;
    std::vector<messaging::KeptMessages> reached_; ///< after each entry
    std::map<LogIndex, UnixTime> stamps_;          ///< of the entries with a removal or a rule
    Causes causes_;
};

} // namespace dsmsg::sim
