// SPDX-License-Identifier: GPL-3.0-or-later
//
// The part of the state machine that handles topic filters and MQTT sessions.
#include "core/state/StateMachine.h"

namespace dsmsg::messaging {

void StateMachine::loadTopics(const std::vector<StatePart>& parts)
{
    hasTopicsMark_ = std::ranges::count(parts, topicsMark, &StatePart::key) > 0;
    cursors_.load(parts);
    unstoredAt_.reset();
    sessions_.load();
}

Result<const UnstoredTopics*> StateMachine::unstoredTopics()
{
    if (unstoredAt_ == queues_.ledger().headChanges())
        return &unstored_;
    const auto rules = store_.rules();
    if (!rules)
        return rules.error();
    unstoredAt_ = queues_.ledger().headChanges();
    unstored_ = {};
    for (const RetentionRule& rule : *rules) {
        if (rule.isFilter && rule.limits.unstored)
            unstored_.fingerprint += hashOf(unstored_.filters.emplace_back(rule.recipient.value_or("")));
    }
    if (unstored_.filters.empty())
        return &unstored_;
    const auto keep = [this](const std::string& taken) {
        if (std::ranges::any_of(unstored_.filters,
                                [&](const std::string& filter) { return filtersOverlap(filter, taken); }))
            unstored_.fingerprint += 3 * hashOf(unstored_.queued.emplace_back(taken));
    };
    for (const auto& [name, head] : queues_.ledger().all()) {
        keep(head.rule.filter ? head.rule.filter->text() : name);
        std::ranges::for_each(head.rule.filters, keep);
    }
    return &unstored_;
}

Result<void> StateMachine::markTopics()
{
    return std::exchange(hasTopicsMark_, true) ? Result<void>()
                                               : store_.setPart({std::string(topicsMark), "1"});
}

std::optional<SessionState::Effect> StateMachine::applySessions(const Batch& batch, const AppliedState& state,
                                                                AppliedEntry& out)
{
    if (batch.orders.size() != 1)
        return std::nullopt;
    const SessionState::Context context{*access_,
                                        state.lastSeq,
                                        batch.messages,
                                        batch.rules.checksShares,
                                        batch.rules.sparesWills,
                                        room().isSet(),
                                        batch.rules.keepsOwners,
                                        batch.rules.keepsOwed};
    std::optional<SessionState::Effect> effect;
    if (const auto* steps = std::get_if<SessionSteps>(&batch.orders.front()))
        effect = sessions_.apply(*steps, context);
    else if (const auto* upkeep = std::get_if<SessionUpkeep>(&batch.orders.front()))
        effect = sessions_.apply(*upkeep, context);
    else
        return std::nullopt;
    for (const std::string& queue : effect->forgottenQueues)
        out.jobs.push_back({queue, {}, true, {}, {}, {}});
    return effect;
}

} // namespace dsmsg::messaging
