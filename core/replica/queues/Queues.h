// SPDX-License-Identifier: GPL-3.0-or-later
//
// The leader's side of queues: gathers the clients' requests, has the dispatcher decide on them together
// (QueueDispatcher.h), puts the result into the log, and answers when it is applied. One entry is in flight
// at a time, so that a thousand workers cost no more entries than one. Two are in flight while batches are
// large, or the dispatcher would be idle while the first is committed.
#pragma once

#include <array>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/queues/dispatch/QueueDispatcher.h"
#include "core/replica/Orders.h"
#include "core/replica/Screening.h"
#include "core/replica/Timekeeper.h"
#include "core/replica/queues/BatchLinger.h"
#include "core/replica/queues/JobWaits.h"
#include "core/replica/queues/Offering.h"

namespace dsmsg::replica {

class Queues final : public Part, public Offering
{
public:
    /// Messages that are sent with results take their place among all others (Writes.h).
    struct Sequencing
    {
        std::function<UnixTime()> stamp;
        std::function<bool()> hold;              ///< see Writes::hold()
        std::function<void(LogIndex)> goOnAfter; ///< see Writes::goOnAfter()
    };

    Queues(Engine& engine, Leadership& leadership, Orders& operations, const Screening& screening,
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
        add(request, [answer = std::move(answer)](queues::QueueAnswer&& told) {
            if (const auto* error = std::get_if<Error>(&told))
                answer(*error);
            else
                answer(std::move(std::get<Value>(told)));
        });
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
    std::size_t waiting() const { return open_; }

    std::vector<messaging::Order> offer(std::span<const messaging::Message> messages) override;
    void proposed(const raft::Proposed* at) override;
    void bypass(std::span<const messaging::Message> messages, LogIndex at) override;
    void bypassAll(LogIndex at) override { outdated_.fill(at); }

    void leadershipLost() override;
    void leadershipChanged() override { tend_ = leadership_.leads(); }
    void applied(const StateReport& report) override;
    void endTurn() override;
    bool waits() const override { return open_ > 0 || waits_.size() > 0; }
    void expire(Instant now) override;
    Instant deadline() const override { return busy() ? Instant::max() : due_; }
    void timePassed() override;
    void stop(const std::string& why) override;

private:
    static constexpr Milliseconds untilLeasesRun{10}; ///< the dispatcher begins them in the batch after
    static constexpr Duration showTimeout = std::chrono::seconds(3);
    using Told = std::function<void(queues::QueueAnswer&&)>;
    struct Open
    {
        queues::QueueRequest request;
        Told told;
        Instant waitEnd;  ///< how long a taker waits for messages
        Instant deadline; ///< the request times out then
        std::size_t sent; ///< bytes of its messages
        messaging::TokenPtr principal;
        queues::Standby standby{};
    };
    /// A take whose leases are in the entry of their messages.
    struct Offered
    {
        Open open;
        std::vector<messaging::StoredMessage> messages; ///< numbered as in a messaging::JobOffer
        Instant since;
        UnixTime expires;
        LogIndex index{}; ///< 0: it is not proposed yet
    };
    /// The requests of one batch of the dispatcher.
    struct Round
    {
        std::vector<queues::QueueRequest> requests;
        std::vector<Open> open; ///< their entries, with the requests moved out
        queues::DecidedBatch decided;
        bool sends = false;
        std::uint64_t epoch = 0;
    };

    void add(queues::QueueRequest request, Told told);
    std::optional<Error> noRoomFor(const messaging::TokenPtr& principal) const;
    /// Answers from the applied state, even while the log does not move. Until `end` it waits for the index.
    template <class Request>
    void show(const Request& request, AnswerTo<Request> answer, Instant end);
    void await(const queues::ShowJob& request, AnswerTo<queues::ShowJob> answer, Instant end);
    queues::QueueTime queueTime(bool maySend) const;
    bool hasTickToSend();
    void refuseMessagesIfFull();
    /// Retries some of the takers that wait for messages of that queue.
    void fetch(const std::string& queue);
    std::shared_ptr<Round> gather();
    void begin(const std::shared_ptr<Round>& round, bool ticks);
    void decided(const std::shared_ptr<Round>& round);
    void propose(const std::shared_ptr<Round>& round);
    void settled(const std::shared_ptr<Round>& round, const Result<const messaging::AppliedEntry*>& entry);
    void askAgain(Open open);
    void goOn(Open open, queues::QueueRequest rest);
    void answer(const Open& open, queues::QueueAnswer&& told);
    void refuseAll(const std::string& why);

    // --- QueueOffers.cpp ---
    /// `positions`: of all messages to that queue. False: some are left.
    bool offerTo(const std::string& queue, std::span<const std::size_t> positions,
                 std::span<const messaging::Message> messages, std::vector<messaging::Order>& operations);
    /// Takes the first waiting taker out, if it can get an offer.
    std::optional<Open> takeStandby(const std::string& queue);
    void answerOffers(const messaging::AppliedEntry& entry);
    /// Whether the dispatcher must know all offers before it decides on the request.
    bool awaitsOffers(const queues::QueueRequest& request) const;
    /// The takers of the queue get no offer until they have seen the state after this entry. Some queues
    /// share one value.
    LogIndex& outdatedBefore(std::string_view queue);

    void turnOver();
    void tellDispatcher(void (queues::QueueDispatcher::*what)());
    bool busy() const { return asked_ || inLog_ > 0 || unknown_; }
    bool mayBegin(bool sends) const;

    Engine& engine_;
    Leadership& leadership_;
    Orders& orders_;
    const Screening& screening_;
    Timekeeper& time_;
    const Settings& settings_;
    const Sequencing sequencing_;
    std::deque<Open> fresh_;                          ///< for the next batch
    std::map<std::string, std::deque<Open>> patient_; ///< takers of queues that had nothing for them
    std::size_t open_ = 0;                            ///< requests without an answer
    std::map<std::string, std::size_t> openBy_;       ///< of those, by the name of their token
    std::deque<Offered> offered_;
    std::array<LogIndex, 256> outdated_{};
    std::vector<LogIndex*> passing_; ///< those of `outdated_` that get the index of the entry being proposed
    LogIndex lastOffer_;
    bool holdsOffers_ = false; ///< for a request that awaitsOffers()
    BatchLinger linger_;
    JobWaits waits_;
    bool tend_ = false;                ///< a batch is due without a request
    std::uint64_t stepsBack_ = 0;      ///< of the time, as last seen
    std::shared_ptr<Round> asked_;     ///< the batch that the dispatcher is deciding
    std::size_t inLog_ = 0;            ///< batches that are not applied yet
    LogIndex lastTurn_;                ///< the entry of the last one
    bool alone_ = true;                ///< the next batch waits until none is in the log
    bool hasQueues_ = false;           ///< without queues no upkeep is needed
    std::optional<UnixTime> nextTick_; ///< of a schedule
    Instant ticksWaitUntil_;           ///< the log has refused their messages
    Instant quietUntil_;               ///< about expired jobs
    LogIndex unknown_;                 ///< a batch with an unknown outcome, until it is applied
    std::uint64_t epoch_ = 0;          ///< of leaderships; answers to earlier ones are void
    Instant due_ = Instant::max();
};

template <class Request>
void Queues::show(const Request& request, AnswerTo<Request> answer, Instant end)
{
    if (const auto why = leadership_.cannotOrder())
        return answer(Leadership::refused<std::variant_alternative_t<0, typename Request::Answer>>(*why));
    engine_.ports().state.ask([this, request, end, time = queueTime(false),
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
