// SPDX-License-Identifier: GPL-3.0-or-later
//
// Answers the requests that read queues. Where the index is behind, each call takes it a bounded step
// further. Belongs to the apply thread.
#pragma once

#include "core/queues/QueueQueries.h"
#include "core/queues/dispatch/Attendance.h"
#include "core/queues/dispatch/FlowReports.h"
#include "core/queues/dispatch/RunningLeases.h"
#include "core/queues/dispatch/StateView.h"
#include "core/queues/state/QueueState.h"

namespace dsmsg::queues {

/// A placeholder message with only its seq, and a dummy id, which it needs to travel between nodes.
messaging::StoredMessage withOnly(Seq seq);
/// The space and the id in "@SPACE/ID", as a receiver of webhooks sees it, also percent-encoded; none for
/// another id.
messaging::Headers spacesNamedIn(const std::string& id);

class QueueInspector
{
public:
    template <class Request>
    struct Shown
    {
        typename Request::Answer answer;
        bool final = true; ///< false: a further call gives a better answer
    };

    /// All arguments outlive the inspector.
    QueueInspector(const StateView& machine, QueueState& queues, messaging::Store& store,
                   messaging::MessageReader& reader, const RunningLeases& leases,
                   const Attendance& attendance)
        : machine_(machine)
        , queues_(queues)
        , store_(store)
        , reader_(reader)
        , leases_(leases)
        , attendance_(attendance)
    {
    }

    /// Answers a request. An error is a failure of the store; the request's own errors are in the answer.
    template <ReadsQueues Request>
    Result<Shown<Request>> show(const Request& request, const QueueTime& time)
    {
        time_ = time;
        budget_ = queues_.limits().slice;
        auto shown = answer(request);
        if (auto health = queues_.health(); !health)
            return health.error();
        return shown;
    }

    /// `time` outlives the result.
    FlowReports flows(const QueueTime& time) const { return {machine_, queues_, reader_, attendance_, time}; }

private:
    Result<Shown<ShowFlow>> answer(const ShowFlow& request) const;
    Result<Shown<ShowFlows>> answer(const ShowFlows& request) const;
    Result<Shown<ShowQueues>> answer(const ShowQueues& request);
    Result<Shown<ShowJob>> answer(const ShowJob& request);
    Result<Shown<ShowJobs>> answer(const ShowJobs& request);
    Result<Shown<ShowSchedules>> answer(const ShowSchedules& request);

    /// Calls `with` for the queue as the index has it after one more step, and tracks it only if that is
    /// needed.
    template <class Request, class With>
    Result<Shown<Request>> withQueue(const std::string& name, const With& with);
    Result<Shown<ShowQueues>> list(const ShowQueues& request);
    /// The names that a list may show, in their order.
    Result<std::vector<const std::string*>> listed(const ShowQueues& request);
    std::uint64_t failedAttempts(const TrackedQueue& queue) const;
    QueueReport sumOfPool(const std::string& pool);
    Duration idle(const TrackedQueue& queue) const;
    bool lacksWorkers(const TrackedQueue& queue, Duration least) const;
    Result<QueueSummary> summary(const TrackedQueue& queue, std::size_t detail);
    UnixTime expiryOf(const std::string& queue, const Job& job) const;

    // --- QueueFigures.cpp ---
    /// Adds the tallies and the names that the request asks for.
    void addNames(std::span<QueueSummary> queues, const ShowQueues& request);
    QueueReport groups(const ShowQueues& request) const;
    GroupUse useOf(TrackedQueue& queue, const std::string& group);
    QueueReport oneGroup(TrackedQueue& queue, const std::string& name);
    QueueReport workers(const ShowQueues& request);
    /// Adds the workers that hold jobs of the queue, or have asked for some. False: some jobs are missing.
    bool addWorkers(const std::string& queue, std::vector<WorkerSummary>& workers);

    // --- JobLookup.cpp ---
    /// The newest job with a reference; 0: none.
    Seq newestWithRef(const std::string& queue, const std::string& ref) const;
    /// The message of a job; none: the queue has no such job.
    Result<std::optional<messaging::StoredMessage>> find(const ShowJob& request);
    /// Each id space and id that the request may mean, the likeliest first.
    messaging::Headers readingsOf(const ShowJob& request) const;
    JobReport report(const TrackedQueue& queue, Seq seq) const;
    /// The page of ShowJob::list.
    Shown<ShowJob> relatives(const ShowJob& request, Seq seq) const;
    void addHistory(const std::string& queue, Seq seq, JobReport& report) const;

    // --- JobPages.cpp ---
    Result<JobPage> page(const TrackedQueue& queue, const ShowJobs& request);
    Result<JobPage> settledPage(const TrackedQueue& queue, const ShowJobs& request);
    Result<JobPage> attemptPage(const TrackedQueue& queue, const ShowJobs& request);
    /// Appends a job to the page, and returns the bytes by which the page has grown.
    std::size_t addToPage(JobPage& page, JobReport job, messaging::StoredMessage stored,
                          const ShowJobs& request) const;

    const StateView& machine_;
    QueueState& queues_;
    messaging::Store& store_;
    messaging::MessageReader& reader_;
    const RunningLeases& leases_;
    const Attendance& attendance_;
    /// The time of the request that show() is answering.
    QueueTime time_{};
    /// The work on the index that this request may still do. show() resets it.
    std::size_t budget_ = 0;
};

template <class Request, class With>
Result<QueueInspector::Shown<Request>> QueueInspector::withQueue(const std::string& name, const With& with)
{
    // Others may have used up the places for recipients without a queue. This one is then read anew each
    // time.
    const bool staysTracked = queues_.tryToTrack(name) != nullptr;
    TrackedQueue* queue = &queues_.track(name);
    if (auto advanced = queues_.advance(*queue, reader_, time_.stamp, budget_); !advanced)
        return advanced.error();
    Result<Shown<Request>> shown = with(*queue);
    staysTracked ? queues_.release(name) : queues_.index().drop(name);
    if (auto written = queues_.writeIfOverdue(); !written)
        return written.error();
    return shown;
}

/// The error of a request that needs jobs which the index has not reached yet.
Error stillReading();

} // namespace dsmsg::queues
