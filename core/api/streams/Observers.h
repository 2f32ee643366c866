// SPDX-License-Identifier: GPL-3.0-or-later
//
// GET /observe?every_ms=&after=: what the monitor lives on. One sampler for all observers, at the fastest
// interval that one of them asked for: it asks the node once for a sample and the events since the slowest of
// those that can take any, and each observer gets what it lacks. At most one question is under way, so that a
// node that does not answer is not asked again and again.
#pragma once

#include <QObject>
#include <QTimer>
#include <memory>
#include <vector>

#include "core/api/Caller.h"
#include "core/api/metrics/FrontFigures.h"
#include "core/api/streams/ObserveStream.h"

namespace dsmsg::api {

class Observers final : public QObject
{
    Q_OBJECT

public:
    /// All parts outlive the Observers, and the connections end before it.
    struct Parts
    {
        const HttpLimits& limits;
        const FiguresSource& figures;
    };
    explicit Observers(const Parts& parts);

    void open(const Request& request, const Caller& caller);

    std::size_t count() const { return streams_.size(); }
    std::uint64_t refused() const { return refused_; }

private:
    using Time = std::chrono::steady_clock::time_point;

    void sampleNow();
    void observed(const node::Observation& observation, std::uint64_t asked);
    void dropEnded();
    /// The shortest interval that an observer asked for. There must be an observer.
    std::chrono::milliseconds pace() const;
    std::optional<std::uint64_t> leastCursor() const;

    const Parts parts_;
    std::vector<std::shared_ptr<ObserveStream>> streams_;
    std::optional<front::Client> asker_; ///< the newest observer; all samples are requested as this client
    QTimer sampler_;
    std::optional<Time> askedAt_; ///< a question is under way
    Time lastComment_{};
    std::uint64_t refused_ = 0;
};

/// Reads every_ms and after; `lastEventId`, the header, wins over `after`. None: `wish` is what was asked
/// for.
std::optional<Refusal> readObserveWish(const std::string& rawQuery, std::string_view lastEventId,
                                       const HttpLimits& limits, ObserveStream::Wish& wish);

} // namespace dsmsg::api
