// SPDX-License-Identifier: GPL-3.0-or-later
//
// Counts the waiting messages of all inboxes, so that they can be sorted by their lag. The work is done in
// rounds of small steps. A round reads all cursors, and then counts for all inboxes in one pass over the
// messages. A count is kept while its cursor is unchanged and none of its messages is removed, so the pass
// begins where the first count ends. A round that runs out of time gives upper bounds, and the next one
// continues.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/Store.h"
#include "core/messaging/Token.h"
#include "core/messaging/topics/FilterTree.h"

namespace dsmsg::front {

struct InboxLag
{
    std::string recipient;
    Seq cursor;
    std::uint64_t waiting = 0;
};

struct InboxSelection
{
    enum class Order : std::uint8_t
    {
        Worst, ///< the greatest lag first, then by name
        Name
    };
    std::string search{}; ///< a part of the name
    Order order = Order::Worst;
    std::uint64_t offset = 0;
    std::size_t limit = 50;
    messaging::TokenPtr principal{}; ///< only the inboxes that it may list; null: all
};

struct InboxListing
{
    std::uint64_t count = 0;    ///< inboxes with a cursor that the token may list
    std::uint64_t matching = 0; ///< those among them that match the search
    bool more = false;          ///< further matches follow `inboxes`
    bool counted = false;       ///< false: the lags are upper bounds
    Seq lastSeq;                ///< the lags count the messages up to this one
    std::vector<InboxLag> inboxes;
};

/// Lives in the HTTP thread. Its memory grows with the number of cursors only.
class InboxCensus
{
public:
    using Time = std::chrono::steady_clock::time_point;

    /// How long a round counts, after it has read the cursors.
    static constexpr std::chrono::milliseconds countingMax{1500};

    /// `reader` must outlive it.
    explicit InboxCensus(messaging::MessageReader& reader)
        : reader_(reader)
    {
    }

    /// The number of the next round that begins. That round sees all that is applied now.
    std::uint64_t nextRound() const { return ended_ + (round_ ? 2 : 1); }
    bool hasEnded(std::uint64_t round) const { return ended_ >= round; }
    /// Continues the running round, or begins one, for a few milliseconds. An error abandons the round.
    Result<void> step(Time now);
    /// Lists the result of the last finished round.
    InboxListing list(const InboxSelection& selection) const;

private:
    /// The messages of an inbox after `from`, up to `through`.
    struct Count
    {
        Seq from;
        Seq through;
        std::uint64_t messages = 0;
        std::uint64_t removed = 0; ///< messages of the whole log that were removed before it began
    };
    struct Inbox : InboxLag
    {
        Count count;
        std::optional<messaging::TopicFilter> filter{};
    };
    /// One pass over all messages. A broadcast is counted once, in the range of seqs (stretch) that holds it.
    struct Pass
    {
        Seq through;
        std::vector<Seq> stretches;       ///< the ends of the counts, ascending; each begins a stretch
        std::vector<std::uint64_t> toAll; ///< the number of broadcasts in each stretch
    };
    struct Round
    {
        /// Ascending by name. `waiting` is an upper bound for the messages up to InboxCensus::last_.
        std::vector<Inbox> inboxes;
        Seq last;
        bool outdated = false; ///< a count includes messages that may no longer wait
        std::optional<Time> countingSince;
        std::size_t nextWalk = 0; ///< an index of `inboxes`
        std::optional<Pass> pass;
        messaging::FilterTree<std::size_t> filtered; ///< indexes of `inboxes`
    };

    Result<void> readCursors(Round& round, Time now);
    void carryOver(messaging::InboxCursor cursor, std::optional<messaging::TopicFilter> filter,
                   const messaging::AppliedState& state, Round& round);
    Result<void> countSome(Round& round, Time now);
    /// Counts some messages of the next inbox by the index of recipients. False: all inboxes are counted.
    Result<bool> walkNext(Round& round);
    static Pass beginPass(const Round& round);
    Result<void> continuePass(Round& round, Pass& pass);
    void endRound(Round& round, Pass& pass);

    messaging::MessageReader& reader_;
    std::optional<Round> round_; ///< the running one
    std::uint64_t ended_ = 0;    ///< rounds

    // The result of the last round.
    std::vector<Inbox> inboxes_; ///< ascending by name
    Seq last_;
    bool counted_ = false;
};

} // namespace dsmsg::front
