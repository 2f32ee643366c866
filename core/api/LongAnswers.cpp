// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/LongAnswers.h"

#include <algorithm>
#include <chrono>

#include "core/front/Limits.h"

namespace dsmsg::api {

namespace {

/// How long the steps run before they yield. A send can be delayed by this twice: coming in, and going out.
constexpr std::chrono::microseconds turnMax{500};
/// While clients send messages, the steps pause this many times as long as they have run.
constexpr int rest = 3;
constexpr std::chrono::milliseconds recountInterval{50};

} // namespace

LongAnswers::LongAnswers(const HttpLimits& limits, AnswerBudget& budget, Others others)
    : limits_(limits)
    , budget_(budget)
    , others_(std::move(others))
    , next_(this)
    , recount_(this)
{
    next_.setSingleShot(true);
    next_.setTimerType(Qt::PreciseTimer);
    connect(&next_, &QTimer::timeout, this, &LongAnswers::turn);
    recount_.setSingleShot(true);
    connect(&recount_, &QTimer::timeout, this, &LongAnswers::countUnsent);
}

void LongAnswers::answered(std::size_t bytes)
{
    if (bytes >= bytesPerStep)
        countUnsent();
    else if (bytes >= bytesPerStep / 16 && !recount_.isActive())
        recount_.start(recountInterval);
}

Result<void> LongAnswers::admitLarge(std::uint64_t account) const
{
    const std::size_t used = budget_.used();
    if (used < front::largeBuffersBytesFor(true) ||
        used < front::largeBuffersBytesFor(others_.holdsLargeAnswer(account)))
        return {};
    return Error{Error::Kind::Busy, "this node is sending too many large messages; retry later"};
}

void LongAnswers::countUnsent()
{
    const std::size_t unsent = others_.unsentBytes();
    budget_.setUnsent(unsent);
    if (unsent >= bytesPerStep && !recount_.isActive())
        recount_.start(recountInterval);
}

void LongAnswers::write(std::uint64_t connection, Step step)
{
    const auto begin = std::chrono::steady_clock::now();
    // A short answer is complete after its first step and waits for no long one.
    bool more = step();
    while (more && waiting_.empty() && std::chrono::steady_clock::now() < begin + turnMax)
        more = step();
    if (!more)
        return;
    waiting_.push_back({connection, std::move(step)});
    if (!next_.isActive())
        turnAfter(std::chrono::steady_clock::now() - begin);
}

void LongAnswers::forget(std::uint64_t connection)
{
    std::erase_if(waiting_, [connection](const Job& job) { return job.connection == connection; });
}

std::size_t LongAnswers::pageBytesMax(std::size_t bytes) const
{
    if (bytes < bytesPerStep)
        return limits_.pageBytesMax;
    return std::min(budget_.free() / 2, limits_.pageBytesMax);
}

void LongAnswers::turnAfter(std::chrono::steady_clock::duration turn)
{
    next_.start(others_.send() ? std::chrono::ceil<std::chrono::milliseconds>(rest * turn)
                               : std::chrono::milliseconds::zero());
}

void LongAnswers::turn()
{
    const auto begin = std::chrono::steady_clock::now();
    do {
        if (waiting_.empty())
            return;
        // Dequeued first: the last step writes the answer, which may end the connection and call forget().
        Job job = std::move(waiting_.front());
        waiting_.pop_front();
        if (job.step())
            waiting_.push_front(std::move(job));
    } while (std::chrono::steady_clock::now() < begin + turnMax);
    if (!waiting_.empty())
        turnAfter(std::chrono::steady_clock::now() - begin);
}

} // namespace dsmsg::api

#include "moc_LongAnswers.cpp"
