// SPDX-License-Identifier: GPL-3.0-or-later
//
// The room after each entry, and who needs a message then, worked out from the committed log alone. It
// shares no code with the product's holders.
#pragma once

#include "app/sim/checkers/CommittedLog.h"

namespace dsmsg::sim {

class RoomModel
{
public:
    explicit RoomModel(const CommittedLog& committed)
        : committed_(committed)
    {
    }
    /// `last`: the last message up to and including the entry `index`.
    void follow(const messaging::Order& order, LogIndex index, Seq last);

    /// The room after that entry; 0: none.
    std::uint64_t bytesAt(LogIndex index) const { return at(index).room; }
    bool wasEverSet() const { return wasEverSet_; }
    /// Why a delivered message is needed after that entry, if the time is at most `latest`; empty: it is not.
    std::string needOf(Seq seq, LogIndex index, UnixTime latest) const;
    /// What the messages take without their histories.
    static std::uint64_t usedAtLeast(const messaging::KeptMessages& kept);
    /// With the histories, the ids and the rows of queues and sessions. Only the product knows their exact
    /// size.
    std::uint64_t usedAtMost(const messaging::KeptMessages& kept, LogIndex index) const;

private:
    struct Version
    {
        std::uint64_t room = 0;
        std::map<std::string, Seq> cursors;
        std::map<std::string, Seq> read; ///< by inboxes that were removed
    };
    const Version& at(LogIndex index) const { return std::prev(versions_.upper_bound(index))->second; }
    Version& edit(LogIndex index) { return versions_.try_emplace(index, at(index)).first->second; }

    const CommittedLog& committed_;
    std::map<LogIndex, Version> versions_{{LogIndex(), Version{0, {}, {}}}};
    bool wasEverSet_ = false;
};

} // namespace dsmsg::sim
