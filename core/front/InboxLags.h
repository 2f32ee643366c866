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
#include "core/front/InboxCensus.h"

namespace dsmsg::front {

struct InboxLagSummary
{
    std::uint64_t count = 0;      ///< of inboxes with a cursor
    std::vector<InboxLag> behind; ///< the inboxes with the most waiting messages, descending
    std::uint64_t greatest = 0;   ///< the greatest lag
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
    /// Lists at most `limit` inboxes. For speed, it examines only those with the lowest cursors.
    Result<InboxLagSummary> summary(std::size_t limit);
    /// The census counts the lags of all inboxes, where summary() examines only some.
    InboxCensus& census() { return census_; }

    static constexpr std::uint32_t countedAtOnce = 2000;

private:
    struct Counted
    {
        Seq from;                   ///< the counted range begins after this seq
        Seq through;                ///< the last seq of the range
        std::uint64_t messages = 0; ///< the inbox's messages in the range
        std::uint64_t gaps = 0;     ///< removed messages in the range, at the time of the count
        std::optional<messaging::TopicFilter> filter{};
    };

    Result<std::uint64_t> waiting(const messaging::InboxCursor& inbox, const messaging::AppliedState& state,
                                  std::uint32_t& budget);
    /// Counts the messages to `recipient` after `from`, up to `through`. Lowers `through` if `budget` runs
    /// out first.
    Result<std::uint64_t> count(const std::string& recipient, Seq from, Seq& through, std::uint32_t& budget);

    messaging::MessageReader& reader_;
    std::map<std::string, Counted> counted_;
    InboxCensus census_{reader_};
};

} // namespace dsmsg::front
