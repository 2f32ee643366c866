// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/SessionModel.h"

#include <algorithm>

#include "core/messaging/MessageCodec.h"

namespace dsmsg::sim {

raft::EntryPtr SessionModel::apply(const raft::EntryPtr& entry, Seq lastSeq)
{
    if (entry->kind != raft::EntryKind::Command)
        return entry;
    const auto command = messaging::readBatch(entry->data);
    if (!command || command->orders.size() != 1)
        return entry;
    index_ = entry->index;
    lastSeq_ = lastSeq;
    stored_.clear();
    if (const auto* batch = std::get_if<messaging::SessionSteps>(&command->orders.front()))
        carryOut(*batch, command->messages);
    else if (const auto* upkeep = std::get_if<messaging::SessionUpkeep>(&command->orders.front()))
        carryOut(*upkeep);
    else
        return entry;
    return std::make_shared<const raft::Entry>(
        raft::Entry{entry->term, entry->index, entry->kind,
                    messaging::encodeBatch(stored_, messaging::watermarkOf(entry->data))});
}

void SessionModel::carryOut(const messaging::SessionSteps& batch, std::span<const std::string_view> messages)
{
    const auto last = lastBatch_.find(batch.run);
    if (batch.number != (last == lastBatch_.end() ? 0 : last->second + 1) ||
        (batch.follows && refusing_.contains(batch.run))) {
        ++repeated_;
        return;
    }
    lastBatch_[batch.run] = batch.number;
    refusing_.erase(batch.run);
    at_ = batch.at;
    doubt_ = batch.doubt;
    auto next = messages.begin();
    for (const messaging::Step& step : batch.steps) {
        const Link link{batch.run, step.connection};
        const auto client = clients_.find(link);
        const auto* publish = std::get_if<messaging::steps::Publish>(&step.what);
        if ((publish != nullptr && batch.diskFull && !publish->lacksRoom) || client == clients_.end())
            refusing_.insert(batch.run);
        if (publish != nullptr && (batch.diskFull || publish->lacksRoom))
            continue;
        if (batch.lacksRoom && needsRoom(link, step)) {
            refusing_.insert(batch.run);
            continue;
        }
        const std::string_view message = publish != nullptr ? *next++ : std::string_view();
        if (const auto* opening = std::get_if<messaging::steps::Connect>(&step.what))
            connect(link, *opening);
        else if (client == clients_.end())
            continue;
        else if (const auto* closing = std::get_if<messaging::steps::Disconnect>(&step.what))
            disconnect(std::string(client->second), *closing);
        else
            carryOut(sessions_.at(client->second), step);
        if (publish != nullptr)
            store(messaging::decodeMessage(message)->toMessage(), publish->retain);
    }
}

bool SessionModel::needsRoom(Link link, const messaging::Step& step) const
{
    if (const auto* opening = std::get_if<messaging::steps::Connect>(&step.what))
        return opening->expiry > Duration::zero() && !sessions_.contains(opening->client);
    const auto* subscription = std::get_if<messaging::Subscription>(&step.what);
    if (subscription == nullptr || !clients_.contains(link))
        return false;
    const Session& session = sessions_.at(clients_.at(link));
    return session.expiry > Duration::zero() &&
           std::ranges::count(session.kept.subscriptions, subscription->name,
                              &messaging::Subscription::name) == 0;
}

void SessionModel::carryOut(Session& session, const messaging::Step& step)
{
    auto& [connection, resumed, subscriptions, progress, unreleased] = session.kept;
    const auto placeOf = [&session](const std::string& name) {
        return std::ranges::find(session.kept.subscriptions, name, &messaging::Subscription::name);
    };
    if (const auto* publish = std::get_if<messaging::steps::Publish>(&step.what)) {
        if (publish->packetId != 0 && std::ranges::count(unreleased, publish->packetId) == 0)
            unreleased.insert(std::ranges::lower_bound(unreleased, publish->packetId), publish->packetId);
    } else if (const auto* release = std::get_if<messaging::steps::Release>(&step.what)) {
        std::erase(unreleased, release->packetId);
    } else if (const auto* reached = std::get_if<messaging::steps::Progress>(&step.what)) {
        progress = *reached;
    } else if (const auto* end = std::get_if<messaging::steps::Unsubscribe>(&step.what)) {
        if (const auto place = placeOf(end->name); place != subscriptions.end())
            subscriptions.erase(place);
    } else if (session.expiry > Duration::zero()) {
        messaging::Subscription subscription = std::get<messaging::Subscription>(step.what);
        const auto place = placeOf(subscription.name);
        subscription.after = place != subscriptions.end() ? place->after : lastSeq_;
        (place != subscriptions.end() ? *place : subscriptions.emplace_back()) = subscription;
        std::ranges::sort(subscriptions, {}, &messaging::Subscription::name);
    }
}

void SessionModel::connect(Link link, const messaging::steps::Connect& step)
{
    Session session{link, step.expiry, step.will};
    if (step.expiry > Duration::zero())
        session.kept.progress.cursor = lastSeq_;
    if (const auto found = sessions_.find(step.client); found != sessions_.end()) {
        Session& before = found->second;
        if (before.link) {
            clients_.erase(*before.link);
            before.offlineSince = at_;
        }
        const bool resumes = !step.clean && !hasEnded(before);
        const bool moves = before.link.has_value();
        if (!resumes || (before.due() <= at_ && !moves))
            publishWill(before);
        if (resumes)
            session.kept = before.kept;
        session.kept.resumed = resumes;
    }
    if (const auto& will = step.will) {
        const Link last = std::exchange(
            lastWithWill_[will->message.recipient + (will->retain ? "" : will->message.payload)], link);
        if (clients_.contains(last) && last.first != link.first)
            sessions_.at(clients_[last]).succeededAt = lastBatch_.at(last.first) + 1;
    }
    session.kept.connection = link.second;
    sessions_.insert_or_assign(step.client, std::move(session));
    clients_[link] = step.client;
}

void SessionModel::disconnect(const std::string& client, const messaging::steps::Disconnect& step)
{
    Session& session = sessions_.at(client);
    clients_.erase(std::exchange(session.link, std::nullopt).value_or(Link()));
    session.offlineSince = at_;
    session.expiry = step.expiry.value_or(session.expiry);
    if (!step.withWill)
        session.will.reset();
    settle(client);
}

void SessionModel::settle(const std::string& client)
{
    Session& session = sessions_.at(client);
    if (session.due() <= at_)
        publishWill(session);
    if (hasEnded(session))
        sessions_.erase(client);
}

void SessionModel::carryOut(const messaging::SessionUpkeep& upkeep)
{
    at_ = upkeep.at;
    doubt_ = upkeep.doubt;
    for (auto& [client, session] : sessions_) {
        if (upkeep.retimes && !session.link && isFromWrongClock(session.offlineSince, at_))
            session.offlineSince = at_;
    }
    const auto lastBatch = lastBatch_;
    for (const std::uint64_t run : upkeep.silentRuns) {
        if (lastBatch_.erase(run) > 0)
            ended_.insert(run);
    }
    for (const auto& [link, client] : std::map(clients_)) {
        if (!lastBatch_.contains(link.first))
            disconnect(client, {sessions_.at(client).succeededAt < lastBatch.at(link.first)});
    }
    std::set<std::pair<UnixTime, std::string>> due;
    for (const auto& [client, session] : sessions_) {
        if (!session.link && session.due() <= at_)
            due.emplace(session.due(), client);
    }
    for (const auto& [time, client] : due)
        settle(client);
}

void SessionModel::publishWill(Session& session)
{
    if (auto will = std::exchange(session.will, std::nullopt)) {
        will->message.originalTs = will->message.receiveTs = at_;
        store(will->message, will->retain);
        ++wills_;
    }
}

void SessionModel::store(messaging::Message message, bool retains)
{
    if (const auto before = retains ? retained_.extract(message.recipient) : decltype(retained_)::node_type())
        tenures_[before.mapped()].until = index_;
    if (retains && !message.payload.empty()) {
        retained_[message.recipient] = message.msgId;
        tenures_[message.msgId].from = index_;
    }
    stored_.push_back(std::move(message));
}

const messaging::FoundSession* SessionModel::sessionOf(Link link) const
{
    const auto client = clients_.find(link);
    return client != clients_.end() ? &sessions_.at(client->second).kept : nullptr;
}

} // namespace dsmsg::sim
