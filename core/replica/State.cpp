// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/State.h"

#include "core/state/snapshots/Snapshot.h"

namespace dsmsg::replica {

State::State(messaging::Store& store, messaging::MessageReader& reader, const queues::QueueLimits& limits,
             std::shared_ptr<AnswerBudget> budget, messaging::SharedTail* tail)
    : store_(store)
    , reader_(reader)
    , machine_(store, limits, tail)
    , admission_(machine_, reader)
    , scan_(store, reader)
    , done_(reader, machine_.queues().ledger())
    , aged_(reader)
    , forgetting_(store)
    , dispatcher_(machine_, machine_.queues(), store, reader, std::move(budget))
    , snapshots_(store, machine_.recentRemovals())
{
}

Result<void> State::load()
{
    return machine_.load();
}

Result<void> State::tryToCommit()
{
    const auto committed = commit();
    return committed || committed.error().kind == Error::Kind::DiskFull ? Result<void>() : committed;
}

Result<bool> State::upkeep(std::size_t budget)
{
    const std::optional<queues::QueueTime> time = dispatcher_.time();
    if (auto counted = machine_.accounts().upkeep(reader_, budget); !counted)
        return counted.error();
    auto more =
        machine_.queues().upkeep(reader_, time ? time->stamp : machine_.applied().newestReceive, budget);
    return more && !machine_.accounts().isCounted() ? Result<bool>(true) : more;
}

Result<StateReport> State::apply(std::span<const raft::EntryPtr> entries,
                                 const messaging::StateMachine::MayRemove& mayRemove)
{
    auto outcomes = machine_.apply(entries, mayRemove);
    if (!outcomes)
        return outcomes.error();
    admission_.caughtUp();
    // The index must catch up faster than messages come.
    std::size_t budget = machine_.queues().limits().slice / 8 + 1;
    for (const messaging::AppliedEntry& entry : *outcomes) {
        scan_.removed(entry.removed);
        forgetting_.removed(entry.removed, entry.stamp);
        budget += 2 * entry.messages.size();
        arrivedMessages_ += entry.messages.size();
    }
    if (const auto kept = upkeep(budget); !kept)
        return kept.error();
    StateReport applied = report();
    applied.queueNews = dispatcher_.applied(*outcomes);
    applied.expiredIn = machine_.queues().takeExpiry();
    applied.entries = std::move(*outcomes);
    for (const raft::EntryPtr& entry : entries.first(applied.entries.size()))
        applied.bytes += entry->data.size();
    arrivedBytes_ += applied.bytes;
    snapshots_.applied(applied.bytes);
    return applied;
}

StateReport State::report() const
{
    StateReport report;
    report.state = machine_.applied();
    report.held = machine_.order().held();
    report.oldestHeld = machine_.order().oldest();
    report.hasQueues = !machine_.queues().ledger().all().empty();
    report.hasQueueUpkeep =
        machine_.queues().hasNews() || !machine_.queues().outputs().all().empty() ||
        machine_.queues().owners().leaverAfter(0, messaging::Owner::Work::Things).number != 0;
    report.sessions = machine_.sessions().outlook();
    report.room = machine_.room();
    report.isRoomUrgent = room_.isUrgent();
    report.isRoomDecided = machine_.isRoomDecided();
    report.access = machine_.access();
    report.bridges = machine_.bridges().all();
    report.backup = machine_.backup();
    report.fanOut = machine_.queues().ledger().fanOut();
    report.rowBytes = machine_.queues().rowBytes();

    return report;
}

Result<std::vector<Foreseen>> State::admit(const std::vector<messaging::IdHash>& ids)
{
    return admission_.admit(ids);
}

/// Checks done jobs, aged messages, rules and the room in turn, so that none counts what another removes.
Result<messaging::RetentionScan::Found> State::findRemovals(messaging::Holders& holders, UnixTime now,
                                                            Duration mqttKeep, UnixTime stamp)
{
    auto quota =
        messaging::RemovalQuota::after(std::exchange(arrivedMessages_, 0), std::exchange(arrivedBytes_, 0));
    quota.fanOut = machine_.queues().ledger().fanOut().get();
    const auto search = [&](std::size_t cause) -> Result<messaging::RetentionScan::Found> {
        switch (cause) {
        case 0:
            return done_.find(holders, now, machine_.order().oldest(), quota);
        case 1:
            if (!machine_.sessions().outlook().wasUsed)
                return messaging::RetentionScan::Found();
            return aged_.find(holders, now - mqttKeep, quota, stamp);
        case 2:
            return purged_.find(holders, quota);
        case 3:
            return scan_.find(holders, now, quota, stamp);
        default:
            return room_.find(holders, now, quota);
        }
    };
    const std::size_t lastCause = machine_.room().isSet() ? 4 : 3;
    while (nextCause_ < lastCause) {
        auto found = search(nextCause_++);
        if (!found)
            return found;
        moreIsLeft_ = std::exchange(found->more, true) || moreIsLeft_;
        if (!found->ranges.empty() || found->purged != 0)
            return found;
    }
    nextCause_ = 0;
    auto found = search(lastCause);
    if (std::exchange(moreIsLeft_, false) && found)
        found->more = true;
    return found;
}

Result<State::Removals> State::removals(UnixTime now, Duration mqttKeep, UnixTime stamp)
{
    const auto rules = store_.rules();
    if (!rules)
        return rules.error();
    // Rules and ttl go by what the store has.
    if (auto committed = !rules->empty() || machine_.tail().hasExpiries() ? tryToCommit() : Result<void>();
        !committed)
        return committed.error();
    if (auto counted = machine_.accounts().upkeep(reader_, machine_.queues().limits().slice); !counted)
        return counted.error();
    const messaging::Room& room = machine_.room();
    if (room.isSet() && usedOfRoom(machine_) >= room.percent(messaging::RoomReport::watchedPercent)) {
        // Until all sessions are read, any message may be owed to one, and its senders would be refused.
        if (machine_.sessions().outlook().counts.filters > 0 && !machine_.sessions().sessionHolds().read())
            return Removals{{{}, true}, machine_.applied().index, {}, scan_.quotas(*rules)};
        if (auto charged = shares_.chargeIfDue(); !charged)
            return charged.error();
    }
    messaging::Holders holders(machine_, reader_, now);
    auto found = findRemovals(holders, now, mqttKeep, stamp);
    if (!found)
        return found.error();
    std::optional<RoomLook> look;
    if (nextCause_ == 0 && room.isSet()) {
        if (auto sampled = survey_.sampleNext(holders, now); !sampled)
            return sampled.error();
        look = {room_.gate(),
                std::make_shared<const messaging::RoomReport>(survey_.report(room_.gate().get())),
                machine_.sessions().rows().bytes() >= room.percent(messaging::sessionsPercent)};
    }
    if (auto health = holders.health() ? machine_.queues().health() : holders.health(); !health)
        return health.error();
    if (!dispatcher_.announceRemoval(found->ranges))
        *found = {{}, true};
    auto forgotten = forgetting_.find(now, machine_.room(), *machine_.access());
    if (!forgotten)
        return forgotten.error();
    admission_.forgets(forgotten->ranges);
    found->forgotten = std::move(forgotten->ranges);
    found->more = found->more || forgotten->more;
    return Removals{std::move(*found), machine_.applied().index, std::move(look), scan_.quotas(*rules)};
}

Result<messaging::RoomReport> State::showRoom(const messaging::Room& previewed, UnixTime now)
{
    if (auto charged = shares_.charge(); !charged)
        return charged.error();
    messaging::Holders holders(machine_, reader_, now);
    if (auto sampled = survey_.sampleAll(holders, now); !sampled)
        return sampled.error();
    if (previewed.isSet())
        return survey_.preview(previewed);
    return survey_.report(machine_.room().isSet() ? room_.gate().get() : nullptr);
}

void State::beginPreview(const messaging::RetentionRule& rule, UnixTime now)
{
    preview_.emplace(reader_, rule, now, machine_.applied().kept);
}

Result<messaging::RetentionEffect> State::continuePreview()
{
    if (!preview_)
        return Error{Error::Kind::Busy, "the leader has changed; try again"};
    messaging::Holders holders(machine_, reader_, preview_->time());
    if (const auto stepped = preview_->step(holders); !stepped)
        return stepped.error();
    if (!holders.health())
        return holders.health().error();
    return preview_->effect();
}

std::optional<UnixTime> State::watermarkLeaving(std::size_t count) const
{
    return machine_.order().watermarkLeaving(count);
}

Result<raft::SnapshotRead> State::piece(const raft::SnapshotReadRequest& request, std::size_t bytes)
{
    if (auto committed = tryToCommit(); !committed)
        return committed.error();
    std::uint64_t position = request.position;
    const messaging::SnapshotReader reader{.id = request.forPeer.value, .keepsUp = true};
    auto chunk = snapshots_.read(position, bytes, reader);
    if (!chunk && chunk.error().kind != Error::Kind::Corrupt && position > 0) {
        // The follower has staged what this state does not continue, from a leader that had applied more: it
        // begins again. To wait would be to wait for ever when nothing commits without this follower.
        position = 0;
        chunk = snapshots_.read(0, bytes, reader);
    }
    if (!chunk)
        return chunk.error();
    chunk->withTopics = store_.indexesTopics();
    const Seq last = machine_.applied().lastSeq;
    return raft::SnapshotRead{request.forPeer,
                              position,
                              messaging::encodeChunk(*chunk),
                              chunk->finished ? chunk->finished->index : LogIndex{},
                              {(chunk->rewinds() ? last : chunk->through()).value, last.value}};
}

} // namespace dsmsg::replica
