// SPDX-License-Identifier: MIT
//
// Notices that a subscriber gets besides its messages.
#pragma once

#include "core/client/Types.h"

namespace dsmsg::client {

struct SubscriptionNotice
{
    enum class Kind
    {
        Removed,    ///< messages were removed before they could be handed out: `gap`
        Renumbered, ///< the cluster was restored or recovered, or is another one: its numbers go on after
                    ///< `after`
        BeyondEnd,  ///< nothing comes yet: the subscription waits `after` a number that the cluster has not
                    ///< reached
    };
    Kind kind = Kind::Removed;
    QUrl node;
    MessageGap gap;
    quint64 after = 0;
    quint64 last = 0;  ///< BeyondEnd: the cluster's last number
    QString clusterId; ///< Renumbered: the cluster that the numbers now belong to
    QString text;      ///< the notice as a sentence
};

} // namespace dsmsg::client
