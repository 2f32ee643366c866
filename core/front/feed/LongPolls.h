// SPDX-License-Identifier: GPL-3.0-or-later
//
// Requests whose answer waits for a message: each is a subscriber of the feed that leaves with the first one.
// So a thousand that wait for different recipients cost a comparison each when something comes, not a read.
// In the HTTP thread.
#pragma once

#include <QObject>
#include <QTimer>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/front/feed/Feed.h"

namespace dsmsg::front {

class LongPolls final : public QObject
{
    Q_OBJECT

public:
    struct Wakeup
    {
        std::optional<std::uint64_t>
            position;                      ///< of the first message; none: time is over, or none can be read
        std::optional<BeyondEnd> beyond{}; ///< why no message could come
        std::string refusal{};             ///< why the client must ask another node; empty: it need not
    };
    using Answer = std::function<void(const Wakeup& outcome)>;

    /// Both outlive this.
    LongPolls(Feed& feed, const Limits& limits);
    ~LongPolls() override;

    /// Calls `answer` once, later, for whichever of the wishes comes true first, unless `connection` is
    /// forgotten before. False: too many wait.
    bool wait(std::uint64_t connection, std::vector<FeedWish> wishes, Milliseconds patience, Answer answer);
    /// Answers the waiters of `connection` as if their time were up.
    void end(std::uint64_t connection);
    /// The client has left.
    void forget(std::uint64_t connection);
    std::size_t waiting() const { return waiters_.size(); }
    std::uint64_t refused() const { return refused_; } ///< since start, at the bound

private:
    class Waiter;
    using Time = std::chrono::steady_clock::time_point;
    using Key = std::pair<Time, std::uint64_t>; ///< when it has waited enough, and a number

    void settle(Key key, std::optional<std::uint64_t> position, std::string refusal = {});
    void expire();
    void arm();

    Feed& feed_;
    const Limits& limits_;
    std::map<Key, std::unique_ptr<Waiter>> waiters_;
    std::multimap<std::uint64_t, Key> ofConnection_;
    std::uint64_t lastNumber_ = 0;
    std::uint64_t refused_ = 0;
    QTimer timer_;
};

} // namespace dsmsg::front
