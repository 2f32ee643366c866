// SPDX-License-Identifier: GPL-3.0-or-later
//
// A seeded simulation of teams that share a full room (docs/PROOF.md). They send jobs, graphs and topics, and
// consume by queues, filters, inboxes, bridges and MQTT sessions. They are revoked, purged or handed over,
// while the leader restarts, is restored and loses removals.
//
// It notes what each consumer is owed when a message is sent, and what it receives. It never asks the state
// who holds a message.
#pragma once

#include <QTest> // first: moc cannot parse libstdc++ 12 without it

#include "core/base/Random.h"
#include "tests/replica/Office.h"

namespace dsmsg::replica::testing {

class KeepingWorld : Office
{
public:
    /// What has happened, so that a test can tell that the runs were worth something.
    struct Totals
    {
        std::uint64_t refused = 0;
        std::uint64_t removed = 0;
        std::uint64_t purged = 0;
        std::uint64_t handedOver = 0;
        std::uint64_t revoked = 0;
        std::uint64_t received = 0;
    };

    KeepingWorld(std::uint64_t seed, Totals& totals)
        : random_(seed)
        , totals_(totals)
    {
        const messaging::Token root{"root", "root", "", {{messaging::Act::Administer}}, {}, {}};
        commit({}, {messaging::SetToken{root.name, root}, messaging::Room{room_.bytes}});
        commit({}, {messaging::SessionSteps{run, 0}});
        for (Team& team : teams_)
            giveToken(team);
    }

    /// The first violation; empty: there is none.
    std::string play(int steps)
    {
        for (; steps > 0; --steps)
            step(teams_.at(random_.below(teams_.size())));
        finish();
        return violation_;
    }

private:
    static constexpr std::uint64_t run = 1;
    enum class Way : std::uint8_t
    {
        Queue,
        Inbox,
        Bridge,
        Session
    };
    struct Consumer
    {
        Way way = Way::Queue;
        std::string filter{}; ///< empty: it gets the messages to its name
        std::set<Seq> owed{};
        Seq position{}; ///< unless it is a queue
    };
    struct Team
    {
        std::string prefix;
        std::string token{};
        std::map<std::string, Consumer> consumers{};
        std::map<Seq, std::string> unclaimed{}; ///< to topics that had no consumer
        Seq purgedThrough{};
    };

    void fail(const std::string& what) { violation_ = violation_.empty() ? what : violation_; }
    Seq lastSeq() { return state().machine().applied().lastSeq; }
    messaging::TokenPtr tokenOf(const Team& team) { return state().machine().access()->named(team.token); }
    std::string newName(const Team& team) { return team.prefix + '.' + std::to_string(++names_); }
    static messaging::TopicFilter filterOf(const std::string& text)
    {
        return messaging::TopicFilter::parse(text).value();
    }

    void giveToken(Team& team)
    {
        using enum messaging::Act;
        team.token = newName(team);
        const std::string names = team.prefix + ".*";
        const std::string topics = team.prefix + "/#";
        const messaging::Token token{
            team.token, team.token,
            "",         {{Send, names}, {Consume, names}, {Publish, topics}, {Subscribe, topics}},
            {},         {}};
        commit({}, {messaging::SetToken{token.name, token}});
        // These two are owed their messages before they have asked for any.
        team.consumers.try_emplace(team.prefix + ".jobs", Consumer{Way::Queue});
        team.consumers.try_emplace(team.prefix + ".mail", Consumer{Way::Inbox});
    }

