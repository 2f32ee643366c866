// SPDX-License-Identifier: GPL-3.0-or-later
//
// The peer link's part in time (core/net/OutgoingLink.cpp, HubTraffic.cpp): when peers are asked, and how an
// answer is matched to its request. Also what the judge sees of a node's time.
#include <algorithm>

#include "app/sim/world/SimProcess.h"

namespace dsmsg::sim {

using std::chrono::milliseconds;

namespace {

/// As in the peer link: older ones are not waited for.
constexpr std::size_t openQuestionsMax = 8;

} // namespace

// --- when ---

void SimProcess::afterOwn(Duration duration, Work work)
{
    const SimTime due = machine_.clock->when(now() + duration) + Duration(random_.between(1, 2000));
    lab_.events.at(due, [weak = weak_from_this(), work = std::move(work)]() mutable {
        if (const auto self = weak.lock())
            self->run(std::move(work));
    });
}

/// Called right after the replica has checked its clocks.
void SimProcess::showClock(const timesync::ClockState& clock)
{
    if (!replica_ || lab_.judge.violation())
        return;
    machine_.view.time.wallAhead = clock_.wall().time_since_epoch() - now().time_since_epoch() - clock.anchor;
    lookAtTime();
    machine_.view.time.wallAhead.reset();
}

void SimProcess::awaitProbes()
{
    afterOwn(milliseconds(random_.between(875, 1126)), [this] {
        probeAll();
        awaitProbes();
    });
}

// --- questions and answers ---

void SimProcess::met(ServerId peer)
{
    run([this, peer] {
        met_.insert(peer);
        probe(peer);
    });
}

void SimProcess::probeAll()
{
    for (const ServerId peer : host_.connectedTo(machine_.view.slot))
        probe(peer);
}

void SimProcess::probe(ServerId peer)
{
    std::deque<Question>& open = questions_[peer];
    open.push_back({++lastQuestion_, now()});
    if (open.size() > openQuestionsMax)
        open.pop_front();
    replica_->timeAsked(peer);
    host_.transmitTime(machine_.view.slot, peer, TimeProbe{lastQuestion_});
}

void SimProcess::timeArrived(ServerId from, const TimeFrame& frame, std::function<bool()> connected)
{
    run([this, from, frame, connected = std::move(connected)] {
        if (!connected())
            return;
        if (const auto* asked = std::get_if<TimeProbe>(&frame))
            answerProbe(from, asked->number);
        else
            timeTold(from, std::get<TimeReply>(frame));
    });
}

void SimProcess::answerProbe(ServerId from, std::uint64_t number)
{
    const auto answer = [this, from, number, received = now()] {
        host_.transmitTime(machine_.view.slot, from,
                           TimeReply{number, received, now(), replica_->time().mark()});
    };
    if (random_.chance(1, 4))
        later(Duration(random_.between(1, 2000)), answer);
    else
        answer();
}

void SimProcess::timeTold(ServerId from, const TimeReply& reply)
{
    const Instant arrived = now();
    std::deque<Question>& open = questions_[from];
    const auto question = std::ranges::find(open, reply.number, &Question::number);
    if (question == open.end())
        return lab_.coverage.seen(Kind::TimeReplyUnasked);
    const Question asked = *question;
    open.erase(question);

    const bool slow = arrived - asked.sent > timesync::Assumptions{}.delayMax;
    const timesync::PeerClock::Counters before = lastKnown_[from].exchanges;
    replica_->timeTold(from, {asked.sent, reply.received, reply.sent, arrived, reply.clock});
    const replica::TimeStatus status = replica_->time().status();
    // Nobody listens to a peer that became a member only after it was asked.
    const bool heard =
        std::ranges::find(status.peers, from, &replica::PeerTime::server) != status.peers.end();
    const bool peerJumped = heard && noteMark(from, reply.clock);
    lookAtTime(status);
    const timesync::PeerClock::Counters& after = lastKnown_[from].exchanges;
    const bool taken = after.accepted > before.accepted;
    const bool outlier = after.outliers > before.outliers;
    const bool acrossJump = peerJumped || asked.sent < jumpedAt_;
    if (taken)
        lab_.coverage.seen(Kind::TimeTaken);
    else if (outlier)
        lab_.coverage.seen(Kind::TimeOutlier);
    else if (after.rejected > before.rejected)
        lab_.coverage.seen(slow ? Kind::TimeTooSlow : Kind::TimeOfAnotherTime);
    lab_.judge.exchange(machine_.view, {from, acrossJump, taken, outlier});
}

bool SimProcess::noteMark(ServerId from, const timesync::ClockState& told)
{
    const auto [mark, first] = marks_.try_emplace(from, told);
    if (first || mark->second == told)
        return false;
    const bool newRun = mark->second.run != told.run;
    const bool slewed = timesync::Slew::isSlewed(told.anchor - mark->second.anchor);
    if (!newRun && told.epoch < mark->second.epoch)
        return true;
    lab_.coverage.seen(newRun ? Kind::TimeOfNewRun : Kind::TimeJumpTold);
    mark->second = told;
    return !newRun && !slewed;
}

// --- what is seen from above ---

void SimProcess::lookAtTime(const replica::TimeStatus& status)
{
    TimeView& view = machine_.view.time;
    view.mark = replica_->time().mark();
    view.boot = now();
    view.cluster = status.clusterTime;
    view.bound = status.bound;
    view.synchronized = status.synchronized;
    view.peers.clear();
    lastKnown_.clear();
    for (const replica::PeerTime& peer : status.peers) {
        lastKnown_.emplace(peer.server, peer);
        const auto mark = marks_.find(peer.server);
        if (!peer.estimate || mark == marks_.end())
            continue;
        const SimClock& clock = *lab_.clocks.at(mark->second.run);
        view.peers.push_back({peer.server, mark->second, clock.at(lab_.events.now()), *peer.estimate});
    }
    const bool inPart = std::ranges::any_of(view.voters, [&](ServerId voter) {
        return voter != machine_.view.server && view.find(voter) == nullptr;
    });
    if (view.bound && inPart)
        lab_.coverage.seen(Kind::TimeKnownInPart);
    lab_.judge.time(machine_.view);
}

} // namespace dsmsg::sim
