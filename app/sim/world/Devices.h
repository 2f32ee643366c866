// SPDX-License-Identifier: GPL-3.0-or-later
//
// The MQTT clients of one node, as their steps reach its Uplink. All nodes draw from the same few client ids,
// so sessions move and are taken over. What the node is told is compared with the SessionModel.
#pragma once

#include "app/sim/world/Lab.h"
#include "app/sim/world/SimNode.h"
#include "core/replica/sessions/Uplink.h"

namespace dsmsg::sim {

class Devices
{
public:
    Devices(Lab& lab, SimNode& node)
        : lab_(lab)
        , node_(node)
        , random_(lab.dice())
        , pause_(Milliseconds(random_.between(30, 300)))
    {
    }

    void start() { tick(); }
    /// Every client leaves.
    void finish() { finishing_ = true; }

private:
    struct Connection
    {
        bool hasSession = false;
        bool superseded = false;
    };

    Instant now() const { return Instant(lab_.events.now()); }
    void tick();
    void act();
    void connect();
    void act(std::uint64_t connection);
    void add(messaging::Step step, std::optional<replica::Draft> message = {});
    void exchange();
    void answered(std::uint64_t batch, const replica::ExchangedSessions& answer);
    void readRetained();
    void judgeRetained(const messaging::RetainedPage& page, LogIndex since);
    std::string newId();
    std::string topic();

    Lab& lab_;
    SimNode& node_;
    Random random_;
    const Duration pause_;
    bool finishing_ = false;
    std::uint32_t process_ = 0; ///< NodeView::run of the process that has the uplink
    std::optional<replica::Uplink> uplink_;
    std::map<std::uint64_t, Connection> connections_;
    std::deque<std::string> unconfirmed_; ///< for each step the id of its message, or nothing
    std::uint64_t lastNumber_ = 0;
};

} // namespace dsmsg::sim