    void step(Team& team)
    {
        const std::uint64_t dice = random_.below(100);
        auto consumer =
            std::next(team.consumers.begin(), std::ptrdiff_t(random_.below(team.consumers.size())));
        if (dice < 45)
            sendOne(team);
        else if (dice < 48)
            sendGraph(team);
        else if (dice < 66)
            consume(team, consumer->first, 1 + std::uint32_t(random_.below(12)));
        else if (dice < 70)
            addConsumer(team);
        else if (dice < 71)
            removeConsumer(team, consumer->first);
        else if (dice < 95)
            lead(random_.chance(1, 8));
        else if (dice < 97)
            pass(random_.chance(1, 2) ? 11min : 8 * 24h);
        else if (dice < 99)
            random_.chance(1, 2) ? restart() : restore();
        else if (random_.chance(1, 2))
            random_.chance(1, 2) ? purge(team) : handOver(team);
        else if (random_.chance(1, 2))
            revoke(team);
    }

    bool isRefused(const std::string& recipient)
    {
        const bool refused = gate_ && !gate_->refusal(recipient).empty();
        totals_.refused += refused ? 1U : 0U;
        return refused;
    }

    void noteSent(Team& team, const std::string& recipient, Seq seq)
    {
        bool hasConsumer = false;
        for (auto& [name, consumer] : team.consumers) {
            if (consumer.filter.empty() ? name == recipient : filterOf(consumer.filter).matches(recipient))
                hasConsumer = consumer.owed.insert(seq).second;
        }
        if (!hasConsumer)
            team.unclaimed.emplace(seq, recipient);
    }

    void sendOne(Team& team)
    {
        constexpr std::array ends{".jobs", ".mail", "/x", "/y"};
        const std::string recipient = team.prefix + ends.at(random_.below(ends.size()));
        if (isRefused(recipient))
            return;
        sendMany(recipient, 1, [this](messaging::Message& message, int) {
            message.payload.assign(1 + random_.below(8000), '1');
            if (random_.chance(1, 4))
                message.ttl = 10'000 * 24h;
        });
        noteSent(team, recipient, lastSeq());
    }

    void sendGraph(Team& team)
    {
        const std::string queue = team.prefix + ".jobs";
        if (isRefused(queue))
            return;
        const std::string id = newName(team);
        SettleJobs graph{
            {}, {}, {{{}, id, "s", queue, "1", {}}, {{}, id + "+", "s", queue, "1", {}}}, {}, tokenOf(team)};
        graph.send.back().job = messaging::JobOptions{.after = {id}};
        graph.linking = std::make_shared<Linking>();
        const Seq before = lastSeq();
        if (!ask<SettledJobs>(graph))
            return;
        noteSent(team, queue, before + 1);
        noteSent(team, queue, before + 2);
        predecessors_[before + 2] = before + 1;
    }

