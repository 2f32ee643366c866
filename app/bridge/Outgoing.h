// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the messages of a cluster in their order, and stores them at a target. A message that the target
// refuses for what it is, is found by halving the batch, and set aside.
#pragma once

#include "app/bridge/Bridge.h"
#include "app/bridge/Target.h"

namespace dsmsg::bridge {

class Outgoing final : public Bridge
{
    Q_OBJECT

public:
    Outgoing(const ClusterSettings& cluster, const BridgeSettings& settings, std::unique_ptr<Target> target)
        : Bridge(cluster, settings)
        , target_(std::move(target))
    {
    }

private:
    /// A node that is cut off from the others has nothing new either. So messages are taken from any node,
    /// but that there are none is believed only of a linearizable read.
    struct Reading
    {
        bool isLinearizable = false;
        bool waits = false;
    };

    Result<void> begin() override;
    void leave() override;
    void readFrom(const Position& position, Reading reading);
    void take(const client::Page& page, Reading reading);
    Result<void> look();
    Result<void> store(const QList<client::Message>& messages, const Position& next, QDeadlineTimer time);
    void reportOmittedHeaders(const QList<client::Message>& messages);

    static constexpr quint32 pageSizeMax = 1000;

    const std::unique_ptr<Target> target_;
    quint32 pageSize_ = pageSizeMax;
    Position position_; ///< as the target has it
    QString storedFor_; ///< the cluster of the last position that this program has written
    int asked_ = 0;     ///< pages; only the last one counts
};

} // namespace dsmsg::bridge
