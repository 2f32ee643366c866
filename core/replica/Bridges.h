// SPDX-License-Identifier: GPL-3.0-or-later
//
// The status reports of bridges go through the log, so that every node shows them, and a new leader keeps the
// messages that a bridge still needs.
#pragma once

#include <set>

#include "core/replica/Orders.h"

namespace dsmsg::replica {

class Bridges final : public Part
{
public:
    Bridges(Engine& engine, Leadership& leadership, Orders& orders)
        : engine_(engine)
        , leadership_(leadership)
        , orders_(orders)
    {
    }

    void handle(const NoteBridge& note, AnswerTo<NoteBridge> answer);
    void handle(const GetBridges&, const AnswerTo<GetBridges>& answer) { answer(bridges_); }
    const std::shared_ptr<const messaging::BridgeRegistry::Bridges>& all() const { return bridges_; }

    void applied(const StateReport& report) override { bridges_ = report.bridges; }

private:
    Engine& engine_;
    Leadership& leadership_;
    Orders& orders_;
    std::shared_ptr<const messaging::BridgeRegistry::Bridges> bridges_;
};

} // namespace dsmsg::replica
