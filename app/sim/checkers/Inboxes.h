// SPDX-License-Identifier: GPL-3.0-or-later
//
// The promise to consumers, against the committed log: a cursor that was confirmed to a consumer is never
// lost on any node, and moves back only by a command. The consumer is shown every kept message after its
// cursor.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "app/sim/checkers/Removals.h"

namespace dsmsg::sim {

class InboxCursors final : public Checker
{
public:
    InboxCursors(const CommittedLog& committed, const Removals& removals)
        : committed_(committed)
        , removals_(removals)
    {
    }
    std::string name() const override { return "InboxCursors"; }
    void onStart(const ClusterView&, const NodeView& node) override { compare(node); }
    void onInstall(const ClusterView&, const NodeView& node) override { compare(node); }
    void onStep(const ClusterView&, const NodeView& node) override;
    void onApply(const ClusterView&, const NodeView& node, std::span<const raft::EntryPtr>,
                 const std::vector<messaging::AppliedEntry>&, const messaging::AppliedState&) override
    {
        compare(node);
    }
    void onCursorTold(const ClusterView&, const NodeView& node, const messaging::MoveCursor& wish,
                      Seq cursor) override;
    void onInboxAsked(const ClusterView&, const InboxDemand& demand) override;
    void onInboxServed(const ClusterView&, const NodeView& node, const InboxDemand& demand,
                       const InboxView& page) override;

private:
    /// The values of one cursor, each under the entry from which it holds; none: the cursor does not exist.
    using History = std::map<LogIndex, std::optional<Seq>>;
    static std::optional<Seq> at(const History& history, LogIndex index);
    std::optional<Seq> cursorAt(const std::string& recipient, LogIndex index) const;
    /// Whether the cursor had this value after some entry up to `index` was applied.
    bool wasAt(const std::string& recipient, Seq cursor, LogIndex index) const;
    void follow(const messaging::Order& order);
    void compare(const NodeView& node);

    const CommittedLog& committed_;
    const Removals& removals_;
    LogIndex seen_;
    Seq lastSeq_; ///< once that entry is applied
    std::map<std::string, History> cursors_;
    /// The applied index at which a consumer was told its cursor. A later read must not show an older state.
    std::map<std::string, LogIndex> told_;
    std::unordered_map<std::uint64_t, LogIndex> floors_;
};

} // namespace dsmsg::sim
