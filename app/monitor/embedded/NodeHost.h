// SPDX-License-Identifier: GPL-3.0-or-later
//
// A node's life inside this process. It lives in a thread of its own, because starting and stopping a node
// waits for its disk; its orders are queued there and done one after another.
#pragma once

#include <memory>

#include <QObject>
#include <QStringList>

#include "core/base/Clock.h"
#include "core/server/CorruptionRecovery.h"
#include "core/server/NodeServer.h"

namespace dsmsg::monitor {

class NodeHost : public QObject
{
    Q_OBJECT

public:
    explicit NodeHost(server::ServerOptions options);
    ~NodeHost() override;

    // In this object's thread.
    void start();
    void stop();
    void kill();
    void setAdminToken(std::string token) { options_.adminToken = std::move(token); }

Q_SIGNALS:
    void started();
    void failed(const QString& why);
    /// The node's data is damaged. It does not start until the other nodes are known to have the data.
    void waits(const QString& why);
    void ended();
    /// Its storage failed: it serves reads until it is started anew.
    void stoppedWriting(const QString& why);
    /// What it had stored is damaged and was set aside; it catches up from the others.
    void startedOver(const QString& why);

private:
    void brokeDown(const QString& why);
    void settleDamage(const std::string& damage);
    void giveUp(const QString& why);

    server::ServerOptions options_;
    const SystemClock clock_;
    std::unique_ptr<server::NodeServer> server_;
    std::unique_ptr<server::CorruptionRecovery> damaged_; ///< while a damaged node waits for the others
    int damagedStarts_ = 0;                       ///< in a row
    QString startsOver_;                          ///< why the node starts over; empty: it does not
};

} // namespace dsmsg::monitor
