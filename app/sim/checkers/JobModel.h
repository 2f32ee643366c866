// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state of all queues after each entry, worked out from the committed log alone. It keeps every open job
// in one map, and finds statuses by looking at all of them. It shares no code with the queues of the product.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/messaging/Command.h"
#include "core/messaging/queues/JobLedger.h"
#include "core/messaging/queues/JobStatus.h"
#include "core/raft/Raft.h"

namespace dsmsg::sim {

struct ModelJob
{
    Seq seq;
    const messaging::Message* message = nullptr;
    std::shared_ptr<const messaging::Job> record{}; ///< the last one in the log; null: there was none
    UnixTime due{};
    bool mayBeRemoved = false; ///< although it is open: it has a ttl, or is older than its queue

    bool is(messaging::JobState state) const
    {
        return (record ? record->state : messaging::JobState::Waiting) == state;
    }
    messaging::Suspicion suspicion() const { return record ? record->suspicion : messaging::Suspicion::None; }
    int priority() const { return message->priority.value_or(0); }
    /// The due time that the job's message specifies.
    UnixTime firstDue() const { return std::max(message->receiveTs, message->at.value_or(UnixTime::min())); }
};

/// Every recipient has one, whether or not its queue exists.
struct ModelQueue
{
    bool exists = false;
    messaging::QueueRule rule;
    messaging::JobTotals totals;
    std::map<Seq, ModelJob> open;
    std::set<Seq> cancelled;
    std::map<std::string, messaging::Schedule> schedules;

    /// Null: it is not open.
    const ModelJob* find(Seq seq) const;
    /// The statuses of all open jobs, ascending.
    std::vector<std::pair<const ModelJob*, messaging::JobStatus>> statuses(UnixTime now) const;
    /// The jobs that may be handed out.
    std::set<Seq> ready(UnixTime now) const;
};

class JobModel
{
public:
    using History = std::map<LogIndex, ModelQueue>; ///< at the entries that changed it

    /// `seqs`: of the messages of the command.
    void apply(const raft::Entry& command, const std::vector<Seq>& seqs);

    /// The state after that entry.
    const ModelQueue& at(const std::string& queue, LogIndex index) const;
    const std::map<std::string, History>& all() const { return queues_; }
    const messaging::Message& message(Seq seq) const { return messages_[seq.value - 1]; }
    Seq lastSeq() const { return Seq(messages_.size()); }

private:
    ModelQueue& edit(const std::string& queue, LogIndex index);
    ModelQueue& create(const std::string& queue, const raft::Entry& command);
    /// All kept messages of the queue are open again.
    void forget(const std::string& queue, LogIndex index);
    void remove(Seq seq, LogIndex index);

    std::map<std::string, History> queues_;
    std::deque<messaging::Message> messages_; ///< by seq
    std::set<Seq> removed_;
};

} // namespace dsmsg::sim
