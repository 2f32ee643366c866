// SPDX-License-Identifier: GPL-3.0-or-later
//
// A fixture in which a leader serves queues: one node's state in memory, a log of the dispatcher's decisions,
// and a clock that the test moves.
#pragma once

#include <QTest>

#include "app/sim/memory/MemoryStore.h"
#include "core/messaging/Command.h"
#include "core/queues/Linking.h"
#include "core/replica/Stamping.h"
#include "core/replica/State.h"
#include "core/state/snapshots/Snapshot.h"

namespace dsmsg::replica::testing {

using namespace queues;

using namespace std::chrono_literals;

using Seqs = std::vector<std::uint64_t>;

class Office
{
public:
    explicit Office(const queues::QueueLimits& limits = {})
        : limits_(limits)
    {
        restart();
    }

    void restart() { (void)state_.emplace(store_, reader_, limits_).load(); }

    /// `at`: the job is due after so long.
    Seq send(const std::string& recipient, const std::string& key = {}, std::optional<Duration> at = {})
    {
        messaging::Message message{{}, "m" + std::to_string(++ids_), "s", recipient, "1", stamp(), stamp(),
                                   {}};
        message.key = key;
        if (at)
            message.at = stamp() + *at;
        commit({message}, {});
        return state_->machine().applied().lastSeq;
    }
    /// Returns the seq of the job; 0: it was not stored.
    std::uint64_t sendJob(const messaging::JobOptions& job, const std::string& recipient = "q")
    {
        const Seq before = state_->machine().applied().lastSeq;
        Draft draft{{}, "m" + std::to_string(++ids_), "s", recipient, "1", {}};
        draft.job = job;
        commit({messageOf(std::move(draft), stamp(), {})}, {});
        return state_->machine().applied().lastSeq > before ? before.next().value : 0;
    }
    /// `change` gives each of the `count` messages its properties.
    void sendMany(
        const std::string& recipient, int count,
        const std::function<void(messaging::Message&, int)>& change = [](messaging::Message&, int) {})
    {
        std::vector<messaging::Message> messages;
        for (int i = 0; i < count; ++i) {
            messages.push_back({{}, "m" + std::to_string(++ids_), "s", recipient, "1", stamp(), stamp(), {}});
            change(messages.back(), i);
        }
        commit(messages, {});
    }
    void commit(const std::vector<messaging::Message>& messages,
                const std::vector<messaging::Order>& operations)
    {
        apply(messaging::encodeBatch(messages, stamp(), operations, formatsOf(release).command, stamp()));
    }
    void apply(const std::string& command)
    {
        const auto entry = std::make_shared<const raft::Entry>(raft::Entry{
            Term(1), state_->machine().applied().index.next(), raft::EntryKind::Command, command});
        auto report = state_->apply({&entry, 1});
        QVERIFY(report.ok());
        news = report->queueNews;
        largestEntry = std::max(largestEntry, entry->data.size());
    }

    /// The dispatcher's answer; none: the request waits.
    template <class Answer>
    std::optional<Answer> ask(const QueueRequest& request)
    {
        std::vector<QueueRequest> requests{request};
        auto decided = state_->dispatcher().serve(requests, time());
        if (!decided)
            return std::nullopt;
        std::vector<messaging::Message> messages;
        for (Draft& draft : decided->takeMessages(requests))
            messages.push_back(messageOf(std::move(draft), stamp(), {}));
        if (!decided->operations.empty() || !messages.empty())
            commit(messages, decided->operations);
        due = decided->due;
        if (const auto& rest = decided->replies[0].rest)
            return ask<Answer>(*rest);
        if (decided->replies[0].when == When::NextBatch) // there is more to be read
            return ask<Answer>(request);
        auto* answer = std::get_if<Answer>(&decided->replies[0].answer);
        return answer != nullptr ? std::optional(std::move(*answer)) : std::nullopt;
    }
    std::vector<LeasedMessage> take(const std::string& queue, std::uint32_t max = 1,
                                    const std::string& id = {})
    {
        TakeJobs request;
        request.queue = queue;
        request.max = max;
        request.lease = 10s;
        request.wait = 1s;
        request.takeId = id;
        request.worker = worker;
        auto taken = ask<TakenJobs>(request);
        return taken ? std::move(taken->messages) : std::vector<LeasedMessage>();
    }
    /// Workers that ask in the same batch: the reply to each.
    std::vector<Reply> takeTogether(const std::string& queue, std::size_t workers, std::uint32_t max)
    {
        TakeJobs request;
        request.queue = queue;
        request.max = max;
        auto decided = state_->dispatcher().serve(std::vector<QueueRequest>(workers, request), time());
        if (!decided)
            return {};
        commit({}, decided->operations);
        return std::move(decided->replies);
    }
    SettledJobs settle(const std::string& queue, const Lease& lease, SettleAction action,
                       const std::vector<std::string>& send = {}, std::optional<Duration> after = {})
    {
        SettleJobs request{queue, {{lease, action, after, "why"}}, {}, {}};
        for (const std::string& id : send) {
            request.send.emplace_back();
            request.send.back().msgId = id;
            request.send.back().recipient = "next";
            request.send.back().payload = "1";
        }
        return ask<SettledJobs>(request).value_or(SettledJobs());
    }
    void done(const std::string& queue, const std::vector<LeasedMessage>& messages)
    {
        for (const LeasedMessage& message : messages)
            QVERIFY(settle(queue, message.lease, SettleAction::Done).results.at(0).lost.empty());
    }
    /// Advances the clock, and lets the dispatcher run.
    void wait(Duration time)
    {
        (void)ask<JobCount>(ReviveJobs{"none", {}}); // as a node does when its entry is applied
        pass(time);
        (void)ask<JobCount>(ReviveJobs{"none", {}});
    }
    /// Advances the clock without a batch.
    void pass(Duration time) { now_ += time; }
    /// The clocks are set, and the steady one runs on.
    void setClocks(Duration forward) { ahead_ += forward; }
    /// The clocks jump, and nothing confirms it.
    void doubtClocks(Duration forward)
    {
        setClocks(forward);
        doubted_ += forward;
    }
    void anotherLeads() { state_->dispatcher().close(); }

