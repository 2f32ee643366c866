// SPDX-License-Identifier: GPL-3.0-or-later
//
// An operator who sets, changes and clears a room of about the size of what the cluster keeps. When the
// cluster has converged, the operator makes a trial: one recipient fills a new room, and must be refused
// alone. Then its messages are read, or the room is cleared, and it must be served again.
#pragma once

#include "app/sim/world/Client.h"

namespace dsmsg::sim {

class RoomOperator
{
public:
    using Command = std::function<void(SimProcess&, OrderAnswer)>;
    struct Calls
    {
        std::function<void(int slot, Command, const OrderAnswer&)> command;
        Client::Call send;
        std::function<void()> restartNode;
    };

    RoomOperator(Lab& lab, Calls calls);

    void start();
    void finish() { finished_ = true; }
    /// Takes the next step of the trial, or repeats the last. Returns what is amiss; empty: it is passed.
    std::string continueTrial();

private:
    enum class Stage : std::uint8_t
    {
        ClearingRule,
        SettingRoom,
        Filling,
        SendingBeside,
        SendingFromJob,
        Releasing,
        SendingAgain,
        Trimming
    };

    void makeRoomForTicks();
    int leader() const;
    std::uint64_t usedAtLeast() const;
    std::uint64_t usedAtMost() const;
    /// Ends `stage`, unless an earlier answer has ended it.
    void pass(Stage stage);
    template <class Order>
    void command(void (SimProcess::*method)(const Order&, OrderAnswer), const Order& order);
    void send(const std::string& recipient, std::uint64_t bytes = 0);

    Lab& lab_;
    Calls calls_;
    Random random_;
    const bool releasesByClearing_;
    bool finished_ = false;
    Stage stage_ = Stage::ClearingRule;
    messaging::Room room_; ///< of the trial; not set before it
    std::uint64_t sent_ = 0;
};

} // namespace dsmsg::sim
