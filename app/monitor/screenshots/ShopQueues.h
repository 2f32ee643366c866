// SPDX-License-Identifier: GPL-3.0-or-later
//
// The queues of a shop for the pictures: backlogs, dead jobs with their reasons, a paused queue, inboxes and
// schedules. While it exists, a worker works on `webhooks`.
#pragma once

#include <QJsonArray>
#include <QJsonObject>
#include <QTimer>

#include "app/monitor/cluster/ApiCall.h"

namespace dsmsg::monitor {

class ShopQueues
{
public:
    /// Returns when everything is stored.
    explicit ShopQueues(ClusterMonitor& cluster);

    /// The error of the first request that failed; "": none did.
    const QString& error() const { return error_; }
    /// A job of `webhooks` that died of a stack trace.
    int deadSeq() const { return deadSeq_; }

private:
    QJsonObject ask(client::Route route, const QString& subject, const QJsonObject& body);
    QJsonArray jobs(const QString& queue, int count);
    QJsonArray take(const QString& queue, int count, const char* worker);
    void fail(const QString& queue, int count);
    void addOthers();
    void work();

    ApiCall setup_;
    ApiCall worker_;
    QTimer rounds_;
    QString error_;
    int deadSeq_ = 0;
    int order_ = 48'200;
    int round_ = 0;
};

} // namespace dsmsg::monitor
