// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sends the messages of a source to the cluster, in their order. A message that is sent again after a crash
// is stored once, because the cluster knows its id.
//
// The source releases a message when a majority of the nodes has it, whatever the cluster's replication mode,
// or sets it aside when the message itself is at fault. Any other failure is an obstacle: the bridge waits
// and retries.
#pragma once

#include "app/bridge/Bridge.h"
#include "app/bridge/HeaderSupport.h"
#include "app/bridge/Source.h"

namespace dsmsg::bridge {

class Incoming final : public Bridge
{
    Q_OBJECT

public:
    Incoming(const ClusterSettings& cluster, const BridgeSettings& settings, std::unique_ptr<Source> source)
        : Bridge(cluster, settings)
        , source_(std::move(source))
    {
    }

private:
    Result<void> begin() override;
    void leave() override;
    Result<void> look();
    void sendOn();
    QList<client::Draft> nextDrafts();
    void take(const QList<client::SendResult>& results);
    void settle(const QString& obstacle);

    const std::unique_ptr<Source> source_;
    std::optional<QString>
        checkedFor_; ///< the cluster with which the claim was compared since the last error
    HeaderSupport headerSupport_{client_};
    QList<Source::Item> items_; ///< of the batch in flight
    QStringList refusals_;      ///< one for each finished item, as Source::settle() takes them
    qsizetype stored_ = 0;      ///< how many finished items were no duplicates
    bool waitsForRoom_ = false; ///< the next message was refused with no_room, and is retried alone
};

} // namespace dsmsg::bridge
