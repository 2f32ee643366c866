// SPDX-License-Identifier: GPL-3.0-or-later
//
// Queues as release 0.2 kept them: in memory, and in the store as parts. Old entries of the log are applied
// to this form, until a newer operation moves the queue into the JobLedger. Frozen.
#pragma once

#include <bit>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/StatePart.h"
#include "core/queues/JobTypes.h"

namespace dsmsg::queues {

/// The store keeps lines in parts, by the lowest bits of their keys. This order keeps each part together.
struct ByPart
{
    static constexpr int bits = 6;
    bool operator()(std::uint64_t a, std::uint64_t b) const
    {
        return std::rotr(a, bits) < std::rotr(b, bits);
    }
};

struct LegacyQueue
{
    QueueRule rule;
    Seq through;                                ///< see JobChange
    std::uint64_t leases = 0;                   ///< the highest lease number so far
    std::map<Seq, Job> jobs;                    ///< without settled and untouched messages
    std::map<std::uint64_t, Seq, ByPart> lines; ///< by key; see Line

    const Job* find(Seq seq) const;
};

class LegacyQueues
{
public:
    /// Loads all parts but those of bridges. Corrupt: they are not what takeChanges() gave.
    Result<void> load(const std::vector<messaging::StatePart>& parts);

    void set(const messaging::SetQueue& operation);
    void change(const JobChange& change);
    void removed(const std::string& recipient, Seq seq);

    const std::map<std::string, LegacyQueue, std::less<>>& all() const { return queues_; }
    /// Null: the queue does not exist.
    const LegacyQueue* find(std::string_view queue) const;

    /// Whether the message waits, is leased, or is dead. `key`: the message's key.
    bool isOpen(std::string_view recipient, Seq seq, std::string_view key) const;

    /// The parts that have changed since the last call, for the store to write.
    std::vector<messaging::StatePart> takeChanges();

private:
    static void put(LegacyQueue& queue, const messaging::Line& line);
    void clear(const std::string& name, LegacyQueue& queue);
    Result<void> loadOne(const messaging::StatePart& part);

    /// The kinds of changed parts. One part holds the jobs of a block of seqs, or the lines of similar keys.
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

    std::map<std::string, LegacyQueue, std::less<>> queues_;
    std::set<Place> changed_;
};

} // namespace dsmsg::queues
