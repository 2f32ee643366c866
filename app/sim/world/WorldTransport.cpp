// SPDX-License-Identifier: GPL-3.0-or-later
//
// How things travel between nodes, and between clients and nodes.
#include <utility>

#include "app/sim/world/Describe.h"
#include "app/sim/world/World.h"

namespace dsmsg::sim {

using std::chrono::milliseconds;
using std::chrono::seconds;

int World::slotOf(ServerId server) const
{
    const NodeView* view = server ? lab_.cluster.find(server) : nullptr;
    return view ? view->slot : -1;
}

void World::transmit(int from, const raft::Envelope& envelope)
{
    const int to = slotOf(envelope.to);
    if (to == from)
        lab_.judge.condemn(
            {"Transport", text(nameOfSlot(from), " sends to itself: ", describe(envelope.message))});
    if (to < 0 || to == from || !links_->connected(from, to)) {
        lab_.coverage.seen(kindOf(Fate::Dropped, envelope.message));
        return;
    }
    network_->send(from, to, countedAs(envelope.message),
                   [this, from, to, sender = node(from).server(), receiver = envelope.to,
                    run = node(to).view().run,
                    message = envelope.message] { deliver(from, to, sender, receiver, run, message); });
}

void World::deliver(int from, int to, ServerId sender, ServerId receiver, std::uint32_t run,
                    const raft::Message& message)
{
    SimNode& target = node(to);
    const bool there = target.up() && target.server() == receiver;
    const bool restarted = target.view().run != run;
    if (!there || (restarted && !random_.chance(1, 2))) {
        lab_.coverage.seen(kindOf(Fate::Dropped, message));
        return;
    }
    if (restarted)
        lab_.coverage.seen(Kind::DeliveredLate);
    lab_.trace.line(nameOfSlot(from), " -> ", nameOfSlot(to), "  ", describe(message));
    target.process()->tell(
        [sender, message](replica::Replica& replica) { replica.received(sender, message); });
}

/// Over one connection of the two processes or not at all: an answer never meets another run of who asked or
/// of who was asked.
void World::transmitTime(int from, ServerId receiver, const TimeFrame& frame)
{
    const bool asks = std::holds_alternative<TimeProbe>(frame);
    const Counted counted = asks ? Counted{Kind::SentTimeProbe, Kind::DroppedTimeProbe, Kind::TwiceTimeProbe}
                                 : Counted{Kind::SentTimeReply, Kind::DroppedTimeReply, Kind::TwiceTimeReply};
    const int to = slotOf(receiver);
    const auto session = to < 0 ? std::nullopt : links_->session(from, to);
    if (!session)
        return lab_.coverage.seen(counted.dropped);
    const auto connected = [this, from, to, session] { return links_->session(from, to) == session; };
    network_->send(from, to, counted, [this, to, frame, counted, connected, sender = node(from).server()] {
        if (connected())
            node(to).process()->timeArrived(sender, frame, connected);
        else
            lab_.coverage.seen(counted.dropped);
    });
}

void World::transmitMark(int from, const replica::StateMark& mark)
{
    for (int to = 0; to < count_; ++to) {
        if (to == from || !links_->connected(from, to))
            continue;
        network_->sendReliably(
            from, to,
            [this, from, to, mark, session = links_->session(from, to), sender = node(from).server()] {
                if (links_->session(from, to) == session)
                    node(to).process()->tell(
                        [sender, mark](replica::Replica& replica) { replica.marked(sender, mark); });
            });
    }
}

bool World::transmitPeerMessage(int from, ServerId receiver, const std::string& parcel)
{
    constexpr Counted counted{Kind::SentPeerMessage, Kind::DroppedPeerMessage, Kind::TwicePeerMessage};
    const int to = slotOf(receiver);
    const auto session = to < 0 ? std::nullopt : links_->session(from, to);
    if (!session)
        return false;
    network_->send(from, to, counted, [this, from, to, parcel, session, sender = node(from).server()] {
        if (links_->session(from, to) != session)
            return lab_.coverage.seen(Kind::DroppedPeerMessage);
        node(to).process()->tell(
            [sender, parcel](replica::Replica& replica) { replica.passed(sender, parcel); });
    });
    return true;
}

std::vector<ServerId> World::connectedTo(int slot) const
{
    std::vector<ServerId> peers;
    for (int other = 0; other < count_; ++other) {
        if (other != slot && links_->connected(slot, other))
            peers.push_back(node(other).server());
    }
    return peers;
}

void World::lookAtClocksLater()
{
    lab_.events.after(Duration(random_.between(20000, 400000)), [this] {
        for (const auto& each : nodes_) {
            if (each->up())
                each->process()->lookAtTime();
        }
        lab_.judge.clocks();
        lookAtClocksLater();
    });
}

void World::helloChanged(int slot)
{
    // From within a step: the peers hear of it when the step is over.
    lab_.events.after(Duration(1), [this, slot] {
        if (node(slot).up())
            links_->greetAgain(slot);
    });
}

std::function<void()> World::hello(int from, int to)
{
    const SimNode& speaker = node(from);
    raft::PeerIdentified said{speaker.identity().url,   speaker.identity().id,
                              speaker.server(),         speaker.process()->announcedCluster(),
                              speaker.identity().level, speaker.view().syncs,
                              speaker.settings().quorum};
    return [this, to, said = std::move(said)] {
        if (!node(to).up())
            return;
        lab_.coverage.seen(Kind::Hello);
        lab_.trace.line(nameOfSlot(to), " meets ", said.id, said.cluster.isZero() ? ", not formed" : "");
        node(to).process()->tell([said](replica::Replica& replica) { replica.met(said); });
        node(to).process()->met(said.server);
    };
}

bool World::compatible(int a, int b) const
{
    const ClusterId one = node(a).process()->announcedCluster();
    const ClusterId other = node(b).process()->announcedCluster();
    return one.isZero() || other.isZero() || one == other;
}

void World::installing(int slot, InstallStage stage)
{
    faults_->installing(slot, stage);
}

void World::damaged(int slot)
{
    faults_->beginAnew(slot);
}

void World::call(int slot, const Request& request, const Answer& answer)
{
    // Clients sit elsewhere: no cut of the cluster's links concerns them, but now and then a request or reply
    // is lost.
    const auto delay = [this] { return Duration(random_.between(100, 3000)); };
    if (random_.chance(1, 100))
        return;
    lab_.events.after(delay(), [this, slot, request, answer, delay] {
        const auto reply = [this, answer, delay](const Reply& what) {
            if (!random_.chance(1, 100))
                lab_.events.after(delay(), [answer, what] { answer(what); });
        };
        if (node(slot).up())
            node(slot).process()->request(request, reply);
        else
            reply({Reply::Kind::Rejected, Seq{}, -1});
    });
}

void World::callForRead(int slot, const ReadDemand& demand, const ReadAnswer& answer)
{
    lab_.events.after(Duration(random_.between(100, 3000)), [this, slot, demand, answer] {
        const auto reply = [this, answer](std::optional<Seq> seq) {
            lab_.events.after(Duration(random_.between(100, 3000)), [answer, seq] { answer(seq); });
        };
        if (node(slot).up())
            node(slot).process()->read(demand, reply);
        else
            reply(std::nullopt);
    });
}

void World::callForInbox(int slot, const InboxDemand& demand, const InboxAnswer& answer)
{
    lab_.events.after(Duration(random_.between(100, 3000)), [this, slot, demand, answer] {
        const auto reply = [this, answer](const std::optional<InboxView>& page) {
            lab_.events.after(Duration(random_.between(100, 3000)), [answer, page] { answer(page); });
        };
        if (node(slot).up())
            node(slot).process()->readInbox(demand, reply);
        else
            reply(std::nullopt);
    });
}

void World::callForOrder(int slot, std::function<void(SimProcess&, OrderAnswer)> order,
                         const OrderAnswer& answer)
{
    if (random_.chance(1, 100))
        return;
    lab_.events.after(Duration(random_.between(100, 3000)), [this, slot, order = std::move(order), answer] {
        const auto reply = [this, answer](const OrderReply& what) {
            if (!random_.chance(1, 100))
                lab_.events.after(Duration(random_.between(100, 3000)), [answer, what] { answer(what); });
        };
        if (node(slot).up())
            order(*node(slot).process(), reply);
        else
            reply({OrderReply::Kind::Refused, Seq{}, -1});
    });
}

void World::callForJobs(int slot, const replica::LeaderRequest& request, const JobsAnswer& answer)
{
    if (random_.chance(1, 100))
        return;
    lab_.events.after(Duration(random_.between(100, 3000)), [this, slot, request, answer] {
        if (!node(slot).up())
            return;
        node(slot).process()->askQueue(request, [this, answer](const JobsReply& reply) {
            if (!random_.chance(1, 50))
                lab_.events.after(Duration(random_.between(100, 3000)), [answer, reply] { answer(reply); });
        });
    });
}

void World::checkpointLater(SimNode& each)
{
    lab_.events.after(Duration(random_.between(200000, 5000000)), [this, &each] {
        each.checkpoint();
        checkpointLater(each);
    });
}

void World::operateLater(SimNode& each)
{
    lab_.events.after(Duration(random_.between(200000, 5000000)), [this, &each] {
        if (each.up())
            each.process()->operate();
        operateLater(each);
    });
}

} // namespace dsmsg::sim
