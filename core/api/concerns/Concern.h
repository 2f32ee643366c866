// SPDX-License-Identifier: GPL-3.0-or-later
//
// One thing that is wrong with the cluster or its work. GET /concerns and the metric dsmsg_concern list them;
// the monitor, dsmsg status and the alerts only show that list.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/base/Clock.h"

namespace dsmsg::api {

struct Concern
{
    /// In the order of the list. Concern.cpp has a row for each.
    enum class Kind : std::uint8_t
    {
        NoQuorum,
        NoLeader,
        DamagedNode,
        FailedStorage,
        StalledNode,
        OtherCluster,
        NoRedundancy,
        LowRedundancy,
        SilentMember,
        RemovedNode,
        DifferingMode,
        DifferingQuorum,
        FillingDisk,
        SmallDisk,
        StoppedBackups,
        FullRoom,
        HeldRoom,
        IdsInRoom,
        FullQuota,
        NearLimit,
        LostMessages,
        StuckBridge,
        RefusingHook,
        ForgeableHook,
        NoDeliverer,
        DisabledEndpoint,
        FailingEndpoint,
        FailedEvents,
        LostEvents,
        DeadJobs,
        HeldJobs,
        FailingJobs,
        NoWorker,
        GrowingBacklog,
        OldJobs,
        LateSchedules,
        WithheldJobs,
        RefusedDevices,
        DeniedDevices,
        RejectedMessages,
        WithheldMessages,
        ReconnectingDevices,
        DevicesBehind,
        FarReachingUsers,
        InboxBehind,
        SetAside,
        Paused,
        // Only the history has these.
        CrashedNode,
        StoppedNode,
    };
    static constexpr std::size_t kinds = static_cast<std::size_t>(Kind::StoppedNode) + 1;
    struct Words
    {
        std::string_view name;
        std::string_view severity;
        std::string_view subject;
        std::string_view text; ///< with {name}, {time}, and {one|many} for the count and its noun
        std::string_view advice;
    };

    Kind kind;
    std::string name; ///< of its subject; empty: it has none
    std::uint64_t count = 0;
    std::optional<Duration> time{};
    std::string reason{}; ///< in the words of the bridge, the hook or the broker
    std::string advice{}; ///< what to do; empty: the default advice for its kind

    static std::optional<Kind> kindNamed(std::string_view name);

    const Words& words() const;
    /// Whether it can be judged only with the help of a leader.
    bool isAboutWork() const;
    /// The concern as a sentence, without its full stop.
    std::string text() const;
};

struct Concerns
{
    static constexpr std::size_t namedMax = 20; ///< of one kind

    bool leads = false;         ///< this node leads, so it also judges queues, endpoints, inboxes and bridges
    std::string problem{};      ///< why a part could not be judged
    std::vector<Concern> all{}; ///< sorted by kind, and then the greatest count first

    /// Calls `visit` for the worst of each kind, with the number of those that are left out after it.
    void forEachNamed(const std::function<void(const Concern&, std::size_t omitted)>& visit) const;
};

} // namespace dsmsg::api
