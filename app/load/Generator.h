// SPDX-License-Identifier: GPL-3.0-or-later
//
// A load on Qt's event loop: a Sender that takes its messages when a Pacer says that they are due. While the
// window is full the messages wait, and then the load makes up for the lost time.
#pragma once

#include <QElapsedTimer>
#include <QTimer>

#include "app/load/Pacer.h"
#include "app/load/Sender.h"
#include "core/base/Histogram.h"

namespace dsmsg::load {

struct Figures : Counts
{
    quint64 skipped = 0;     ///< were due, but the load was more than lagMax behind
    Milliseconds elapsed{0}; ///< while it was sending
    Histogram latency;       ///< of the stored messages, measured from their due times
    bool sending = true;

    bool ended() const { return !sending && inFlight == 0; }
};

class Generator : public QObject
{
public:
    struct Settings
    {
        Pace pace; ///< the backlog at the end of its duration is not sent
        Window window;
        std::optional<Milliseconds> lagMax{}; ///< none: no message is skipped
    };
    /// Messages are numbered from 0, in the order in which they are sent.
    using Source = std::function<client::Draft(quint64 number)>;
    using Sink = std::function<void(quint64 number, const client::SendResult& result)>;

    /// `sink` may be empty.
    Generator(const Settings& settings, Transport transport, Source source, Sink sink);

    /// `done` is called once, later, when sending has ended and every message has its result. It must not
    /// destroy the generator.
    void start(std::function<void()> done);
    /// Sends no more. Not to be called from the source or the sink.
    void stop();
    const Counts& counts() const { return sender_.counts(); }
    Figures figures() const { return {counts(), skipped_, elapsed_, latency_, timer_.isActive()}; }

private:
    void tick();
    std::optional<Sender::Message> next();
    Elapsed now() const { return Elapsed(clock_.nsecsElapsed()); }

    Settings settings_;
    Source source_;
    Sink sink_;
    std::function<void()> done_;
    Pacer pacer_;
    QElapsedTimer clock_;
    QTimer timer_; ///< active while it is sending
    quint64 taken_ = 0;
    quint64 skipped_ = 0;
    Milliseconds elapsed_{0};
    Histogram latency_;
    Sender sender_;
};

} // namespace dsmsg::load
