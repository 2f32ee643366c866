// SPDX-License-Identifier: MIT
//
// The requests and answers of FlowAdmin, as plain values. Times are seconds since the Unix epoch.
#pragma once

#include "core/client/Types.h"

namespace dsmsg::client {

enum class FlowState
{
    Running,
    Stopping, ///< it was cancelled or has failed fast, and some jobs have not ended yet
    Failed,   ///< a job is dead, failed, cancelled or held, and nothing else can run
    Cancelled,
    Done,
};
/// The names of the values of FlowState, in their order.
inline constexpr std::array flowStateNames{"running", "stopping", "failed", "cancelled", "done"};

/// Counts the jobs of a flow: all of them, or those with one queue and name.
struct FlowCounts
{
    QString queue; ///< in FlowStatus::names; empty: further queues, or those that the token may not follow
    QString name;
    quint64 waiting = 0;  ///< for a worker, a time or a key
    quint64 awaiting = 0; ///< for predecessors
    quint64 held = 0;
    quint64 leased = 0;
    quint64 dead = 0;
    quint64 failed = 0;
    quint64 cancelled = 0; ///< or purged, or removed while open
    quint64 replaced = 0;  ///< another job does their work
    quint64 done = 0;
    quint64 total = 0;
};

/// A job that keeps its flow from being done.
struct FlowHoldup
{
    quint64 seq = 0;
    QString id;
    QString queue;
    QString name;
    QString state; ///< waiting, awaiting, held, leased, dead, failed or cancelled
    QString reason;
};

struct FlowStatus
{
    quint64 seq = 0; ///< this and the next five are those of the flow's first job
    QString id;
    QString queue; ///< empty: the token may not follow the first job
    QString name;
    QString ref;
    QString group;
    FlowState state = FlowState::Running;
    double began = 0;
    double changed = 0; ///< when the state of one of its jobs last changed
    bool failFast = false;
    bool growing = false; ///< a job has returned many jobs, and they are not all counted yet
    FlowCounts jobs;
    QList<FlowCounts> names;   ///< a FlowPage has none
    QList<FlowHoldup> holdups; ///< up to 3 of each state, the gravest first; a FlowPage has none
    QByteArray json;           ///< the flow as the node wrote it
    quint64 retried = 0;       ///< from FlowAdmin::retry(): the jobs that run again

    bool hasEnded() const { return state >= FlowState::Failed; }
};

struct FlowsQuery
{
    QString state{};   ///< one of flowStateNames, or "unfinished" for the first three; empty: any
    QString ref{};     ///< only flows whose first job has this JobOptions::ref
    QString group{};   ///< only flows whose first job has this group
    quint64 after = 0; ///< FlowPage::nextAfter; 0: from the newest
    quint32 limit = 50;
};

struct FlowPage
{
    QList<FlowStatus> flows;          ///< the newest first; may be empty although another page follows
    std::optional<quint64> nextAfter; ///< none: this is the last page
};

} // namespace dsmsg::client

// A QList may move these as bytes, so no member may point into itself, as a std::string does.
Q_DECLARE_TYPEINFO(dsmsg::client::FlowCounts, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(dsmsg::client::FlowHoldup, Q_RELOCATABLE_TYPE);
Q_DECLARE_TYPEINFO(dsmsg::client::FlowStatus, Q_RELOCATABLE_TYPE);
