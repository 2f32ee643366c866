// SPDX-License-Identifier: GPL-3.0-or-later
//
// The problems that need attention, each with a link to its cause. Each kind names its worst cases and sums
// up the rest, so the list stays short on a cluster with thousands of queues.
#pragma once

#include "app/monitor/cluster/ClusterVerdict.h"
#include "app/monitor/work/WorkView.h"

namespace dsmsg::monitor::work {

struct Concern
{
    /// Concerns of one severity are listed in this order.
    enum Kind
    {
        DiskFills,
        StuckBridge,
        DeadJobs,
        NoWorkers,
        Growing,
        OldJobs,
        InboxBehind,
        SetAside,
        Expires,
        Paused,
        Unseen,
    };
    Kind kind = Unseen;
    VerdictSeverity severity = VerdictSeverity::Warning;
    QString text{};
    QString detail{};
    QString
        place{}; ///< "queues" or "access", which are pages; "node" or "bridge", which are drawers; "" none
    QVariantMap arguments{}; ///< of the page; for a drawer {name}
    QString summary{};       ///< of its whole kind: "3 queues without workers". Only the first one has it
    bool operator==(const Concern&) const = default;
};

/// The worst first.
QList<Concern> concernsOf(const View& view);
/// `one`, or `many` with the number as %1.
QString counted(double number, const QString& one, const QString& many);

} // namespace dsmsg::monitor::work
