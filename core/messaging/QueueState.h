// SPDX-License-Identifier: GPL-3.0-or-later
//
// The applied state of all queues: the result of each JobChange so far. It decides nothing. It lives in
// memory, and the store keeps it in parts, so that a change writes only the stretch of jobs that it touches.
#pragma once

#include <bit>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/Jobs.h"
#include "core/messaging/StatePart.h"

namespace dsmsg::messaging {

/// The memory that a queue, or all queues, take on every node.
struct QueueLoad
{
    std::size_t records = 0; ///< jobs and lines
    std::size_t dead = 0;    ///< of those
    std::size_t noteBytes = 0;
    bool operator==(const QueueLoad&) const = default;
};

/// The store keeps lines in parts, by the lowest bits of their keys. This order keeps each part together.
struct ByPart
{
    static constexpr int bits = 6;
    bool operator()(std::uint64_t a, std::uint64_t b) const
    {
        return std::rotr(a, bits) < std::rotr(b, bits);
    }
};

struct Queue
{
    QueueRule rule;
    Seq through;                        ///< see JobChange
    std::uint64_t leases = 0;           ///< the highest lease number so far
    std::map<Seq, Job> jobs;            ///< without settled and untouched messages
    std::map<std::uint64_t, Seq, ByPart> lines; ///< by key; see Line
    QueueLoad load;

    const Job* find(Seq seq) const;
    bool operator==(const Queue&) const = default;
};

class QueueState
{
public:
    /// Loads all parts but those of bridges. Corrupt: they are not what takeChanges() gave.
    Result<void> load(const std::vector<StatePart>& parts);

    /// False: the limit of queues is reached.
    bool set(const SetQueue& order);
    /// False as for set(). The number of jobs is bounded by the dispatcher, not here.
    bool change(const JobChange& change);
    /// The message was removed. Returns whether it was a job.
    bool removed(const std::string& recipient, Seq seq);
    /// A message with a key or a time is stored: from now on earlier programs must not open this state.
    void sawKey();

    const std::map<std::string, Queue, std::less<>>& all() const { return queues_; }
    /// Null: the queue does not exist.
    const Queue* find(std::string_view queue) const;
    std::size_t jobCount() const { return jobs_; }
    const QueueLoad& totalLoad() const { return load_; }
    /// Whether a worker holds a lease on that message.
    bool isLeased(std::string_view recipient, Seq seq) const;
    /// Whether the message waits, is leased, or is dead. `key`: the message's key.
    bool isOpen(std::string_view recipient, Seq seq, std::string_view key) const;

    /// The parts that have changed since the last call, for the store to write.
    std::vector<StatePart> takeChanges();

private:
    Queue* open(const std::string& queue);
    bool erase(Queue& queue, Seq seq);
    void put(Queue& queue, const Job& job);
    void put(Queue& queue, const Line& line);
    void clear(const std::string& name, Queue& queue);
    Result<void> loadOne(const StatePart& part);

    /// Parts of queues that have changed: all jobs of a stretch of seqs, or lines of similar keys, are one.
    enum class Kind : std::uint8_t
    {
        Head,
        Jobs,
        Lines
    };
    struct Place
    {
        std::string queue;
        Kind kind = Kind::Head;
        std::uint64_t number = 0;
        auto operator<=>(const Place&) const = default;
    };
    static std::string keyOf(const Place& place);
    std::string valueOf(const Place& place) const;

    std::map<std::string, Queue, std::less<>> queues_;
    std::set<Place> changed_;
    std::size_t jobs_ = 0;
    QueueLoad load_;
    bool keyed_ = false;
    bool keyedChanged_ = false;
};

} // namespace dsmsg::messaging
