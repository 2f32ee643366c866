// SPDX-License-Identifier: GPL-3.0-or-later
//
// Posts requests to the receiver, each within its deadline, and says what its answer means for the job.
#pragma once

#include <QNetworkAccessManager>
#include <functional>
#include <list>

#include "app/bridge/webhook/WebhookRequest.h"
#include "core/client/QueueJob.h"

namespace dsmsg::bridge {

class Courier
{
public:
    /// `busy`: the receiver asks for a pause of all requests, for QueueResult::after.
    using Then = std::function<void(client::QueueResult result, bool busy)>;

    /// `options` outlive this.
    explicit Courier(const WebhookOptions& options)
        : options_(options)
    {
    }

    /// Calls `then` once, later. Aborting the reply ends the request at once.
    QNetworkReply* post(const WebhookRequest& request, Then then);

private:
    struct Lane
    {
        QNetworkAccessManager manager;
        int busy = 0;
    };
    Lane& freeLane();

    const WebhookOptions& options_;
    std::list<Lane> lanes_;
};

} // namespace dsmsg::bridge
