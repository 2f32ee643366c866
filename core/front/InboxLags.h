// SPDX-License-Identifier: GPL-3.0-or-later
//
// Counts the messages that wait in inboxes. Each request continues the count by a bounded range, because an
// inbox may be millions behind. The range that is not counted yet counts as waiting.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/InboxWalk.h"

namespace dsmsg::front {

struct InboxLag
{
    std::string recipient;
    Seq cursor;
    std::uint64_t waiting = 0;
};

struct InboxLagSummary
{
    std::uint64_t count = 0;      ///< of inboxes with a cursor
    std::vector<InboxLag> behind; ///< the inboxes with the most waiting messages, descending
};

/// Lives in the HTTP thread.
class InboxLags
{
public:
    /// `reader` must outlive it.
    explicit InboxLags(messaging::MessageReader& reader)
        : reader_(reader)
    {
    }

    /// Reads at most `budget` messages to count them; 2000 take a few milliseconds.
    Result<std::uint64_t> waiting(const messaging::InboxCursor& inbox, std::uint32_t budget = countedAtOnce);
    struct Queued
    {
        std::uint64_t messages = 0; ///< counted so far
        bool all = false;           ///< there are no more
    };
    /// Counts the messages of a queue after `after`.
    Result<Queued> queued(const std::string& queue, Seq after, std::uint32_t budget = countedAtOnce);
    /// At most `limit` are named.
    Result<InboxLagSummary> summary(std::size_t limit);

    static constexpr std::uint32_t countedAtOnce = 2000;

private:
    using Of = messaging::InboxWalk::Of;
    struct Counted
    {
        Seq from;                   ///< the messages after this one ...
        Seq through;                ///< ... up to this one
        std::uint64_t messages = 0; ///< are so many
        std::uint64_t gaps = 0;     ///< removals between them, by the state that they were counted in
    };

    Result<std::uint64_t> waiting(const messaging::InboxCursor& inbox, const messaging::AppliedState& state,
                                  std::uint32_t& budget, Of of = Of::Inbox);
    /// Counts the messages to `recipient` after `from`, up to `through`. Lowers `through` if `budget` runs
    /// out first.
    Result<std::uint64_t> count(const std::string& recipient, Of of, Seq from, Seq& through,
                                std::uint32_t& budget);

    messaging::MessageReader& reader_;
    std::map<std::pair<std::string, Of>, Counted> counted_;
};

} // namespace dsmsg::front
