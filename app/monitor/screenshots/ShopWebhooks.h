// SPDX-License-Identifier: GPL-3.0-or-later
//
// The webhooks of a shop for the pictures: hooks that accept and refuse, and endpoints in every state with
// their attempts. It settles the events as a deliverer does, because the receivers do not exist.
#pragma once

#include <QJsonObject>

#include "app/monitor/cluster/ApiCall.h"

namespace dsmsg::monitor {

class ShopWebhooks
{
public:
    /// Returns when everything is stored.
    explicit ShopWebhooks(ClusterMonitor& cluster);

    /// The error of the first request that failed; "": none did.
    const QString& error() const { return error_; }

private:
    QJsonObject ask(const client::Call::Request& target, const QString& json, int status = 200);
    void addHooks();
    void addEndpoints();
    /// Sends each endpoint one event, and answers it.
    void deliver(int round);

    ApiCall call_;
    ApiCall deliverer_; ///< keeps asking for events, so that the page misses no deliverer
    QString error_;
};

} // namespace dsmsg::monitor
