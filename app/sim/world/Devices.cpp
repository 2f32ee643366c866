// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/Devices.h"

#include <algorithm>

namespace dsmsg::sim {

namespace steps = messaging::steps;

std::string Devices::newId()
{
    return text("mqtt-", node_.slot(), '-', ++lastNumber_);
}

std::string Devices::topic()
{
    const char* const device = random_.chance(1, 2) ? "/lamp" : "";
    return text("room/", random_.below(3), device);
}

void Devices::tick()
{
    lab_.events.after(Duration(random_.between(1000, 2 * pause_.count())), [this] { tick(); });
    if (!node_.up() || node_.frozen())
        return;
    if (uplink_ && (process_ != node_.view().run || uplink_->isLost(now()))) {
        uplink_.reset();
        connections_.clear();
        unconfirmed_.clear();
    }
    if (!uplink_ && finishing_)
        return;
    if (!uplink_)
        uplink_.emplace(random_.next() / 2 + 1, now());
    process_ = node_.view().run;
    const bool serves =
        std::ranges::any_of(connections_, [](const auto& one) { return one.second.hasSession; });
    if (serves && lab_.judge.committed().sessions().hasEnded(uplink_->run()))
        lab_.judge.condemn({"Sessions", text("the clients of ", nameOfSlot(node_.slot()),
                                             " count as gone, and it still serves them")});
    for (std::uint64_t left = random_.below(4); left > 0; --left)
        act();
    exchange();
}

void Devices::act()
{
    if (connections_.empty() || random_.chance(1, 20))
        return finishing_ || !random_.chance(1, 3) ? void() : connect();
    if (random_.chance(1, 20))
        return readRetained();
    const auto& [number, connection] =
        *std::next(connections_.begin(), std::ptrdiff_t(random_.below(connections_.size())));
    if (finishing_ || connection.superseded || random_.chance(1, 40)) {
        add({number, steps::Disconnect{random_.chance(1, 2),
                                       random_.chance(1, 8) ? std::optional(Duration()) : std::nullopt}});
        connections_.erase(std::uint64_t{number});
    } else if (connection.hasSession) {
        act(number);
    }
}

void Devices::connect()
{
    steps::Connect step{text("device", random_.below(8)), {"", true}, random_.chance(1, 5)};
    step.expiry = Milliseconds(random_.chance(1, 5) ? 0 : random_.between(1, 5000));
    if (random_.chance(2, 3)) {
        messaging::Will& will = step.will.emplace();
        will.message.msgId = newId();
        will.message.sender = step.client;
        will.message.recipient = topic();
        will.message.payload = "\"gone\"";
        will.retain = random_.chance(1, 2);
        will.delay = Milliseconds(random_.chance(1, 2) ? 0 : random_.between(1, 4000));
    }
    connections_[++lastNumber_];
    add({lastNumber_, std::move(step)});
}

void Devices::act(std::uint64_t connection)
{
    const auto packetId = static_cast<std::uint16_t>(random_.below(4));
    switch (random_.below(8)) {
    case 0:
        return add({connection, steps::Release{static_cast<std::uint16_t>(packetId + 1)}});
    case 1:
        return add(
            {connection, messaging::Subscription{topic() + "/#", static_cast<std::uint8_t>(packetId % 3)}});
    case 2:
        return add({connection, steps::Unsubscribe{topic() + "/#"}});
    case 3:
        return add({connection, steps::Progress{node_.applied().lastSeq,
                                                {{Seq(1), static_cast<std::uint16_t>(packetId + 1)}}}});
    default:
        replica::Draft draft;
        draft.msgId = newId();
        draft.sender = "device";
        draft.recipient = topic();
        draft.payload = "\"on\"";
        if (random_.chance(1, 8)) {
            draft.payload.clear();
            draft.contentType = "application/octet-stream";
        }
        return add({connection, steps::Publish{random_.chance(1, 2), packetId}}, std::move(draft));
    }
}

void Devices::add(messaging::Step step, std::optional<replica::Draft> message)
{
    unconfirmed_.push_back(message ? message->msgId : std::string());
    uplink_->add(std::move(step), std::move(message));
}

void Devices::exchange()
{
    const replica::ExchangeSessions* request = uplink_->next(now());
    if (request == nullptr)
        return;
    const auto told = [this, run = uplink_->run(),
                       batch = request->batch.number](const replica::LeaderAnswer& answer) {
        lab_.events.after(Duration(random_.between(10, 1000)), [this, run, batch, answer] {
            if (!uplink_ || uplink_->run() != run || uplink_->isLost(now()))
                return;
            const auto* exchanged = std::get_if<replica::ExchangedSessions>(&answer);
            exchanged != nullptr ? answered(batch, *exchanged) : uplink_->failed(batch, now());
        });
    };
    node_.process()->tell([asked = replica::ToLeader{*request, replica::Requester::thisNode(), true},
                           told](replica::Replica& replica) { replica.handle(asked, told); });
}

void Devices::answered(std::uint64_t batch, const replica::ExchangedSessions& answer)
{
    const CommittedLog& committed = lab_.judge.committed();
    const auto confirmations = uplink_->answered(batch, answer);
    if (!confirmations)
        return;
    for (const replica::Uplink::Confirmation& confirmation : *confirmations) {
        const std::string id = std::move(unconfirmed_.front());
        unconfirmed_.pop_front();
        if (!id.empty() && confirmation.refusal.has_value() == (committed.find(id) != nullptr))
            lab_.judge.condemn(
                {"Sessions", text(id, confirmation.refusal ? " is refused, and stored"
                                                           : " is confirmed, and not stored")});
    }
    for (const messaging::FoundSession& found : answer.report.sessions) {
        const messaging::FoundSession* kept =
            committed.sessions().sessionOf({uplink_->run(), found.connection});
        if (kept != nullptr && (kept->resumed ? found != *kept : found.resumed))
            lab_.judge.condemn(
                {"Sessions", text("connection ", found.connection, " of ", nameOfSlot(node_.slot()),
                                  " finds another session than its client has left")});
        lab_.coverage.add(Kind::SessionResumed, found.subscriptions.empty() ? 0 : 1);
        if (connections_.contains(found.connection))
            connections_[found.connection].hasSession = true;
    }
    for (const std::uint64_t connection : answer.report.superseded) {
        if (committed.sessions().sessionOf({uplink_->run(), connection}) != nullptr)
            lab_.judge.condemn(
                {"Sessions", text("connection ", connection, " is closed, and has its session")});
        lab_.coverage.seen(Kind::SessionTakenOver);
        if (connections_.contains(connection))
            connections_[connection].superseded = true;
    }
}

void Devices::readRetained()
{
    node_.process()->tell([this](replica::Replica& replica) {
        replica.handle(replica::FindRetained{*messaging::TopicFilter::parse("room/#")},
                       [this, since = node_.applied().index](const messaging::RetainedPage& page) {
                           judgeRetained(page, since);
                       });
    });
}

/// Checks a page of retained messages: it must match a state between entry `since` and the present.
void Devices::judgeRetained(const messaging::RetainedPage& page, LogIndex since)
{
    const CommittedLog& committed = lab_.judge.committed();
    const LogIndex reached = node_.applied().index;
    std::size_t explained = 0;
    for (const auto& [id, tenure] : committed.sessions().tenures()) {
        const bool isShown = std::ranges::count(page.seqs, committed.find(id)->seq) > 0;
        explained += isShown && tenure.from <= reached && tenure.until > since ? 1U : 0U;
        if (!isShown && tenure.from <= since && tenure.until > reached)
            lab_.judge.condemn({"Retained", text(nameOfSlot(node_.slot()), " lacks the retained ", id)});
    }
    if (explained != page.seqs.size())
        lab_.judge.condemn(
            {"Retained", text(nameOfSlot(node_.slot()), " shows a message that is not retained")});
    lab_.coverage.add(Kind::RetainedRead, explained);
}

} // namespace dsmsg::sim