    void asSession(const Team& team, const std::string& client, const messaging::Step& step)
    {
        namespace steps = messaging::steps;
        commit({}, {messaging::SessionSteps{run,
                                            ++batches_,
                                            {{1, steps::Connect{client, {team.token}, false, 10'000 * 24h}},
                                             step,
                                             {1, steps::Disconnect{}}},
                                            stamp()}});
    }

    void report(const Team& team, const std::string& name, const Consumer& consumer)
    {
        messaging::Bridge bridge;
        bridge.needed = true;
        bridge.through = consumer.position;
        bridge.filter = filterOf(consumer.filter);
        commit({}, {messaging::SetBridge{name, bridge, team.token}});
    }

    /// Takes out the messages that have waited for a first consumer with this filter.
    static std::set<Seq> claim(Team& team, const std::string& filter)
    {
        std::set<Seq> claimed;
        std::erase_if(team.unclaimed, [&](const auto& one) {
            return filterOf(filter).matches(one.second) && claimed.insert(one.first).second;
        });
        return claimed;
    }

    void addConsumer(Team& team)
    {
        constexpr std::size_t consumersMax = 5;
        if (team.consumers.size() >= consumersMax)
            return;
        std::string name = newName(team);
        Consumer added{
            Way(random_.below(4)), team.prefix + (random_.chance(1, 2) ? "/#" : "/x"), {}, lastSeq()};
        if (added.way == Way::Queue) {
            added.filter = random_.chance(1, 3) ? team.prefix + ".mail" : added.filter; // it gets copies
            ChangeQueue change = setting(name, {.filter = filterOf(added.filter)});
            change.principal = tokenOf(team);
            if (!ask<messaging::QueueRule>(change))
                return fail("the queue " + name + " is refused");
        } else if (added.way == Way::Inbox) {
            name = team.prefix + "/x";
            added.filter.clear();
            if (team.consumers.contains(name))
                return;
            added.owed = claim(team, name);
            // A cursor that is set skips the earlier messages, which is the user's wish.
            added.position = added.owed.empty() ? lastSeq() : added.owed.begin()->previous();
            commit({}, {messaging::SetCursor{name, added.position, false, {}, team.token}});
        } else if (added.way == Way::Bridge) {
            added.owed = claim(team, added.filter);
            added.position = {};
            report(team, name, added);
        } else {
            asSession(team, name, {1, messaging::Subscription{added.filter, 1}});
        }
        team.consumers.emplace(name, std::move(added));
    }

    void removeConsumer(Team& team, std::string name)
    {
        const Consumer& consumer = team.consumers.at(name);
        if ((consumer.filter.empty() && !name.contains('/')) || consumer.way >= Way::Bridge)
            return;
        if (consumer.way == Way::Inbox)
            commit({}, {messaging::SetCursor{name, std::nullopt}});
        else if (!ask<JobCount>(PurgeQueue{name, PurgeQueue::What::Queue}))
            return;
        team.consumers.erase(name);
    }

    /// How many messages it has received.
    std::size_t consume(Team& team, const std::string& name, std::uint32_t most)
    {
        Consumer& consumer = team.consumers.at(name);
        const std::vector<Seq> seqs =
            consumer.way == Way::Queue ? work(team, name, most) : read(team, name, consumer, most);
        for (const Seq seq : seqs)
            consumer.owed.erase(seq);
        totals_.received += seqs.size();
        return seqs.size();
    }

    std::vector<Seq> work(const Team& team, const std::string& queue, std::uint32_t most)
    {
        TakeJobs request;
        request.queue = queue;
        request.max = most;
        request.principal = tokenOf(team);
        std::vector<Seq> seqs;
        const TakenJobs taken = ask<TakenJobs>(request).value_or(TakenJobs());
        for (const LeasedMessage& job : taken.messages) {
            const Seq seq = seqs.emplace_back(job.lease.seq);
            if (seq <= team.purgedThrough)
                fail("the next owner of " + queue + " runs the purged job " + std::to_string(seq.value));
            if (predecessors_.contains(seq) && team.consumers.at(queue).owed.contains(predecessors_[seq]))
                fail("the job " + std::to_string(seq.value) + " runs before its predecessor");
        }
        done(queue, taken.messages);
        return seqs;
    }

    std::vector<Seq> read(const Team& team, const std::string& name, Consumer& consumer, std::uint32_t most)
    {
        dsmsg::testing::MemoryReader reader(store());
        messaging::PageQuery query;
        query.after = consumer.position;
        query.limit = most;
        query.filters = {filterOf(consumer.filter.empty() ? name : consumer.filter)};
        const messaging::Page page = reader.page(query).value();
        std::vector<Seq> seqs;
        for (const messaging::StoredMessage& stored : page.messages)
            seqs.push_back(consumer.position = stored.seq);
        if (consumer.way == Way::Inbox) {
            commit({}, {messaging::MoveCursor{name, consumer.position, team.token}});
            return seqs;
        }
        if (consumer.way == Way::Bridge) {
            report(team, name, consumer);
            return seqs;
        }
        // A device may leave without having acknowledged the last message.
        messaging::steps::Progress progress{consumer.position};
        if (seqs.size() > 1 && random_.chance(1, 3)) {
            progress.open.push_back({seqs.back(), 1});
            consumer.position = seqs.back().previous();
            seqs.pop_back();
        }
        asSession(team, name, {1, progress});
        return seqs;
    }

    /// One turn of the leader's own work. True: it has more to do.
    bool lead(bool losesRemoval)
    {
        wait({});
        const State::Removals removals = state().removals(stamp()).value();
        gate_ = removals.room ? removals.room->gate : gate_;
        const messaging::RetentionScan::Found& found = removals.found;
        std::vector<messaging::Order> orders = messaging::removalsOf(found.ranges);
        orders.emplace_back(messaging::Forgetting{found.forgotten});
        if (found.purged != 0)
            orders.emplace_back(
                messaging::OwnerUpkeep{found.purged, messaging::Owner::Work::Messages, {}, true});
        if (losesRemoval) {
            anotherLeads();
            return true;
        }
        totals_.removed += countOf(found.ranges);
        commit({}, orders);
        return found.more || state().report().hasQueueUpkeep;
    }

    void leadToTheEnd()
    {
        for (int turns = 0, quiet = 0; quiet < 8; quiet = lead(false) ? 0 : quiet + 1) {
            if (++turns > 1000)
                return fail("the leader's work does not end");
        }
    }

    /// The next owner of the prefix begins at once.
    void purge(Team& team)
    {
        commit({}, {messaging::Departure{team.token}});
        team = {team.prefix, {}, {}, {}, lastSeq()};
        giveToken(team);
        ++totals_.purged;
    }

    void handOver(Team& team)
    {
        const std::string former = team.token;
        giveToken(team);
        commit({}, {messaging::Departure{former, 0, team.token}});
        leadToTheEnd(); // until then the heir may not resume a session
        ++totals_.handedOver;
    }

    /// The sessions end. The other consumers are orphans for a while, and go on with a new token.
    void revoke(Team& team)
    {
        commit({}, {messaging::SetToken{team.token, std::nullopt}});
        std::erase_if(team.consumers, [](const auto& named) { return named.second.way == Way::Session; });
        leadToTheEnd();
        giveToken(team);
        for (const auto& [name, consumer] : team.consumers)
            consume(team, name, 1);
        ++totals_.revoked;
    }

    void drain(Team& team)
    {
        dsmsg::testing::MemoryReader reader(store());
        for (const auto& [seq, topic] : team.unclaimed) {
            if (const auto stored = reader.bySeq(seq).value(); !stored || stored->expired)
                fail("the message " + std::to_string(seq.value) + " has not waited for a consumer of " +
                     topic);
        }
        for (auto& [name, consumer] : team.consumers) {
            while (consume(team, name, 100) > 0) {
            }
            if (!consumer.owed.empty())
                fail(name + " never gets the message " + std::to_string(consumer.owed.begin()->value));
        }
    }

    void finish()
    {
        leadToTheEnd();
        dsmsg::testing::MemoryReader reader(store());
        for (Team& team : teams_) {
            for (Seq seq(1); seq <= team.purgedThrough; ++seq) {
                if (const auto stored = reader.bySeq(seq).value();
                    stored && stored->message.recipient.starts_with(team.prefix))
                    fail("the purge has left the message " + std::to_string(seq.value));
            }
            drain(team);
        }
        pass(2 * 24h);
        leadToTheEnd();
        if (gate_ || state().machine().applied().kept.bytes > room_.percent(90))
            fail("the room stays full, although all is received");
    }

    Random random_;
    Totals& totals_;
    const messaging::Room room_{150'000 + random_.below(200'000)};
    std::array<Team, 2> teams_{Team{"a"}, Team{"b"}};
    std::shared_ptr<const messaging::RoomGate> gate_;
    std::map<Seq, Seq> predecessors_;
    std::uint64_t names_ = 0;
    std::uint64_t batches_ = 0;
    std::string violation_;
};

} // namespace dsmsg::replica::testing
