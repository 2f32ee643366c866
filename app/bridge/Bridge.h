// SPDX-License-Identifier: GPL-3.0-or-later
//
// The base of all bridges: it works, and after an error it reconnects and tries again, for ever. Progress is
// recorded at the destination of the messages, so a bridge may be killed at any moment. Each bridge has its
// own thread, because calls to an engine may block.
#pragma once

#include <QDeadlineTimer>
#include <QObject>
#include <QTimer>

#include "app/bridge/ClaimWatch.h"
#include "app/bridge/Report.h"
#include "app/bridge/Rights.h"
#include "core/base/LogThrottle.h"
#include "core/client/Client.h"

namespace dsmsg::bridge {

class Bridge : public QObject
{
    Q_OBJECT

public:
    /// Tells the cluster that the program ends, and waits a moment for the answer.
    void stop();

protected:
    Bridge(const ClusterSettings& cluster, const BridgeSettings& settings);

    /// Connects to the engine unless it is connected, and does the next round of work.
    virtual Result<void> begin() = 0;
    /// Closes the connection to the engine after an error.
    virtual void leave() = 0;
    /// Called at a stop. Finishes the work in flight within 28 s.
    virtual void finishWork() {}

    void workIn(Milliseconds time) { next_.start(time); }
    void beginAnew(const Error& why);
    /// Clears the error state: a batch has crossed, or no message was waiting.
    void moved();
    void hasSetAside(const QString& msgId, const QString& reason);
    /// Logs the first message for each reason, and another one every ten minutes.
    void hasOmittedHeaders(const QString& msgId, const QString& reason);
    /// Fails while the position stored at `side` belongs to another cluster. Call it before opening `side`.
    Result<void> checkClaim(Side& side);
    Result<void> renewClaimIfDue(Side& side);
    /// Logs the loss and reports it to the cluster, which lists it as a concern. `then`: see Report::lose().
    void hasLost(const Loss& loss, std::function<void()> then = {});
    void reportLosses(Side& side);
    /// Whether the engine is due to be checked: every few seconds, and after an error or a refusal.
    bool isTimeToLook();
    std::string name() const { return settings_.name.toStdString(); }

    const BridgeSettings settings_;
    client::Client client_;
    Report report_;
    /// The rights and the cluster id are at most a second old when begin() is called.
    Rights rights_;
    QString clusterId_; ///< empty: hidden by a proxy, or by a release before 1.0

private:
    void work();
    void askCluster();
    void reportTrouble(const Error& why);

    QTimer next_;
    QDeadlineTimer nextLook_;
    ClaimWatch claims_;
    Side* claimed_ = nullptr; ///< the side whose claim was checked
    QDeadlineTimer nextRenewal_{claimRenewalInterval};
    QDeadlineTimer nextQuestion_;
    bool isStopping_ = false;
    LogThrottle troubles_;
    bool isInTrouble_ = false;
    /// The last write of a killed process, or of a lost connection, can arrive after the position was read.
    /// So the first conflict after a start or an error does not prove that another process runs.
    bool mayMeetLateWrite_ = true;
};

} // namespace dsmsg::bridge
