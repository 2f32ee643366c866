// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/queues/Queues.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/messaging/Allowance.h"
#include "core/messaging/Payload.h"
#include "core/replica/Levels.h"
#include "core/replica/Stamping.h"

namespace dsmsg::replica {

namespace {

constexpr std::size_t requestsPerTurn = 2000;
constexpr std::size_t takersPerNews = 64;
constexpr std::size_t turnsInLogMax = 2;
constexpr Milliseconds ticksPause{1000}; ///< after the log has refused the messages of schedules

std::size_t bytesSent(const queues::QueueRequest& request)
{
    std::size_t bytes = 0;
    if (const auto* settle = std::get_if<queues::SettleJobs>(&request)) {
        for (const Draft& draft : settle->send)
            bytes += messaging::contentBytes(draft) + draft.key.size();
    }
    return bytes;
}

bool isCancelled(const queues::QueueRequest& request)
{
    const auto* take = std::get_if<queues::TakeJobs>(&request);
    return take != nullptr && take->isCancelled();
}

/// Takes the leases out of an answer that its entry could not give. True: it is a take, and none is left.
bool dropVoided(const messaging::AppliedEntry& entry, const queues::QueueRequest& request,
                queues::QueueAnswer& answer)
{
    queues::TakenJobs* taken = entry.voided.empty() ? nullptr : takenIn(answer);
    if (taken == nullptr)
        return false;
    std::erase_if(taken->messages, [&](const queues::LeasedMessage& leased) {
        return std::ranges::count(entry.voided, std::pair(queueOf(request), leased.lease.seq)) > 0;
    });
    return taken->messages.empty() && std::holds_alternative<queues::TakeJobs>(request);
}

} // namespace

std::optional<Error> Queues::noRoomFor(const messaging::TokenPtr& principal) const
{
    const messaging::Stock stock{open_, settings_.queueRequestsWaitingMax};
    if (stock.free() == 0)
        return Error{Error::Kind::Busy, "too many requests to queues wait; try again later"};
    const auto own = principal && !principal->administers() ? openBy_.find(principal->name) : openBy_.end();
    if (own != openBy_.end() && stock.refuses(own->second))
        return Error{Error::Kind::Busy,
                     messaging::overShare(principal->name, "waiting requests to queues", "try again later")};
    return std::nullopt;
}

void Queues::add(queues::QueueRequest request, Told told)
{
    const messaging::TokenPtr principal = principalOf(request);
    if (auto why = noRoomFor(principal))
        return told(std::move(*why));
    const std::size_t sent = bytesSent(request);
    if (sent > messaging::payloadBytesMax)
        return told(Error{Error::Kind::Invalid,
                          "the messages in send are too large for one entry of the log; "
                          "send them by themselves"});
    if (const auto* settle = std::get_if<queues::SettleJobs>(&request)) {
        for (const Draft& draft : settle->send) {
            if (auto why = Screening::objection(draft, sequencing_.stamp()))
                return told(std::move(*why));
        }
    }
    const Instant now = engine_.now();
    const auto* take = std::get_if<queues::TakeJobs>(&request);
    const Instant waitEnd = now + (take != nullptr ? take->wait : Milliseconds::zero());
    fresh_.push_back(
        {std::move(request), std::move(told), waitEnd, waitEnd + settings_.writeTimeout, sent, principal});
    ++open_;
    if (principal)
        ++openBy_[principal->name];
    engine_.wake();
}

/// A wait that finds no room is answered at once, as if its time were over.
void Queues::await(const queues::ShowJob& request, AnswerTo<queues::ShowJob> answer, Instant end)
{
    const auto look = [this, request, answer = std::move(answer), end](queues::ShowJob::Answer shown) {
        auto* job = request.wait > Milliseconds::zero() ? std::get_if<queues::JobReport>(&shown) : nullptr;
        if (job != nullptr && job->job.successor())
            return await({request.queue, {job->job.successor()}, request.principal, request.wait}, answer,
                         end);
        if (job != nullptr && job->status == messaging::JobStatus::Done && job->job.attempts == 0 &&
            allKnow(Release::V1_1, engine_)) {
            job->status = messaging::JobStatus::Cancelled;
            job->job.note = "no attempt is known to have succeeded: the job or its queue was purged";
        }
        if (job == nullptr || job->status >= messaging::JobStatus::Dead || engine_.now() >= end ||
            waits_.size() >= settings_.queueRequestsWaitingMax)
            return answer(std::move(shown));
        waits_.add(request.queue, job->message->seq, end,
                   [this, request, answer, end] { await(request, answer, end); });
        engine_.wake();
    };
    show(request, look, engine_.now() + showTimeout);
}

queues::QueueTime Queues::queueTime(bool maySend) const
{
    return {engine_.now(), leadership_.stamp(), maySend, allKnow(Release::V1_1, engine_),
            leadership_.certainNow()};
}

bool Queues::hasTickToSend()
{
    if (!nextTick_ || *nextTick_ > leadership_.stamp())
        return false;
    if (engine_.now() >= ticksWaitUntil_ && (leadership_.cannotTakeMessages() || leadership_.lackOfRoom()))
        ticksWaitUntil_ = engine_.now() + ticksPause;
    if (engine_.now() >= ticksWaitUntil_)
        return true;
    due_ = std::min(due_, ticksWaitUntil_);
    return false;
}

void Queues::answer(const Open& open, queues::QueueAnswer&& told)
{
    --open_;
    if (open.principal && --openBy_[open.principal->name] == 0)
        openBy_.erase(open.principal->name);
    open.told(std::move(told));
}

/// A request that needs exclusive use of its queue goes first: behind busy workers it would starve.
void Queues::askAgain(Open open)
{
    if (std::holds_alternative<queues::TakeJobs>(open.request) ||
        std::holds_alternative<queues::SettleJobs>(open.request))
        fresh_.push_back(std::move(open));
    else
        fresh_.push_front(std::move(open));
}

/// A request that makes progress does not time out.
void Queues::goOn(Open open, queues::QueueRequest rest)
{
    open.request = std::move(rest);
    open.deadline = engine_.now() + settings_.writeTimeout;
    askAgain(std::move(open));
}

void Queues::fetch(const std::string& queue)
{
    const auto waiting = patient_.find(queue);
    if (waiting == patient_.end())
        return;
    for (std::size_t n = 0; n < takersPerNews && !waiting->second.empty(); ++n) {
        fresh_.push_back(std::move(waiting->second.front()));
        waiting->second.pop_front();
    }
    if (waiting->second.empty())
        patient_.erase(waiting);
    else // the queue may have ready jobs
        outdatedBefore(queue) = std::max(outdatedBefore(queue), engine_.applied().index.next());
    engine_.wake();
}

bool Queues::mayBegin(bool sends) const
{
    if (asked_ || unknown_)
        return false;
    return inLog_ == 0 ||
           (inLog_ < turnsInLogMax && !alone_ && !sends && linger_.isWorthABatch(fresh_.size()));
}

/// Otherwise the log would refuse the whole batch, with other workers' results, and every lease would
/// restart.
void Queues::refuseMessagesIfFull()
{
    const auto refusal = leadership_.lackOfRoom();
    if (!refusal)
        return;
    for (Open& open : std::exchange(fresh_, {})) {
        if (open.sent > 0)
            answer(open, Error{Error::Kind::DiskFull, refusal->reason});
        else
            fresh_.push_back(std::move(open));
    }
}

void Queues::endTurn()
{
    if (const std::uint64_t steps = time_.stepsBack(); std::exchange(stepsBack_, steps) != steps)
        tend_ = true;
    refuseMessagesIfFull();
    const bool ticks = hasTickToSend();
    const bool sends = ticks || std::ranges::any_of(fresh_, [](const Open& open) { return open.sent > 0; });
    if (!mayBegin(sends))
        return;
    if (!sends)
        sequencing_.goOnAfter({}); // the request that held the writes may have timed out
    if ((fresh_.empty() && !(tend_ && hasQueues_) && !ticks) || leadership_.cannotOrder() ||
        engine_.core().handingOver())
        return;
    if (const auto until = linger_.waitsUntil(fresh_.size(), engine_.now()); until && !fresh_.empty()) {
        due_ = std::min(due_, *until);
        return;
    }
    holdsOffers_ =
        std::ranges::any_of(fresh_, [this](const Open& open) { return awaitsOffers(open.request); });
    if (holdsOffers_ && engine_.applied().index < lastOffer_)
        return;
    if (sends && !sequencing_.hold())
        return; // the end of the writes in flight wakes the engine
    begin(gather(), ticks);
}

std::shared_ptr<Queues::Round> Queues::gather()
{
    auto round = std::make_shared<Round>();
    round->epoch = epoch_;
    std::size_t bytes = 0;
    while (!fresh_.empty() && round->requests.size() < requestsPerTurn) {
        Open& open = fresh_.front();
        if (bytes > 0 && open.sent > 0 && bytes + open.sent > settings_.batchBytesMax)
            break;
        bytes += open.sent;
        round->sends = round->sends || open.sent > 0;
        if (isCancelled(open.request)) {
            answer(open, queues::TakenJobs{});
        } else {
            round->requests.push_back(std::move(open.request));
            round->open.push_back(std::move(open));
        }
        fresh_.pop_front();
    }
    return round;
}

void Queues::begin(const std::shared_ptr<Round>& round, bool ticks)
{
    round->sends = round->sends || ticks;
    asked_ = round;
    tend_ = false;
    due_ = Instant::max();
    const queues::QueueTime time = queueTime(ticks);
    engine_.ports().state.ask(
        [this, round, time, before = lastTurn_](State& state) -> Result<StatePort::Then> {
            auto decided = state.dispatcher().serve(round->requests, time, before);
            if (!decided)
                return decided.error();
            round->decided = std::move(*decided);
            return StatePort::Then([this, round] { decided(round); });
        });
}

void Queues::decided(const std::shared_ptr<Round>& round)
{
    if (round->epoch != epoch_)
        return; // the change of leadership has answered these requests
    asked_.reset();
    holdsOffers_ = false;
    alone_ = round->decided.isExclusive || round->decided.handedOut < settings_.queueBatchLarge;
    due_ = round->decided.due.value_or(Instant::max());
    nextTick_ = round->decided.nextTick;
    for (const std::string& warning : round->decided.warnings)
        engine_.ports().watcher.noticed({Severity::Warning, "schedule_stuck", warning});
    for (std::size_t i = 0; i < round->open.size(); ++i) {
        queues::Reply& reply = round->decided.replies[i];
        Open& open = round->open[i];
        if (reply.when == queues::When::Now) {
            answer(open, std::move(reply.answer));
        } else if (reply.when == queues::When::NextBatch && reply.rest) {
            goOn(std::move(open), std::move(*reply.rest));
            alone_ = true;
        } else if (reply.when == queues::When::NextBatch &&
                   open.deadline <= engine_.now() + settings_.writeTimeout / 10) {
            answer(open, queues::stillReading());
        } else if (reply.when != queues::When::Applied) {
            open.request = std::move(round->requests[i]);
            open.standby = reply.standby;
            const bool nothingReady = reply.when == queues::When::Later && !awaitsOffers(open.request);
            if (nothingReady)
                patient_[std::get<queues::TakeJobs>(open.request).queue].push_back(std::move(open));
            else
                askAgain(std::move(open));
            alone_ = alone_ || !nothingReady;
        }
    }
    for (const std::string& queue : round->decided.news)
        fetch(queue);
    expire(engine_.now()); // answers takers that do not want to wait
    const bool acts = !round->decided.operations.empty() || round->sends;
    acts ? propose(round) : turnOver();
}

void Queues::propose(const std::shared_ptr<Round>& round)
{
    std::vector<messaging::Message> messages;
    const auto add = [&, receiveTs = sequencing_.stamp()](Draft& draft) {
        const messaging::Correction correction = correctionOf(draft, time_);
        messages.push_back(messageOf(std::move(draft), receiveTs, correction));
    };
    for (std::size_t i = 0; i < round->requests.size(); ++i) {
        auto* settle = std::get_if<queues::SettleJobs>(&round->requests[i]);
        if (settle == nullptr || round->decided.replies[i].when != queues::When::Applied)
            continue;
        const std::vector<queues::SentMessage>& sent =
            std::get<queues::SettledJobs>(round->decided.replies[i].answer).sent;
        for (std::size_t k = 0; k < sent.size(); ++k) {
            if (sent[k].duplicate) // the request is a repeat, and only its take is new
                continue;
            settle->send[k].msgId = sent[k].msgId;
            add(settle->send[k]);
        }
    }
    std::ranges::for_each(round->decided.messages, add);
    const bool acts = !messages.empty() || !round->decided.operations.empty();
    // The dispatcher has compared the ids with the applied state. Where it could not see one, the batch is
    // repeated.
    const auto at = acts && !screening_.mayConflict(messages)
                        ? leadership_.propose(messages, round->decided.operations)
                        : std::nullopt;
    sequencing_.goOnAfter(at ? at->index : LogIndex());
    if (!acts)
        return turnOver();
    if (!at) {
        ticksWaitUntil_ = round->decided.messages.empty() ? ticksWaitUntil_ : engine_.now() + ticksPause;
        tellDispatcher(&queues::QueueDispatcher::takeBackBatch);
        while (!patient_.empty()) // the dispatcher no longer knows that they wait
            fetch(std::string(patient_.begin()->first));
        alone_ = true;
        const Error refused{Error::Kind::Busy, "the leader does not take entries now; try again in a moment"};
        settled(round, refused);
        return;
    }
    bypass(messages, at->index);
    for (const queues::QueueRequest& request : round->requests) {
        if (!std::holds_alternative<queues::TakeJobs>(request) &&
            !std::holds_alternative<queues::SettleJobs>(request))
            outdatedBefore(queueOf(request)) = at->index;
    }
    ++inLog_;
    lastTurn_ = at->index;
    orders_.await(*at, "whether the messages of the queue are yours or settled is not known: ask again",
                  [this, round, at = *at](const Result<const messaging::AppliedEntry*>& entry) {
                      if (round->epoch == epoch_) {
                          --inLog_;
                          unknown_ = entry ? unknown_ : std::max(unknown_, at.index);
                      }
                      settled(round, entry);
                  });
}

void Queues::settled(const std::shared_ptr<Round>& round, const Result<const messaging::AppliedEntry*>& entry)
{
    std::size_t sent = 0;
    std::size_t jobs = 0;
    for (std::size_t i = 0; i < round->open.size(); ++i) {
        queues::Reply& reply = round->decided.replies[i];
        if (reply.when != queues::When::Applied)
            continue;
        if (!entry) {
            answer(round->open[i], entry.error());
            continue;
        }
        if (dropVoided(**entry, round->requests[i], reply.answer))
            reply.rest = round->requests[i];
        if (reply.rest && round->epoch != epoch_) {
            answer(round->open[i],
                   Error{Error::Kind::Busy, "another node leads now; ask again for the rest"});
            continue;
        }
        if (reply.rest) {
            goOn(std::move(round->open[i]), std::move(*reply.rest));
            continue;
        }
        if (auto* result = std::get_if<queues::SettledJobs>(&reply.answer)) {
            jobs += result->results.size();
            for (queues::SentMessage& message : result->sent) {
                if (message.duplicate) // propose() has left it out
                    continue;
                const messaging::AppliedMessage& applied = (*entry)->messages[sent++];
                message.seq = applied.seq;
                message.duplicate = applied.duplicate;
                message.yielded = applied.yielded;
                message.isDropped = applied.duplicate && !applied.yielded;
            }
        }
        answer(round->open[i], std::move(reply.answer));
    }
    if (round->epoch != epoch_ || unknown_)
        return;
    linger_.batchEnded(round->open.size(), fresh_.size(), jobs, engine_.now());
    if (round->decided.ranDry || !offered_.empty())
        linger_.ranDry();
    // More takers may find messages now, so the next waiting takers of these queues are retried.
    for (const queues::QueueRequest& request : round->requests) {
        if (const auto* take = std::get_if<queues::TakeJobs>(&request))
            fetch(take->queue);
    }
    due_ = std::min(due_, engine_.now() + untilLeasesRun); // if no batch comes before
    turnOver();
}

void Queues::turnOver()
{
    if (tend_ || !fresh_.empty() || (nextTick_ && *nextTick_ <= leadership_.stamp()))
        engine_.wake();
}

void Queues::applied(const StateReport& report)
{
    hasQueues_ = report.hasQueues;
    for (const messaging::AppliedEntry& entry : report.entries) {
        waits_.applied(entry);
        answerOffers(entry);
    }
    for (const std::string& queue : report.queueNews)
        fetch(queue);
    if (!report.expiredIn.empty() && leadership_.leads() && engine_.now() >= quietUntil_) {
        quietUntil_ = engine_.now() + std::chrono::minutes(1);
        engine_.ports().watcher.noticed(
            {Severity::Warning, "jobs_expired",
             "A job of the queue \"" + report.expiredIn +
                 "\" has reached its ttl, or was removed, before it was done. The totals of the queue count such jobs. Add workers, or give the jobs a longer ttl."});
    }
    if (report.replaced)
        tend_ = true;
    if (unknown_ && engine_.applied().index >= unknown_) {
        unknown_ = {};
        tend_ = true;
        turnOver();
    }
}

void Queues::timePassed()
{
    due_ = Instant::max();
    tend_ = true;
    engine_.wake();
}

void Queues::expire(Instant now)
{
    waits_.expire(now);
    for (auto queue = patient_.begin(); queue != patient_.end();) {
        const auto isOver = [now](const Open& open) {
            return open.waitEnd <= now || isCancelled(open.request);
        };
        if (std::ranges::none_of(queue->second, isOver)) {
            ++queue;
            continue;
        }
        std::deque<Open> kept;
        for (Open& open : std::exchange(queue->second, {})) {
            if (isOver(open))
                answer(open, queues::TakenJobs{});
            else
                kept.push_back(std::move(open));
        }
        queue->second = std::move(kept);
        queue = queue->second.empty() ? patient_.erase(queue) : std::next(queue);
    }
    while (!offered_.empty() && offered_.front().since + settings_.writeTimeout <= now) {
        const Open open = std::move(offered_.front().open);
        offered_.pop_front();
        answer(open, Error{Error::Kind::Busy, "the leader has no quorum; ask again"});
    }
    while (!fresh_.empty() && fresh_.front().deadline <= now) {
        const Open open = std::move(fresh_.front());
        fresh_.pop_front();
        answer(open, Error{Error::Kind::Busy, "the leader is overloaded, or has no quorum; ask again"});
    }
}

void Queues::refuseAll(const std::string& why)
{
    std::vector<Open> all;
    std::ranges::move(std::exchange(fresh_, {}), std::back_inserter(all));
    for (auto& [queue, waiting] : std::exchange(patient_, {}))
        std::ranges::move(waiting, std::back_inserter(all));
    for (Offered& offered : std::exchange(offered_, {}))
        all.push_back(std::move(offered.open));
    if (const auto round = std::exchange(asked_, nullptr))
        std::ranges::move(round->open, std::back_inserter(all));
    for (const Open& open : all)
        answer(open, Error{Error::Kind::Busy, why});
    waits_.expire(Instant::max());
}

void Queues::tellDispatcher(void (queues::QueueDispatcher::*what)())
{
    engine_.ports().state.ask([what](State& state) -> Result<StatePort::Then> {
        (state.dispatcher().*what)();
        return StatePort::Then([] {});
    });
}

void Queues::leadershipLost()
{
    ++epoch_;
    inLog_ = 0;
    lastOffer_ = {};
    outdated_ = {};
    tend_ = false;
    nextTick_.reset();
    unknown_ = {};
    due_ = Instant::max();
    sequencing_.goOnAfter({});
    tellDispatcher(&queues::QueueDispatcher::close);
    refuseAll("another node leads now; ask again");
}

void Queues::stop(const std::string& why)
{
    ++epoch_; // the state may still answer for a batch whose requests are refused here
    refuseAll(why);
}

} // namespace dsmsg::replica
