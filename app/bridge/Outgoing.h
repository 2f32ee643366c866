// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the messages of a cluster in their order, and stores them at a target. If the target refuses a
// message for its content, the bridge finds that message by halving the batch, and sets it aside.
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
    /// How a page is read.
    struct Reading
    {
        bool waits = false;
    };

    Result<void> begin() override;
    void leave() override;
    void readFrom(const Position& position, Reading reading);
    void take(const client::Page& page, Reading reading);
    Result<void> look();
    std::optional<Loss> lossIn(const client::MessageGap& gap);
    Result<void> store(const QList<client::Message>& messages, const Position& next, QDeadlineTimer time);
    void reportOmittedHeaders(const QList<client::Message>& messages);

    static constexpr quint32 pageSizeMax = 1000;

    const std::unique_ptr<Target> target_;
    quint32 pageSize_ = pageSizeMax;
    Position position_; ///< the position that is stored at the target
    QString checkedFor_; ///< the cluster with which begin() has compared the claim
    /// Set while a new bridge copies the messages from before this time, in seconds since the epoch. What was
    /// removed among them is no loss.
    std::optional<double> copiesUntil_;
    QDeadlineTimer isAtEnd_;     ///< until then, no selected message can have come and gone unseen
    client::MessageGap lastGap_; ///< already reported; a page is read again after an error
    int asked_ = 0;     ///< counts requests for pages; the answer to an earlier one is ignored
};

} // namespace dsmsg::bridge
