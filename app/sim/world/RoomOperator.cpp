// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/RoomOperator.h"

#include "app/sim/world/TokenKeeper.h"

namespace dsmsg::sim {

RoomOperator::RoomOperator(Lab& lab, Calls calls)
    : lab_(lab)
    , calls_(std::move(calls))
    , random_(lab.dice())
    , releasesByClearing_(random_.chance(1, 4))
{
}

int RoomOperator::leader() const
{
    const auto termLed = [](const NodeView& node) {
        return node.up && node.role == raft::Role::Leader ? node.term : Term();
    };
    return std::ranges::max_element(lab_.cluster.nodes, {}, termLed)->slot;
}

std::uint64_t RoomOperator::usedAtLeast() const
{
    return RoomModel::usedAtLeast(lab_.judge.removals().keptAt(lab_.judge.committed().last()));
}

std::uint64_t RoomOperator::usedAtMost() const
{
    const LogIndex last = lab_.judge.committed().last();
    return lab_.judge.removals().room().usedAtMost(lab_.judge.removals().keptAt(last), last);
}

void RoomOperator::pass(Stage stage)
{
    if (stage != stage_)
        return;
    stage_ = static_cast<Stage>(static_cast<int>(stage) + 1);
    lab_.trace.line("the trial of the room reaches stage ", static_cast<int>(stage_));
    if (random_.chance(1, 8))
        calls_.restartNode();
}

template <class Order>
void RoomOperator::command(void (SimProcess::*method)(const Order&, OrderAnswer), const Order& order)
{
    calls_.command(
        leader(),
        [method, order](SimProcess& process, OrderAnswer told) { (process.*method)(order, std::move(told)); },
        [this, stage = stage_, isOfTrial = room_.isSet()](const OrderReply& reply) {
            if (isOfTrial && reply.kind == OrderReply::Kind::Done)
                pass(stage);
        });
}

void RoomOperator::send(const std::string& recipient, std::uint64_t bytes)
{
    Request request;
    request.message.msgId = text("r-", ++sent_);
    request.message.sender = "operator";
    request.message.recipient = recipient;
    request.message.payload = text('"', std::string(bytes, 'x'), '"');
    request.message.ts = trueTime(lab_.events.now());
    request.message.fromJob = stage_ == Stage::SendingFromJob;
    request.ack = replica::AckLevel::Quorum;
    request.credential = TokenKeeper::credentialOf(TokenKeeper::firstName);
    lab_.judge.submit(request.message.msgId);
    calls_.send(leader(), request, [this, stage = stage_](const Reply& reply) {
        // Until its next search, a leader may refuse by the room that it had before the trial.
        const bool isFull = reply.kind == Reply::Kind::Denied && usedAtMost() > room_.percent(85);
        if (stage == Stage::Filling ? isFull : reply.kind == Reply::Kind::Acknowledged)
            pass(stage);
    });
}

void RoomOperator::start()
{
    lab_.events.after(Milliseconds(random_.between(100, 5000)), [this] {
        if (finished_)
            return makeRoomForTicks();
        const std::uint64_t bytes = 4000 + usedAtLeast() * (40 + random_.below(260)) / 100;
        command(&SimProcess::setRoom, {random_.chance(1, 6) ? 0 : bytes});
        start();
    });
}

/// A schedule waits in a full room, and the run cannot end before it has caught up.
void RoomOperator::makeRoomForTicks()
{
    lab_.events.after(std::chrono::seconds(15), [this] {
        if (!lab_.judge.jobs().hasSchedules())
            return;
        if (lab_.judge.removals().room().bytesAt(lab_.judge.committed().last()) != 0)
            command(&SimProcess::setRoom, {4 * usedAtMost() + 1'000'000});
        makeRoomForTicks();
    });
}

std::string RoomOperator::continueTrial()
{
    const std::string hog = "hog";
    if (!room_.isSet()) // all that the run has left takes less than half of it
        room_.bytes = 2 * usedAtMost() + 50'000;
    switch (stage_) {
    case Stage::ClearingRule:
        command(&SimProcess::setRule, {});
        return "the rule of the cluster cannot be cleared";
    case Stage::SettingRoom:
        command(&SimProcess::setRoom, room_);
        return "the room cannot be set";
    case Stage::Filling:
        // Others may keep history in a tenth of the room.
        send(hog,
             usedAtLeast() > room_.percent(120) ? 0 : std::min<std::uint64_t>(room_.percent(10), 100'000));
        return text("the hog is not refused, or too early: ", usedAtLeast(), " of ", room_.bytes,
                    " bytes are used");
    case Stage::SendingBeside:
        send("lamp");
        return "another recipient is refused with the hog";
    case Stage::SendingFromJob:
        send(hog);
        return "a message from a job is refused";
    case Stage::Releasing:
        if (releasesByClearing_)
            command(&SimProcess::setRoom, {});
        else
            command(&SimProcess::acknowledgeInbox, {hog, lab_.judge.committed().lastSeq()});
        return "the messages of the hog cannot be released";
    case Stage::SendingAgain:
        send(hog);
        return releasesByClearing_ ? "the hog is refused without a room"
                                   : "the hog is refused, although its messages are read";
    case Stage::Trimming:
        break;
    }
    return releasesByClearing_ || usedAtLeast() <= room_.percent(90) ? "" : "history stays in a full room";
}

} // namespace dsmsg::sim