    Instant now() const { return now_; }
    UnixTime stamp() const { return UnixTime(now_.time_since_epoch()) + ahead_; }
    QueueTime time() const
    {
        return {now_, stamp(), true, stamp() - doubted_, true, release >= Release::V2_0};
    }

    template <class Request>
    Request::Answer show(const Request& request)
    {
        while (true) {
            if (auto shown = state_->dispatcher().show(request, time()).value(); shown.final)
                return shown.answer;
        }
    }
    QueueSummary summary(const std::string& queue)
    {
        return std::get<QueueReport>(show(ShowQueues{queue, {}, 1, 10})).queues.at(0);
    }
    /// Ready, delayed, blocked, leased, dead.
    Seqs numbers(const std::string& queue)
    {
        const QueueSummary all = summary(queue);
        return {all.ready, all.delayed, all.blocked, all.leased, all.dead};
    }
    JobReport job(const std::string& queue, std::uint64_t seq)
    {
        return std::get<JobReport>(show(ShowJob{queue, {Seq(seq)}}));
    }
    /// The request that gives all settings of a queue.
    static ChangeQueue setting(const std::string& queue, const messaging::QueueRule& rule)
    {
        return {queue, {rule, ~messaging::FieldSet()}};
    }
    void set(const std::string& queue, const messaging::QueueRule& rule = {})
    {
        QVERIFY(ask<messaging::QueueRule>(setting(queue, rule)));
    }
    const queues::JobLedger& ledger() { return state_->machine().queues().ledger(); }
    messaging::JobState stateOf(const std::string& queue, Seq seq) { return job(queue, seq.value).job.state; }
    /// Makes the state anew from a snapshot, as an emptied node and a restore do.
    void restore()
    {
        dsmsg::testing::MemoryStore copy;
        messaging::SnapshotBuilder builder(copy);
        for (bool finished = false; !finished;) {
            const auto chunk =
                messaging::decodeChunk(encodeChunk(state_->chunk(builder.position(), 500, {}).value()))
                    .value();
            QVERIFY(builder.add(chunk).ok());
            finished = chunk.finished.has_value();
        }
        store_ = copy;
        restart();
    }
    dsmsg::testing::MemoryStore& store() { return store_; }
    State& state() { return *state_; }
    std::size_t parts() { return store_.parts()->size(); }

    Release release = thisRelease; ///< whose commands commit() writes
    std::string worker;
    std::vector<std::string> news;
    std::optional<Instant> due;
    std::size_t largestEntry = 0; ///< in bytes

private:
    dsmsg::testing::MemoryStore store_;
    dsmsg::testing::MemoryReader reader_{store_};
    queues::QueueLimits limits_;
    std::optional<State> state_;
    Instant now_{1h};
    Duration ahead_{};
    Duration doubted_{};
    std::uint64_t ids_ = 0;
};

/// So that a few jobs fill many leaves, leave the cache, and take several steps.
inline queues::QueueLimits tiny()
{
    return {{100, 400}, 8};
}

inline Seqs seqs(const std::vector<LeasedMessage>& messages)
{
    Seqs all;
    for (const LeasedMessage& message : messages)
        all.push_back(message.lease.seq.value);
    return all;
}

} // namespace dsmsg::replica::testing
