// SPDX-License-Identifier: GPL-3.0-or-later
//
// What all bridges do: go to work, and begin anew a moment after something went wrong, for ever. Whatever
// they have moved is noted where they have moved it to, so a bridge may be killed at any moment. Each one
// lives in a thread of its own, since the other side may block.
#pragma once

#include <QDeadlineTimer>
#include <QObject>
#include <QTimer>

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

    /// Connects to the other side where it is not, and works.
    virtual Result<void> begin() = 0;
    /// Something went wrong.
    virtual void leave() = 0;

    void workIn(Milliseconds time) { next_.start(time); }
    void beginAnew(const Error& why);
    /// Something has crossed, or there was nothing: what was wrong is not any more.
    void moved();
    void hasSetAside(const QString& msgId, const QString& reason);
    /// Logs the first message for each reason, and another one every ten minutes.
    void hasOmittedHeaders(const QString& msgId, const QString& reason);
    /// True every few seconds, and after a trouble or a refusal.
    bool isTimeToLook();
    std::string name() const { return settings_.name.toStdString(); }

    const BridgeSettings settings_;
    client::Client client_;
    Report report_;
    /// Both are at most a second old when begin() is called.
    Rights rights_;
    QString clusterId_; ///< empty: the nodes have not told it

private:
    void work();
    void askCluster();

    QTimer next_;
    QDeadlineTimer nextLook_;
    QDeadlineTimer nextQuestion_;
    bool isStopping_ = false;
    LogThrottle troubles_;
    bool isInTrouble_ = false;
};

} // namespace dsmsg::bridge
