// SPDX-License-Identifier: GPL-3.0-or-later
//
// The leader's part in delivery: it moves the watermark through the log, and nobody else does
// (DeliveryPacer.h). Every entry moves it; the leader proposes an extra entry when a message is due, when too
// many are undelivered, or when a client forces delivery.
#pragma once

#include <map>

#include "core/replica/Orders.h"

namespace dsmsg::replica {

class Deliveries final : public Part
{
public:
    Deliveries(Engine& engine, Leadership& leadership, Orders& orders, const Settings& settings)
        : engine_(engine)
        , leadership_(leadership)
        , orders_(orders)
        , settings_(settings)
    {
    }

    void handle(const ForceDelivery&, AnswerTo<ForceDelivery> answer);

    void leadershipChanged() override { arm(); }
    void applied(const StateReport& report) override;
    Instant deadline() const override { return due_; }
    void timePassed() override;
    void stop(const std::string& why) override;

private:
    void deliverAllBut(std::size_t kept);
    void arm();
    std::optional<raft::Proposed> moveWatermark(UnixTime watermark);
    /// The lowest watermark that leaves at most `kept` messages undelivered; none when no more than that are
    /// undelivered.
    void askHeld(std::size_t kept, std::function<void(std::optional<UnixTime>)> then);
    void force(AnswerTo<ForceDelivery> answer, std::optional<UnixTime> newest);

    Engine& engine_;
    Leadership& leadership_;
    Orders& orders_;
    const Settings& settings_;
    Instant due_ = Instant::max();
    bool relieving_ = false; ///< the buffer is too full, and what to do is being worked out
    std::map<std::uint64_t, AnswerTo<ForceDelivery>> forcing_; ///< a query for held messages is in flight
    std::uint64_t lastForced_ = 0;
};

} // namespace dsmsg::replica
