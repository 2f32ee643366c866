// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares the applied state with that of the other nodes (DivergenceWatch.h).
#pragma once

#include "core/replica/Engine.h"
#include "core/replica/Part.h"

namespace dsmsg::replica {

class Divergence final : public Part
{
public:
    Divergence(Engine& engine, ServerId self)
        : engine_(engine)
        , self_(self)
        , next_(engine.now() + interval)
    {
    }

    void heard(ServerId from, const StateMark& mark);
    /// Describes a divergence that the nodes could not decide; empty: there is none.
    const std::string& unsettled() const { return unsettled_; }

    void applied(const StateReport& report) override;
    Instant deadline() const override { return next_; }
    void timePassed() override;

private:
    static constexpr Milliseconds interval{1000};
    void tell();
    void compare();

    Engine& engine_;
    const ServerId self_;
    Instant next_;
    DivergenceWatch watch_;
    std::string unsettled_;
};

} // namespace dsmsg::replica
