// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Raft thread's side of a leader's queues: gathers requests into batches, has the dispatcher decide on
// each, puts the result into the log, and answers when it is applied. One entry is in flight at a time, so
// that a thousand workers cost no more entries than one. Two are in flight while batches are large, or the
// dispatcher would be idle while the first is committed. core/queues/README.md has the algorithm.
#pragma once

#include <memory>

#include "core/replica/Orders.h"
#include "core/replica/Screening.h"
#include "core/replica/Timekeeper.h"
#include "core/replica/queues/BatchLinger.h"
#include "core/replica/queues/QueueOffers.h"
#include "core/replica/queues/QueueReads.h"

namespace dsmsg::replica {

class QueueBatcher final : public Part
{
public:
    /// The calls into Writes (Writes.h) that order the messages of a batch among all other messages.
    struct Sequencing
    {
        std::function<UnixTime()> stamp;
        std::function<bool()> hold;              ///< see Writes::hold()
        std::function<void(LogIndex)> goOnAfter; ///< see Writes::goOnAfter()
    };

    QueueBatcher(Engine& engine, Leadership& leadership, Orders& operations, const Screening& screening,
                 Timekeeper& time, const Settings& settings, Sequencing sequencing)
        : engine_(engine)
        , leadership_(leadership)
        , orders_(operations)
        , screening_(screening)
        , time_(time)
        , settings_(settings)
        , sequencing_(std::move(sequencing))
    {
    }

    template <queues::ChangesQueues Request>
    void handle(const Request& request, AnswerTo<Request> answer)
    {
        using Value = std::variant_alternative_t<0, typename Request::Answer>;
        if (const auto why = leadership_.cannotOrder())
            return answer(Leadership::refused<Value>(*why));
        add(request, [answer = std::move(answer)](queues::QueueAnswer&& result) {
            if (const auto* error = std::get_if<Error>(&result))
                answer(*error);
            else
                answer(std::move(std::get<Value>(result)));
        });
    }
    template <queues::ReadsQueues Request>
    void handle(const Request& request, AnswerTo<Request> answer)
    {
        reads_.handle(request, std::move(answer));
    }
    Offering& offers() { return offers_; }
    std::size_t waiting() const { return requests_.count(); }

    void leadershipLost() override;
    void leadershipChanged() override { isBatchDue_ = leadership_.leads(); }
    void applied(const StateReport& report) override;
    void endTurn() override;
    bool waits() const override { return requests_.count() > 0 || reads_.waits().size() > 0; }
    void expire(Instant now) override;
    Instant deadline() const override
    {
        return busy() ? Instant::max() : std::min(due_, requests_.nextLarge());
    }
    void timePassed() override;
    void stop(const std::string& why) override;

private:
    /// One batch. While the dispatcher decides, the apply thread reads `requests` and writes `decided`.
    struct Batch
    {
        std::vector<queues::QueueRequest> requests;
        std::vector<PendingRequest> pending; ///< one for each request, which is moved out of it
        queues::DecidedBatch decided;
        bool sends = false;      ///< it may store messages, so other writes are held until it is proposed
        std::uint64_t epoch = 0; ///< `epoch_` when it was gathered
    };

    // The steps of a batch, in their order.
    void add(queues::QueueRequest request, PendingRequest::Respond respond);
    std::shared_ptr<Batch> gather();
    void begin(const std::shared_ptr<Batch>& batch, bool ticks);
    /// Answers, repeats or parks the requests that need no entry.
    void routeReplies(const std::shared_ptr<Batch>& batch);
    void propose(const std::shared_ptr<Batch>& batch);
    /// Answers the other requests. An error: the entry was refused, or its outcome is unknown.
    void answerApplied(const std::shared_ptr<Batch>& batch,
                       const Result<const messaging::AppliedEntry*>& entry);

    bool busy() const { return deciding_ || inLog_ > 0 || inDoubt_; }
    bool mayBegin(bool sends) const;
    bool hasTickToSend();
    /// Asks for a call of endTurn() if a batch is needed.
    void wakeIfDue();
    /// Ends the offers at the queues whose jobs the operations change.
    void outdateOffers(std::span<const messaging::Order> operations, LogIndex entry);
    /// Repeats some of the takes that wait at that queue.
    void wakeTakers(const std::string& queue);
    /// Fails every request, except those of the batches in the log.
    void refuseAll(const std::string& why);
    void tellDispatcher(void (queues::QueueDispatcher::*what)());

    Engine& engine_;
    Leadership& leadership_;
    Orders& orders_;
    const Screening& screening_;
    Timekeeper& time_;
    const Settings& settings_;
    const Sequencing sequencing_;
    UnansweredRequests requests_{engine_, settings_, screening_.workload()};
    QueueOffers offers_{engine_, leadership_, requests_};
    QueueReads reads_{engine_, leadership_, settings_};
    BatchLinger linger_;

    /// Rises when a leadership ends. A batch of an earlier epoch is never proposed, and changes no member.
    std::uint64_t epoch_ = 0;
    /// The batch that the dispatcher is deciding; null: none. No other batch begins meanwhile.
    std::shared_ptr<Batch> deciding_;
    /// The proposed batches of this epoch that are still awaited. mayBegin() keeps it at 2 or less, because
    /// the dispatcher remembers only one unapplied batch.
    std::size_t inLog_ = 0;
    /// The entry of the last proposed batch. By it the dispatcher knows whether that batch is applied.
    LogIndex lastEntry_;
    /// The next batch waits until none is in the log. It is set anew for each decided batch: true if that is
    /// small, exclusive or refused, or has put off a request.
    bool drainsLog_ = true;
    /// The entry of a batch that has timed out and may still commit; 0: none. No batch begins until it is
    /// applied.
    LogIndex inDoubt_;

    /// A batch is needed even without a request: `due_` has come, or the leader, the state or the time has
    /// changed. begin() clears it.
    bool isBatchDue_ = false;
    /// When timePassed() sets `isBatchDue_`. A batch clears it when it begins, and sets it when it is
    /// decided.
    Instant due_ = Instant::max();
    /// Whether the applied state has a queue. Without one, `isBatchDue_` begins no batch.
    bool hasQueues_ = false;
    /// Timekeeper::stepsBack() at the last endTurn(). A difference shows that the time has gone back.
    std::uint64_t stepsBack_ = 0;
    /// DecidedBatch::nextTick of the last batch in this leadership.
    std::optional<UnixTime> nextTick_;
    /// No tick is sent before then. It is moved on whenever the log takes no messages.
    Instant ticksWaitUntil_;
    /// No warning of expired jobs is given before then. Each warning moves it on by a minute.
    Instant quietUntil_;
};

} // namespace dsmsg::replica
