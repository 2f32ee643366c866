// SPDX-License-Identifier: GPL-3.0-or-later
//
// Predicts the seqs of messages that an asynchronous leader acknowledges before they are applied. It uses the
// applied ids, and those admitted since, in the order in which they will be applied. A prediction holds
// unless leadership is lost first; then it is dropped. Belongs to the apply thread.
#pragma once

#include <cstdint>
#include <deque>
#include <unordered_map>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/Store.h"
#include "core/replica/Proposals.h"

namespace dsmsg::replica {

class Admission
{
public:
    explicit Admission(const messaging::StateMachine& machine, messaging::MessageReader& reader)
        : machine_(machine)
        , reader_(reader)
    {
    }

    /// `ids` in the order in which they will be proposed.
    Result<std::vector<Foreseen>> admit(const std::vector<messaging::IdHash>& ids);
    /// Everything up to the store's last seq is applied: what was foreseen for it is fact now.
    void caughtUp();
    void drop();
    /// The ids of these messages are forgotten before anything that is admitted from now on is applied.
    void forgets(std::vector<messaging::SeqRange> ranges) { forgotten_ = std::move(ranges); }

private:
    Result<Foreseen> admitOne(const messaging::IdHash& id, std::optional<Seq> known);

    const messaging::StateMachine& machine_;
    messaging::MessageReader& reader_;
    std::unordered_map<messaging::IdHash, Seq, messaging::HashOfId> pending_;
    std::deque<std::pair<Seq, messaging::IdHash>> order_;
    std::vector<messaging::SeqRange> forgotten_;
};

} // namespace dsmsg::replica
