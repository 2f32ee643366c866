// SPDX-License-Identifier: GPL-3.0-or-later
//
// A replica's surroundings in which nothing happens by itself: a test overrides the ports that it is about,
// and reports what they would report.
#pragma once

#include "core/replica/Replica.h"

namespace dsmsg::replica::testing {

class SetClock final : public Clock
{
public:
    Instant now() const override { return now_; }
    UnixTime wall() const override { return UnixTime(now_.time_since_epoch() + ahead_); }
    void advance(Duration by) { now_ += by; }
    void setAhead(Duration by) { ahead_ = by; }

private:
    Instant now_{std::chrono::hours(1)};
    Duration ahead_{}; ///< of the wall clock
};

inline std::string urlOf(std::uint64_t server)
{
    return "http://n" + std::to_string(server);
}

/// The log of a server among three voters, with nothing but the entry that formed them.
inline raft::Restored threeMembers()
{
    raft::Configuration members;
    members.cluster.bytes[0] = 1;
    for (std::uint64_t server = 1; server <= 3; ++server)
        members.members.push_back(
            {ServerId(server), "n" + std::to_string(server), urlOf(server), raft::MemberRole::Voter});
    const auto entry = std::make_shared<const raft::Entry>(
        raft::Entry{Term(1), LogIndex(1), raft::EntryKind::Form, raft::encodeConfiguration(members)});
    raft::Restored restored;
    restored.hardState.term = Term(1);
    restored.lastIndex = restored.applied = LogIndex(1);
    restored.termRuns = {{LogIndex(1), Term(1)}};
    restored.configurationEntries = restored.tail = {entry};
    return restored;
}

/// Settings with which a follower never campaigns.
inline Settings withoutElections()
{
    Settings settings;
    settings.raft.electionTimeoutMin = std::chrono::hours(1);
    settings.raft.electionTimeoutMax = std::chrono::hours(2);
    return settings;
}

class QuietPorts : protected LogPort, protected StatePort, protected LinkPort, protected Watcher
{
protected:
    void write(std::vector<raft::Write>) override {}
    void read(const raft::LogReadRequest&) override {}
    void apply(std::vector<raft::EntryPtr>) override {}
    void readPiece(const raft::SnapshotReadRequest&) override {}
    void storePiece(raft::SnapshotChunk) override {}
    void dropStaged(std::function<void()>) override {}
    void install(LogIndex) override {}
    void sync(std::function<void(const Result<LogIndex>&)>) override {}
    void ask(std::function<Result<Then>(State&)>) override {}
    void condemn(const std::string&) override {}
    void noteTime(const timesync::ProvenTime::Note&) override {}
    void send(const raft::Envelope&) override {}
    void tellAll(const StateMark&) override {}
    void probeAll() override {}
    void showClock(const timesync::ClockState&) override {}
    bool pass(ServerId, std::string) override { return false; }
    std::vector<PeerVersion> versions() const override { return {}; }
    void stepped(const raft::Ready&) override {}
    void noticed(const Notice&) override {}
    void turnedAway(std::size_t) override {}
    void proposed(LogIndex, Instant) override {}

    Ports ports(std::function<void(std::vector<Outcome>)> outcomes = [](const std::vector<Outcome>&) {})
    {
        return {*this, *this, *this, *this, std::move(outcomes), [] {}};
    }

    void runFor(Replica& replica, Duration time)
    {
        constexpr std::chrono::milliseconds step(10);
        for (const Instant end = clock_.now() + time; clock_.now() < end; clock_.advance(step)) {
            replica.timePassed();
            replica.endTurn();
        }
    }

    SetClock clock_;
};

} // namespace dsmsg::replica::testing
