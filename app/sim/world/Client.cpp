// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every attempt has a number; an answer to an earlier one than the newest still counts when it acknowledges,
// because an acknowledgement is true whenever it arrives.
#include "app/sim/world/Client.h"

#include <algorithm>

#include "app/sim/world/EdgeTimes.h"
#include "app/sim/world/JobWorker.h"
#include "app/sim/world/SimClock.h"
#include "app/sim/world/TokenKeeper.h"

namespace dsmsg::sim {

Client::Client(Lab& lab, const Options& options, Call call)
    : lab_(lab)
    , options_(options)
    , call_(std::move(call))
    , random_(lab.dice())
{
}

void Client::start()
{
    const Duration wait(random_.between(0, 2 * options_.pause.count() + 1));
    lab_.events.after(wait, [this] { next(); });
}

void Client::next()
{
    if (finishing_)
        return;
    if (open_ < options_.atOnceMax)
        sendOne();
    if (!operations_.empty() && random_.chance(1, 20)) {
        const std::size_t old = random_.below(operations_.size());
        if (operations_[old].done) {
            lab_.coverage.seen(Kind::LateDuplicate);
            begin(old);
        }
    }
    start();
}

void Client::sendOne()
{
    operations_.push_back({compose(), 0, std::nullopt, false});
    if (options_.edges && random_.chance(1, 12)) {
        drawEdgeTimes(operations_.back().request.message, random_);
        operations_.back().atEdge = true;
    }
    lab_.judge.submit(operations_.back().request.message.msgId);
    begin(operations_.size() - 1);
}

Request Client::compose()
{
    Request request;
    replica::Draft& message = request.message;
    message.msgId = text("c", options_.number, '-', operations_.size());
    message.sender = text("client", options_.number);
    message.recipient = random_.chance(1, 3) ? "all" : text("client", random_.below(4));
    message.payload = text('"', std::string(random_.below(options_.payloadBytesMax), 'x'), '"');
    if (random_.chance(1, 8))
        message.contentType = "application/octet-stream";
    if (random_.chance(1, 8))
        message.headers = {{"via", "a"}, {"trace", ""}, {"via", "b"}};
    message.ts = trueTime(lab_.events.now()) + Duration(random_.between(-5000000, 5000000));
    if (random_.chance(1, 6))
        message.ttl = random_.chance(1, 4) ? Duration(std::chrono::hours(24 * 7))
                                           : Duration(random_.between(100000, 8000000));
    if (options_.jobsOnly || random_.chance(1, 3))
        makeJob(message);
    else if (random_.chance(1, 20)) // its recipient has no queue
        message.at = trueTime(lab_.events.now()) + Duration(random_.between(0, 10000000));
    request.credential = TokenKeeper::credentialOf(TokenKeeper::firstName);
    request.forward = random_.chance(1, 2);
    if (random_.chance(1, 2))
        request.ack = random_.chance(1, 5) ? replica::AckLevel::All : replica::AckLevel::Quorum;
    return request;
}

void Client::makeJob(replica::Draft& message)
{
    const auto drawName = [this](std::string_view stem, std::uint64_t count) {
        const std::string_view tail = random_.chance(1, 8) ? " that the index shortens" : "";
        return text(stem, random_.below(count), tail);
    };
    message.recipient = JobWorker::queueName(random_.below(JobWorker::queues));
    if (random_.chance(1, 2))
        message.key = drawName("key", 4);
    if (random_.chance(1, 3))
        message.priority = static_cast<std::int8_t>(random_.chance(1, 2) ? -9 : random_.between(1, 3));
    if (random_.chance(1, 2))
        message.group = JobWorker::groupName(random_);
    if (random_.chance(1, 6))
        message.at = trueTime(lab_.events.now()) + Duration(random_.between(-1000000, 3000000));
    else if (random_.chance(1, 4))
        message.delay = Duration(random_.between(0, 3000000));
    messaging::JobOptions job;
    if (random_.chance(1, 2)) {
        job.name = drawName("kind", 3);
        job.ref = text("ref", random_.below(5));
        message.job = job;
    }
    if (random_.chance(2, 3))
        return;
    if (random_.chance(3, 4)) {
        job.unique = drawName("name", 3);
        job.replace = random_.chance(1, 2);
    }
    if (job.unique.empty() || random_.chance(1, 4))
        job.attempts = static_cast<std::uint32_t>(random_.below(4));
    if (random_.chance(1, 4))
        job.maxTime = std::chrono::milliseconds(200 * random_.below(8));
    message.job = job;
}

void Client::begin(std::size_t operation)
{
    operations_[operation].done = false;
    ++open_;
    attempt(operation, static_cast<int>(random_.below(static_cast<std::uint64_t>(options_.nodes))));
}

void Client::attempt(std::size_t operation, int slot)
{
    Operation& op = operations_[operation];
    const std::uint32_t attempt = ++op.attempt;
    call_(slot, op.request,
          [this, operation, attempt](const Reply& reply) { answered(operation, attempt, reply); });
    const Duration patience(random_.between(300000, 1500000));
    lab_.events.after(patience, [this, operation, attempt] {
        const Operation& now = operations_[operation];
        if (now.done || now.attempt != attempt)
            return;
        lab_.coverage.seen(Kind::ClientTimeout);
        repeat(operation, Duration{}, -1);
    });
}

void Client::repeat(std::size_t operation, Duration after, int slot)
{
    // Voids what is still awaited of this attempt, its timeout above all.
    const std::uint32_t attempt = ++operations_[operation].attempt;
    if (slot < 0)
        slot = static_cast<int>(random_.below(static_cast<std::uint64_t>(options_.nodes)));
    lab_.events.after(after, [this, operation, attempt, slot] {
        const Operation& op = operations_[operation];
        if (op.done || op.attempt != attempt)
            return;
        lab_.coverage.seen(Kind::ClientRetry);
        this->attempt(operation, slot);
    });
}

void Client::answered(std::size_t operation, std::uint32_t attempt, const Reply& reply)
{
    Operation& op = operations_[operation];
    if (reply.kind <= Reply::Kind::Yielded) {
        const bool certain = reply.kind == Reply::Kind::Acknowledged;
        if (certain && op.seq && *op.seq != reply.seq &&
            !lab_.judge.committed().wasForgotten(op.request.message.msgId))
            lab_.judge.condemn(
                {"ExactlyOnce", text("client ", options_.number, " was told seq ", *op.seq, " and seq ",
                                     reply.seq, " for ", op.request.message.msgId)});
        if (certain)
            op.seq = reply.seq;
        if (op.done)
            return;
        op.done = true;
        --open_;
        ++acknowledged_;
        if (op.atEdge)
            lab_.coverage.seen(Kind::EdgeAcknowledged);
        return;
    }
    if (op.done || op.attempt != attempt)
        return;
    if (reply.kind == Reply::Kind::Denied || (op.atEdge && reply.kind == Reply::Kind::Rejected)) {
        op.done = true;
        --open_;
        return;
    }
    const bool redirected = reply.kind == Reply::Kind::Redirected;
    const Duration wait(redirected ? random_.between(0, 30000) : random_.between(5000, 200000));
    repeat(operation, wait, redirected ? reply.leader : -1);
}

} // namespace dsmsg::sim
