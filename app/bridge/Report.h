// SPDX-License-Identifier: GPL-3.0-or-later
//
// The status that a bridge reports to the cluster, every few seconds while it changes. Nodes show it, and
// retain the messages that a needed bridge has not read. A bridge reports nothing before it has reached both
// sides.
#pragma once

#include <deque>
#include <functional>

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include "app/bridge/Settings.h"
#include "core/base/LogThrottle.h"
#include "core/client/Client.h"

namespace dsmsg::bridge {

class Report : public QObject
{
    Q_OBJECT

public:
    /// The settings and the client must outlive the report.
    Report(const BridgeSettings& settings, client::Client& client);

    void moved(qsizetype messages);
    /// Sets the progress. For an outgoing bridge it is the seq, or 0 if that is unknown. For an incoming
    /// bridge, and one that works on a queue, it is the number of waiting messages.
    void stands(quint64 count) { count_ = count; }
    /// For an outgoing bridge: the cluster has just confirmed that `seq` is its own. Only such a seq is
    /// reported, or retention would trust the position of another cluster, or one from before a restore.
    void confirm(quint64 seq);
    void keeps(quint64 setAside) { setAside_ = setAside; }
    /// Reports lost messages at once, and again until the cluster accepts the report. `then`, if any, is
    /// called after the first attempt.
    void lose(quint64 messages, const QString& why, std::function<void()> then);
    void failed(const std::string& why);
    /// failed() calls both: one counts a failure, and the other reports why the bridge does not work.
    void countFailure() { ++failures_; }
    void isStuck(const QString& why);
    void works();
    /// Stops reporting while this process is fenced; the other process reports instead.
    void rest();
    /// Sends the last report. It marks the bridge as stopped, unless other processes may still run it.
    void finish();

Q_SIGNALS:
    void finished();

private:
    enum class State
    {
        Silent, ///< at the start, and while this process is fenced
        Telling,
        Finished
    };

    void become(const QString& trouble);
    /// Renews the rate, and reports.
    void endInterval();
    void tell();
    void notTaken(const Error& why);
    quint64 lostToTell() const { return withoutLoss_.hasExpired() ? lost_ : 0; }
    /// Whether the report says which messages the bridge needs.
    bool selects() const;
    QByteArray json() const;

    const BridgeSettings& settings_;
    client::Client& client_;
    QTimer timer_;
    LogThrottle refusals_;
    quint64 count_ = 0; ///< see stands()
    QDeadlineTimer confirmation_;
    quint64 setAside_ = 0;
    quint64 moved_ = 0;    ///< since the last report
    quint64 failures_ = 0; ///< since the last report
    quint64 lost_ = 0;     ///< since the last report that the cluster has taken
    /// The messages moved in each interval of the last minute. The last interval is still running.
    std::deque<quint64> recent_{0};
    quint64 perMinute_ = 0;
    QString loss_;
    std::function<void()> afterLoss_;
    QDeadlineTimer withoutLoss_; ///< until it expires, reports omit losses: earlier nodes refuse them
    QString trouble_;
    State state_ = State::Silent;
    bool isInFlight_ = false;        ///< a report is in flight; a second one could overtake it
    bool isDue_ = false;             ///< another report follows when that one is answered
    QDeadlineTimer withoutSetAside_; ///< until it expires, reports omit `set_aside`: earlier nodes refuse it
    QDeadlineTimer withoutSelection_; ///< until then, reports leave out what the bridge selects
    QByteArray told_;
    QElapsedTimer sinceTold_;
    QElapsedTimer sinceTaken_; ///< since the cluster last accepted a report, or since the start
    bool wasTaken_ = false;
};

} // namespace dsmsg::bridge
