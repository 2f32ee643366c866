// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/sessions/Relay.h"

#include <QLoggingCategory>

namespace dsmsg::front {

namespace {

Q_LOGGING_CATEGORY(lcRelay, "dsmsg.mqtt")

constexpr std::size_t relayedRunsMax = 10'000;

} // namespace

Relay::Relay(std::shared_ptr<node::UnstoredInbox> inbox, const Clock& clock, std::function<void()> wake)
    : inbox_(std::move(inbox))
    , clock_(clock)
{
    inbox_->setWake(std::move(wake));
}

void Relay::setTopics(const messaging::UnstoredTopics& topics)
{
    topics_ = {};
    for (const bool isQueued : {false, true}) {
        for (const std::string& text : isQueued ? topics.queued : topics.filters) {
            if (const auto filter = messaging::TopicFilter::parse(text))
                topics_.insert(*filter, isQueued);
        }
    }
}

bool Relay::isUnstored(std::string_view topic) const
{
    bool hasRule = false;
    bool hasQueue = false;
    topics_.match(topic, [&](bool isQueued) { (isQueued ? hasQueue : hasRule) = true; });
    return hasRule && !hasQueue;
}

void Relay::write(CborWriter& writer, const UnstoredMessage& message)
{
    for (const std::string_view part : {message.topic, message.client, message.properties, message.payload})
        writer.bytes(part);
}

bool Relay::takeBatch()
{
    while (auto batch = inbox_->take()) {
        if (last_.size() > relayedRunsMax)
            last_.clear();
        std::uint64_t& last = last_[batch->run];
        if (batch->number <= last) // repeated after an election
            continue;
        if (last != 0 && batch->number != last + 1 && losses_.met("gap", clock_.now()))
            qCWarning(
                lcRelay,
                "This node has missed unstored MQTT messages: it was too slow for them, or lost its link to the leader.");
        last = batch->number;
        batch_ = std::move(*batch);
        reader_ = CborReader(batch_.messages);
        return true;
    }
    return false;
}

std::optional<UnstoredMessage> Relay::next(Seq tail)
{
    while (((reader_.ok() && !reader_.finished()) || takeBatch()) && batch_.after <= tail) {
        const UnstoredMessage message{reader_.bytes(), reader_.bytes(), reader_.bytes(),
                                      reader_.bytes(), batch_.after,    ++offered_};
        if (reader_.ok())
            return message;
    }
    return std::nullopt;
}

} // namespace dsmsg::front
