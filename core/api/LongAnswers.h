// SPDX-License-Identifier: GPL-3.0-or-later
//
// Answers that take more than a moment to write, as pages of messages do. Each is written in steps, and
// between the steps the HTTP thread serves the other clients, so that readers of large pages delay no
// message. While messages are on their way, the steps take a quarter of the thread's time. One answer is
// written after the other: of those that wait, only the first step is in memory. Everything happens in the
// HTTP thread.
#pragma once

#include <QObject>
#include <QTimer>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>

#include "core/api/Names.h"
#include "core/base/AnswerBudget.h"

namespace dsmsg::api {

class LongAnswers final : public QObject
{
    Q_OBJECT

public:
    /// What one step reads and writes, unless one message is larger.
    static constexpr std::uint32_t messagesPerStep = 256;
    static constexpr std::size_t bytesPerStep = 256 * 1024;


    /// A bounded part of the work. True: there is more to do.
    using Step = std::function<bool()>;

    struct Others
    {
        std::function<std::size_t()> unsentBytes; ///< what all clients together have not taken yet
        std::function<bool()> send;               ///< a message is on its way
    };
    /// `limits` and `budget` outlive this.
    LongAnswers(const HttpLimits& limits, AnswerBudget& budget, Others others);

    /// An answer of so many bytes was handed to its connection, however it was written. The budget counts it
    /// until its client has read it.
    void answered(std::size_t bytes);
    const AnswerBudget& budget() const { return budget_; }

    /// Takes the first step within the call, and more while no other answer waits and the turn lasts.
    void write(std::uint64_t connection, Step step);
    /// The client has left.
    void forget(std::uint64_t connection);
    /// Where a page ends that has `bytes` already: earlier than usual while clients leave much of their
    /// answers untaken, so that many slow ones do not fill the memory.
    std::size_t pageBytesMax(std::size_t bytes) const;

private:
    struct Job
    {
        std::uint64_t connection = 0;
        Step step;
    };
    void countUnsent();
    void turn();
    void turnAfter(std::chrono::steady_clock::duration turn);

    const HttpLimits& limits_;
    AnswerBudget& budget_;
    const Others others_;
    std::deque<Job> waiting_;
    QTimer next_;
    QTimer recount_; ///< runs while much is unsent
};

} // namespace dsmsg::api
