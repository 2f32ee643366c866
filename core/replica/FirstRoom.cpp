// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/replica/FirstRoom.h"

#include <algorithm>

#include "core/replica/Levels.h"

namespace dsmsg::replica {

namespace {

/// A quarter of the free space. A small disk gives less, so that log and snapshot fit above its reserve.
std::uint64_t automaticRoom(std::uint64_t free, const Settings& settings)
{
    const std::uint64_t usable = free - std::min(free, settings.diskReserveBytes);
    return std::max(std::min(free / 4, usable / 5 * 2) / settings.firstRoom.nodesOnDisk,
                    messaging::roomBytesMin);
}

} // namespace

FirstRoom::FirstRoom(Engine& engine, Leadership& leadership, const Settings& settings,
                     const raft::Restored& log)
    : engine_(engine)
    , leadership_(leadership)
    , settings_(settings)
    , isWanted_(settings.firstRoom.bytes != 0 || settings.firstRoom.nodesOnDisk != 0)
{
    findFormation(log.configurationEntries);
}

void FirstRoom::findFormation(const std::vector<raft::EntryPtr>& entries)
{
    if (entries.empty() || entries.front()->kind != raft::EntryKind::Form)
        return;
    const auto members = raft::decodeConfiguration(entries.front()->data);
    if (members && isMetBy(SetRoom::need(), *members))
        formed_ = members->cluster;
}

void FirstRoom::propose()
{
    if (!free_ || !leadership_.leads() || formed_ != engine_.core().configuration().cluster ||
        leadership_.cannotTakeMessages())
        return;
    const RoomOption& option = settings_.firstRoom;
    const messaging::Room room{option.nodesOnDisk != 0 ? automaticRoom(*free_, settings_) : option.bytes};
    isProposed_ = leadership_.propose(std::vector<messaging::Order>{room}).has_value();
    if (isProposed_)
        engine_.ports().watcher.noticed(
            {Severity::Info, "room_set",
             "The new cluster gets a room of " + std::to_string(room.bytes) +
                 " bytes. When it fills, old messages that nobody needs are removed. dsmsg room changes it."});
}

} // namespace dsmsg::replica
