// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/Compaction.h"

#include <algorithm>
#include <utility>

namespace dsmsg::replica {

void Compaction::applied(const StateReport& report)
{
    room_ = report.room;
    if (report.replaced) {
        gauge_.reset(report.state.index);
        durable_ = report.durable;
        return;
    }
    std::uint64_t messages = 0;
    for (const messaging::AppliedEntry& entry : report.entries)
        messages += entry.messages.size();
    gauge_.applied(report.state.index, report.bytes, messages);
    durable_ = std::max(durable_, report.durable);
}

void Compaction::endTurn()
{
    // With a short log and steady load, the durable state may never reach the target.
    if (const auto target = gauge_.target())
        compactAsFarAsDurable(*target);
}

void Compaction::compactAsFarAsDurable(LogIndex target)
{
    if (durable_ > gauge_.base())
        compact(std::min(target, durable_));
}

void Compaction::compact(LogIndex through)
{
    gauge_.compacted(through);
    engine_.run(raft::Compact{through});
}

void Compaction::spaceIs(const SpaceGauge::Free& free)
{
    const bool before = space_.space().sufficient;
    const raft::DiskSpace& space = space_.judge(free, engine_.now());
    Watcher& watcher = engine_.ports().watcher;
    if (space.sufficient && !before)
        watcher.noticed(
            {Severity::Info, "disk_recovered", "The disk has space again: messages are accepted."});
    if (!space.sufficient && before)
        watcher.noticed(
            {Severity::Warning, "disk_full",
             "Only " + std::to_string(free.disk) + " bytes are free, below the reserve of " +
                 std::to_string(settings_.diskReserveBytes) +
                 ": messages are refused until there is space. Free some; dsmsg status shows what uses it."});
    if (!space.sufficient)
        compactForSpace();
    else
        compactToState();
    compactToRoom();
    engine_.run(space);
}

/// Below the reserve the log keeps only as much as a follower may lack after a short break.
void Compaction::compactForSpace()
{
    const auto target = gauge_.target({space_.margin(), settings_.logKept.messages});
    if (target)
        compactWhenDurable(*target);
}

/// Shrinks the log to about the size of the state: a follower that lacks more is served better by a snapshot.
/// The entries of the last half minute stay, for a follower that restarts.
void Compaction::compactToState()
{
    constexpr std::chrono::seconds recent{30};
    constexpr std::uint64_t bytesLeast = 4U << 20;
    constexpr std::uint64_t bytesPerId = 64;
    const messaging::AppliedState& state = engine_.applied();
    if (!state.forgetting.hasBegun() && state.kept.messages == state.lastSeq.value)
        return;
    if (engine_.now() - markedAt_ >= recent) {
        markedAt_ = engine_.now();
        aged_ = std::exchange(marked_, state.index);
    }
    const std::uint64_t stateBytes =
        state.kept.bytes + bytesPerId * (state.kept.messages + state.tombstones());
    const auto target = gauge_.target({std::max(stateBytes, bytesLeast), settings_.logKept.messages});
    if (target && aged_ > gauge_.base())
        compactWhenDurable(std::min(*target, aged_));
}

/// Shrinks the log to half of the room, however recent its entries are: the disk may have little more space
/// than the room needs. A busy node checks its space every few megabytes, so the log cannot run far ahead.
void Compaction::compactToRoom()
{
    constexpr std::uint64_t bytesLeast = 1U << 20;
    constexpr std::uint64_t anyMessages = UINT64_MAX / 2;
    if (!room_.isSet())
        return;
    // The gauge lets the log grow by an eighth between two compactions.
    const auto target = gauge_.target({std::max(room_.percent(44), bytesLeast), anyMessages});
    if (!target)
        return;
    if (durable_ < *target)
        compactAsFarAsDurable(*target);
    compactWhenDurable(*target);
}

void Compaction::compactWhenDurable(LogIndex through)
{
    if (through <= durable_)
        return compact(through);
    if (!std::exchange(syncing_, true)) // the next space check finds the state durable
        syncState([this](const Result<LogIndex>&) { syncing_ = false; });
}

void Compaction::syncState(std::function<void(const Result<LogIndex>&)> then)
{
    engine_.ports().state.sync([this, then = std::move(then)](const Result<LogIndex>& durable) {
        if (durable)
            durable_ = std::max(durable_, *durable);
        then(durable);
    });
}

void Compaction::handle(const CompactLog&, AnswerTo<CompactLog> answer)
{
    if (engine_.stopped())
        return answer(Error{Error::Kind::Refused, engine_.whyStopped()});
    syncState([this, answer = std::move(answer)](const Result<LogIndex>& durable) {
        if (!durable)
            return answer(durable.error());
        compact(*durable);
        answer(engine_.core().status(engine_.now()).first);
    });
}

} // namespace dsmsg::replica
