// SPDX-License-Identifier: GPL-3.0-or-later
//
// Answers that take long to write, such as pages of messages. Each is written in steps, and between the steps
// the HTTP thread serves the other clients, so that readers of large pages delay no message. While sends are
// in flight, the steps take a quarter of the thread's time. Answers are written one at a time: of a waiting
// answer, only the first step is in memory. Everything happens in the HTTP thread.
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
#include "core/base/Result.h"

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
        std::function<std::size_t()> unsentBytes; ///< answer bytes that clients have not read yet
        std::function<bool()> send;               ///< whether a send is in flight
        std::function<bool(std::uint64_t)> holdsLargeAnswer{}; ///< whether that account has one unread
    };
    /// `limits` and `budget` outlive this.
    LongAnswers(const HttpLimits& limits, AnswerBudget& budget, Others others);

    /// Call when any answer is handed to its connection, whether or not it was written in steps. The budget
    /// counts its `bytes` until the client has read them.
    void answered(std::size_t bytes);
    const AnswerBudget& budget() const { return budget_; }
    /// Refuses a large answer for that Account::number while too many are unread.
    Result<void> admitLarge(std::uint64_t account) const;

    /// Takes the first step within the call, and more while no other answer waits and the turn lasts.
    void write(std::uint64_t connection, Step step);
    /// The client has left.
    void forget(std::uint64_t connection);
    /// The size limit of a page that has `bytes` already. It is lower while clients leave many answer bytes
    /// unread, so that slow clients do not fill the memory.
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
    QTimer recount_; ///< recounts the unsent bytes while there are many
};

} // namespace dsmsg::api
