// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/load/Generator.h"

namespace dsmsg::load {

Generator::Generator(const Settings& settings, Transport transport, Source source, Sink sink)
    : settings_(settings)
    , source_(std::move(source))
    , sink_(std::move(sink))
    , pacer_(settings.pace)
    , sender_(settings.window, std::move(transport), std::bind_front(&Generator::next, this), [this] {
        if (!timer_.isActive())
            done_();
    })
{
    timer_.setTimerType(Qt::PreciseTimer);
    connect(&timer_, &QTimer::timeout, this, &Generator::tick);
}

void Generator::start(std::function<void()> done)
{
    done_ = std::move(done);
    clock_.start();
    timer_.start(Milliseconds(4));
    sender_.fill();
}

void Generator::stop()
{
    if (!timer_.isActive())
        return;
    timer_.stop();
    sender_.fill();
}

void Generator::tick()
{
    const Elapsed at = now();
    elapsed_ = std::chrono::duration_cast<Milliseconds>(at);
    if (at >= settings_.pace.duration || (pacer_.isOver(at) && counts().inFlight == 0))
        return stop();
    if (settings_.lagMax)
        skipped_ += pacer_.skip(at, *settings_.lagMax);
    sender_.fill();
}

std::optional<Sender::Message> Generator::next()
{
    const Elapsed at = now();
    const auto due = timer_.isActive() && at < settings_.pace.duration ? pacer_.take(at) : std::nullopt;
    if (!due)
        return std::nullopt;
    const quint64 number = taken_++;
    return Sender::Message{source_(number), [this, number, due = *due](const client::SendResult& result) {
                               if (result.isStored())
                                   latency_.record(std::chrono::duration_cast<Duration>(now() - due));
                               if (sink_)
                                   sink_(number, result);
                           }};
}

} // namespace dsmsg::load
