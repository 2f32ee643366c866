// SPDX-License-Identifier: GPL-3.0-or-later
//
// The requests that only read a leader's queues. They are answered from the applied state, without a batch,
// and so even while the log does not move.
#pragma once

#include "core/replica/Leadership.h"
#include "core/replica/queues/JobWaits.h"

namespace dsmsg::replica {

/// The time for a question to the dispatcher, with QueueTime::maySend off.
queues::QueueTime queueTime(const Engine& engine, const Leadership& leadership);

class QueueReads
{
public:
    QueueReads(Engine& engine, Leadership& leadership, const Settings& settings)
        : engine_(engine)
        , leadership_(leadership)
        , settings_(settings)
    {
    }

    template <queues::ReadsQueues Request>
    void handle(const Request& request, AnswerTo<Request> answer)
    {
        show(request, std::move(answer), engine_.now() + showTimeout);
    }
    void handle(const queues::ShowJob& request, AnswerTo<queues::ShowJob> answer)
    {
        await(request, std::move(answer), engine_.now() + request.wait);
    }
    void handle(const queues::ShowFlow& request, AnswerTo<queues::ShowFlow> answer)
    {
        await(request, std::move(answer), engine_.now() + request.wait);
    }

    JobWaits& waits() { return waits_; }
    const JobWaits& waits() const { return waits_; }

private:
    static constexpr Duration showTimeout = std::chrono::seconds(3);

    /// Asks again until `end` while the index of the queue is behind.
    template <class Request>
    void show(const Request& request, AnswerTo<Request> answer, Instant end);
    /// Asks again until `end` while the job is open, or the flow has not ended.
    void await(const queues::ShowJob& request, AnswerTo<queues::ShowJob> answer, Instant end);
    void await(const queues::ShowFlow& request, AnswerTo<queues::ShowFlow> answer, Instant end);
    bool mayWait(Instant end, const queues::Cancellation& cancelled) const;

    Engine& engine_;
    Leadership& leadership_;
    const Settings& settings_;
    /// The requests in await() between two looks at their job. The owner tells it of entries and of the time.
    JobWaits waits_;
};

template <class Request>
void QueueReads::show(const Request& request, AnswerTo<Request> answer, Instant end)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<std::variant_alternative_t<0, typename Request::Answer>>(*why));
    engine_.ports().state.ask([this, request, end, time = queueTime(engine_, leadership_),
                               answer = std::move(answer)](State& state) -> Result<StatePort::Then> {
        auto shown = state.dispatcher().show(request, time);
        if (!shown)
            return shown.error();
        return StatePort::Then([this, request, end, answer, shown = std::move(*shown)] {
            if (shown.final || engine_.now() >= end)
                answer(shown.answer);
            else
                show(request, answer, end);
        });
    });
}

} // namespace dsmsg::replica
