// SPDX-License-Identifier: GPL-3.0-or-later
//
// A single voter with a real state, which works when the test says so.
#pragma once

#include <deque>

#include "tests/replica/Office.h"
#include "tests/replica/QuietPorts.h"

namespace dsmsg::replica::testing {

class LoneLeader final : private QuietPorts
{
public:
    explicit LoneLeader(const Settings& settings = {})
        : replica_(settings, {ServerId(1), "n1", "http://n1", {"http://n1"}}, {{}, {}, 0, {}}, clock_, 7,
                   ports())
    {
        wait(10s);
    }
    void wait(Duration time)
    {
        for (const Instant end = clock_.now() + time; clock_.now() < end; clock_.advance(10ms)) {
            replica_.timePassed();
            work();
        }
    }
    /// The state does all that it was given, and all that follows from it.
    void work()
    {
        for (replica_.endTurn(); !jobs_.empty(); replica_.endTurn()) {
            const auto job = std::move(jobs_.front());
            jobs_.pop_front();
            job();
        }
    }
    Seqs take(std::uint32_t max)
    {
        TakeJobs request;
        request.queue = "q";
        request.max = max;
        const auto taken = std::make_shared<Seqs>();
        replica_.handle(request, [taken](const TakeJobs::Answer& answer) {
            if (const auto* error = std::get_if<Error>(&answer))
                QFAIL(error->text.c_str());
            *taken = seqs(std::get<TakenJobs>(answer).messages);
        });
        work();
        return *taken;
    }
    /// Submits a message to the queue "q", and ends the turn.
    void sendJob(const std::string& payload = "{}", const std::string& key = {})
    {
        Draft draft{{}, std::to_string(++sent_), "s", "q", payload, {}};
        draft.key = key;
        replica_.submit({{sent_, std::move(draft)}});
        replica_.endTurn();
    }
    /// The next reports of the state say that it is on disk up to `index`.
    void setDurable(LogIndex index) { durable_ = index; }
    SetClock& clock() { return clock_; }
    Replica& replica() { return replica_; }
    State& state() { return office_.state(); }

private:
    void write(std::vector<raft::Write> writes) override { replica_.persisted(writes.back().id); }
    void apply(std::vector<raft::EntryPtr> entries) override
    {
        for (raft::EntryPtr& entry : entries)
            jobs_.emplace_back([this, entry = std::move(entry)] {
                StateReport report = state().apply({&entry, 1}).value();
                report.durable = durable_;
                replica_.applied(report);
            });
    }
    void sync(std::function<void(const Result<LogIndex>&)> then) override
    {
        jobs_.emplace_back([this, then = std::move(then)] { then(state().machine().applied().index); });
    }
    void ask(std::function<Result<Then>(State&)> question) override
    {
        jobs_.emplace_back([this, question = std::move(question)] { question(state()).value()(); });
    }

    Office office_;
    std::deque<std::function<void()>> jobs_;
    std::uint64_t sent_ = 0;
    LogIndex durable_;
    Replica replica_;
};

} // namespace dsmsg::replica::testing
