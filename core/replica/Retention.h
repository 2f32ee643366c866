// SPDX-License-Identifier: GPL-3.0-or-later
//
// Retention rules go through the log, and so do removals, by a rule or by hand: the state finds the messages,
// and the leader proposes their removal (RetentionPacer.h).
#pragma once

#include <map>

#include "core/replica/Orders.h"
#include "core/replica/QuotaGate.h"
#include "core/replica/RetentionPacer.h"

namespace dsmsg::replica {

class Retention final : public Part
{
public:
    /// `forgetsNothing` is called when the state has chosen ids to forget, but no entry is proposed for them.
    Retention(Engine& engine, Leadership& leadership, Orders& orders, QuotaGate& quotas,
              const Settings& settings, std::function<std::string()> whyLate,
              std::function<void()> forgetsNothing, std::function<void(const RoomLook&)> roomSeen)
        : engine_(engine)
        , leadership_(leadership)
        , orders_(orders)
        , quotas_(quotas)
        , whyLate_(std::move(whyLate))
        , forgetsNothing_(std::move(forgetsNothing))
        , roomSeen_(std::move(roomSeen))
        , mqttKeep_(settings.mqttKeep)
        , pacer_(settings.retentionInterval)
    {
    }

    void handle(const SetRetention& set, AnswerTo<SetRetention> answer);
    void handle(const SetRoom& set, AnswerTo<SetRoom> answer);
    void handle(const PreviewRetention& preview, AnswerTo<PreviewRetention> answer);
    void handle(const RemoveMessage& remove, AnswerTo<RemoveMessage> answer);

    void leadershipChanged() override
    {
        pacer_.restart(engine_.now());
        quotas_.counted({});
    }
    void applied(const StateReport& report) override;
    Instant deadline() const override
    {
        return leadership_.leads() ? pacer_.due().value_or(Instant::max()) : Instant::max();
    }
    void timePassed() override;
    void stop(const std::string& why) override;

private:
    void ruleSet(const messaging::RetentionRule& rule);
    void continuePreview(Instant end);
    void found(RetentionPacer::Ticket ticket, const State::Removals& removals);
    bool propose(const messaging::RetentionScan::Found& found);
    void remove(Seq seq, const std::optional<messaging::StoredMessage>& stored,
                AnswerTo<RemoveMessage> answer);

    Engine& engine_;
    Leadership& leadership_;
    Orders& orders_;
    QuotaGate& quotas_;
    const std::function<std::string()> whyLate_; ///< Replica::whyRemovalIsLate()
    const std::function<void()> forgetsNothing_;
    const std::function<void(const RoomLook&)> roomSeen_;
    const Duration mqttKeep_;
    RetentionPacer pacer_;
    AnswerTo<PreviewRetention> previewing_;                    ///< empty: no preview is running
    std::map<std::uint64_t, AnswerTo<RemoveMessage>> looking_; ///< for messages to be removed by hand
    std::uint64_t lastLook_ = 0;
};

} // namespace dsmsg::replica
