// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/sim/JobWorker.h"

#include <utility>

#include "tests/support/sim/EdgeTimes.h"

namespace dsmsg::sim {

using replica::SettleJobs;
using replica::TakeJobs;
using replica::TakenJobs;
using replica::Verdict;
using std::chrono::milliseconds;

JobWorker::JobWorker(Lab& lab, const Options& options, Call call)
    : lab_(lab)
    , options_(options)
    , call_(std::move(call))
    , random_(lab.dice())
{
}

void JobWorker::start()
{
    const Duration mean = finishing_ ? Duration(30000) : options_.pause;
    lab_.events.after(Duration(random_.between(0, 2 * mean.count() + 1)), [this] {
        random_.chance(1, finishing_ ? 6 : 25) ? manage() : look();
        start();
    });
}

void JobWorker::ask(const replica::QueueRequest& wish, int slot, int tries, const JobsAnswer& answer)
{
    if (slot < 0)
        slot = static_cast<int>(random_.below(static_cast<std::uint64_t>(options_.nodes)));
    const auto answered = std::make_shared<bool>(false);
    call_(slot, wish, [this, wish, slot, tries, answer, answered](const JobsReply& reply) {
        if (std::exchange(*answered, true))
            return;
        const int* elsewhere = std::get_if<int>(&reply);
        const auto* told = std::get_if<replica::QueueAnswer>(&reply);
        const bool failed = told != nullptr && std::holds_alternative<Error>(*told);
        leader_ = elsewhere == nullptr && !failed ? slot : -1;
        if (leader_ >= 0)
            return answer(reply);
        if (tries > 0)
            lab_.events.after(Duration(random_.between(1000, 100000)),
                              [this, wish, tries, answer, next = elsewhere != nullptr ? *elsewhere : -1] {
                                  ask(wish, next, tries - 1, answer);
                              });
    });
    lab_.events.after(Duration(random_.between(300000, 3000000)), [this, wish, tries, answer, answered] {
        if (!std::exchange(*answered, true) && tries > 0)
            ask(wish, -1, tries - 1, answer);
    });
}

void JobWorker::look()
{
    TakeJobs take;
    take.queue = queueName(random_.below(queues));
    take.max = 1 + static_cast<std::uint32_t>(random_.below(6));
    take.lease = milliseconds(random_.between(200, 3000));
    if (random_.chance(3, 4))
        take.takeId = text("w", options_.number, '-', ++asked_);
    take.worker = text("worker", options_.number);
    take.wait = milliseconds(random_.below(1500));
    if (!finishing_ && random_.chance(1, 8)) {
        const auto left = std::make_shared<std::atomic<bool>>(false);
        take.cancelled = left;
        lab_.events.after(Duration(random_.between(0, 500000)), [this, left] {
            lab_.coverage.seen(Kind::JobsCancelled);
            left->store(true);
        });
    }
    ask(take, leader_, 3, [this, queue = take.queue](const JobsReply& reply) {
        const auto& taken = std::get<TakenJobs>(std::get<replica::QueueAnswer>(reply));
        lab_.coverage.seen(taken.messages.empty() ? Kind::JobsNone : Kind::JobsTaken);
        if (taken.messages.empty() || (!finishing_ && random_.chance(1, 10)))
            return; // died
        const std::int64_t most = random_.chance(1, 6) && !finishing_ ? 4000000 : 100000;
        lab_.events.after(Duration(random_.between(0, most)), [this, queue, taken] { work(queue, taken); });
    });
}

SettleJobs JobWorker::verdict(const std::string& queue, const TakenJobs& taken)
{
    SettleJobs settle;
    settle.queue = queue;
    const bool sends = random_.chance(2, 3);
    for (const replica::LeasedMessage& message : taken.messages) {
        replica::JobResult& result = settle.results.emplace_back();
        result.lease = message.lease;
        if (finishing_ || random_.chance(3, 5)) {
            result.verdict = Verdict::Done;
            lab_.judge.jobDone(queue, message.lease.seq, message.lease.number);
            if (sends) {
                replica::Draft& draft = settle.send.emplace_back();
                draft.msgId =
                    text("job/", queue, '/', message.lease.seq, '/', options_.number, '-', ++asked_);
                draft.recipient = "client0";
                draft.payload = "1";
                if (options_.edges && !finishing_ && random_.chance(1, 12))
                    drawEdgeTimes(draft, random_);
            }
            continue;
        }
        constexpr std::array verdicts{Verdict::Extend, Verdict::Return, Verdict::Retry, Verdict::Dead};
        result.verdict = verdicts[random_.below(verdicts.size())];
        if (result.verdict != Verdict::Dead)
            result.after = milliseconds(random_.between(100, 1000));
        result.reason = "no luck";
        if (random_.chance(1, 20))
            result.lease.number += random_.below(3);
    }
    return settle;
}

void JobWorker::work(const std::string& queue, const TakenJobs& taken)
{
    const SettleJobs settle = verdict(queue, taken);
    tell(settle, 4);
}

void JobWorker::tell(const SettleJobs& settle, int tries)
{
    ask(settle, leader_, tries, [this, settle](const JobsReply& reply) {
        if (random_.chance(1, 10)) // it does not hear the answer
            return tell(settle, 0);
        const auto& told = std::get<replica::SettledJobs>(std::get<replica::QueueAnswer>(reply));
        bool lost = false;
        for (const replica::SettledJob& result : told.results)
            lost = lost || !result.lost.empty();
        lab_.coverage.seen(lost ? Kind::JobsLost : Kind::JobsSettled);
        if (settle.send.empty())
            return;
        for (const replica::Draft& draft : settle.send)
            lost ? lab_.judge.jobMessageRefused(draft.msgId) : lab_.judge.jobMessageSent(draft.msgId);
    });
}

void JobWorker::manage()
{
    const std::string queue = queueName(random_.below(queues));
    if (finishing_ || random_.chance(1, 3))
        return ask(replica::ReviveJobs{queue, {}}, leader_, 0,
                   [this](const JobsReply&) { lab_.coverage.seen(Kind::JobsRevived); });
    if (random_.chance(1, 8))
        return ask(replica::PurgeQueue{queue, random_.chance(1, 2) ? replica::PurgeQueue::What::All
                                                                   : replica::PurgeQueue::What::Dead},
                   leader_, 0, [this](const JobsReply&) { lab_.coverage.seen(Kind::JobsPurged); });
    replica::ChangeQueue change;
    change.queue = queue;
    change.lease = milliseconds(random_.between(200, 2000));
    change.attempts = static_cast<std::uint32_t>(random_.below(5));
    change.backoff =
        std::vector<Duration>{milliseconds(random_.below(500)), milliseconds(random_.below(2000))};
    change.deadHold = random_.chance(1, 3);
    ask(change, leader_, 0, [](const JobsReply&) {});
}

} // namespace dsmsg::sim
