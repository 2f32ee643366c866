// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which message of a queue comes next, as a leader knows it. Messages are read in stretches, as far as there
// are takers. One without a key is ready when it is due. Those of a key stand in a line: only its head may be
// handed out, and the next one is the head when that is settled. A line that has grown long is cut, and read
// again when its turn comes, so that a key with a million messages blocks no other key and costs no memory.
//
// The view is not replicated. Each leader derives it from the queue state and the messages. It changes when a
// change of the queue state is applied; record() adds what the queue state must store.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>

#include "core/base/Result.h"
#include "core/messaging/QueueState.h"
#include "core/messaging/Store.h"
#include "core/replica/PendingQueue.h"

namespace dsmsg::replica {

class QueueView
{
public:
    struct Ready
    {
        std::uint64_t key = 0;
        std::shared_ptr<const messaging::StoredMessage> message; ///< null: to be read
    };

    /// `queue`: the applied queue state, null when there is none yet.
    QueueView(std::string name, const messaging::Queue* queue, UnixTime now);

    /// Reads on until `wanted` messages are ready, or all are known. True: it stopped early to bound the
    /// work.
    Result<bool> look(messaging::MessageReader& reader, std::size_t wanted, UnixTime now);
    /// Ascending, with those that are leased in a change which is not applied yet.
    const std::map<Seq, Ready>& ready() const { return ready_; }
    /// The message is not there any more.
    void forget(Seq seq) { settled(seq); }
    void applied(const messaging::JobChange& change);
    /// Adds to a change that leases messages the jobs and lines for the messages that it passes over.
    void record(messaging::JobChange& change, const PendingQueue& pending);

    /// How far the position of the queue can move from `from` towards `to`, if record() may add `most` jobs
    /// and lines for the messages before `to`.
    struct Reach
    {
        Seq through;
        std::size_t records = 0;
    };
    Reach reach(Seq from, Seq to, std::size_t most) const;

    /// When the next delayed message is due; none: no message is delayed.
    std::optional<UnixTime> due() const;
    Seq seen() const { return seen_; }
    std::size_t blocked() const { return waiting_; }
    std::size_t delayed() const { return delays_.size(); }
    /// Calls `with` for each line with waiting messages: its head and the number of known followers.
    template <class Call>
    void eachLine(const Call& with) const
    {
        for (const auto& [key, line] : lines_) {
            if (!line.waiting.empty())
                with(line.leased ? *line.leased
                     : line.head ? *line.head
                                 : line.waiting.front().seq,
                     line.waiting.size());
        }
    }

private:
    struct Waiting
    {
        Seq seq;
        UnixTime due{};
    };
    struct Line
    {
        std::optional<Seq> leased;   ///< while it is leased, the line hands out no other message
        std::set<Seq> dead;          ///< dead messages that block later ones
        std::optional<Seq> head;     ///< the next one: ready, or when it is due
        std::deque<Waiting> waiting; ///< the others, ascending
        bool cut = false;            ///< there may be more than is known ...
        Seq known;                   ///< ... after this one
        bool full = false;           ///< it was cut again in this look back
        bool noted = false;          ///< the queue state or `unnoted_` has the line

        bool busy() const { return leased || head || !dead.empty() || !waiting.empty(); }
    };

    void found(const std::shared_ptr<const messaging::StoredMessage>& message);
    void changed(const messaging::Job& job);
    void settled(Seq seq);
    /// Removes the message from its line and returns the key; none: it is in no line.
    std::optional<std::uint64_t> leave(Seq seq);
    void enter(Line& line, const Waiting& message);
    /// Makes the first message that may be handed out the head of the line. May end the line.
    void arrange(std::uint64_t key);
    void place(Seq seq, std::uint64_t key, UnixTime due);
    void unplace(Seq seq);
    bool hasRoom(const Line& line) const;
    void note(Line& line, std::uint64_t key, Seq seq);
    void wakeDue(UnixTime now);
    Result<messaging::Page> read(messaging::MessageReader& reader, Seq after, std::size_t wanted) const;
    Result<void> readOn(messaging::MessageReader& reader, std::size_t wanted);
    Result<void> lookBack(messaging::MessageReader& reader);
    void endLookBack();
    std::optional<Seq> firstOpen(const Line& line, const std::set<Seq>& leased,
                                 const PendingQueue& pending) const;

    const std::string name_;
    UnixTime now_;
    bool deadHold_ = false;
    Seq seen_; ///< messages up to here are known, but those behind a cut
    std::map<Seq, Ready> ready_;
    std::map<Seq, std::pair<UnixTime, std::uint64_t>> delays_; ///< until when, and the key
    std::set<std::pair<UnixTime, Seq>> dues_;                  ///< `delays_`, by time
    std::unordered_map<std::uint64_t, Line> lines_;            ///< by key
    std::map<Seq, std::uint64_t> keys_;                        ///< of heads and jobs in lines
    std::set<std::uint64_t> needy_;                            ///< cut lines with no known message left
    /// The first message of each line that the position of the queue has not reached yet.
    std::set<std::pair<Seq, std::uint64_t>> unnoted_;
    std::size_t waiting_ = 0; ///< in all lines
    std::optional<Seq> back_; ///< how far a look back has come ...
    Seq backFrom_;            ///< ... and where it began: lines that are known less far have to wait
};

} // namespace dsmsg::replica
