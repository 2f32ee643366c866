// SPDX-License-Identifier: GPL-3.0-or-later
//
// Delivers the jobs of a queue to a URL. It is a worker, so the queue handles retries, the order within a key
// and dead jobs, and several processes may run it at once.
#pragma once

#include <QNetworkReply>
#include <deque>
#include <map>

#include "app/bridge/Bridge.h"
#include "app/bridge/webhook/Courier.h"

namespace dsmsg::bridge {

class WebhookBridge final : public Bridge
{
public:
    /// `options`: those of `settings`.
    WebhookBridge(const ClusterSettings& cluster, const BridgeSettings& settings, WebhookOptions options);

private:
    Result<void> begin() override;
    void leave() override {} // the worker outlasts an outage by itself
    void finishWork() override;

    void observe(const client::QueueWorkerState& state);
    void deliverHeld();
    void delivered(const QString& lease, client::QueueResult result, bool busy);
    void tellHowItGoes();
    void countWaiting();

    const WebhookOptions options_;
    QByteArrayList keys_;
    std::unique_ptr<client::QueueWorker> worker_;
    std::deque<client::QueueJob> held_;        ///< until `pause_` ends
    std::map<QString, QNetworkReply*> posted_; ///< by lease
    QTimer pause_;                             ///< that the receiver has asked for
    bool isFinishing_ = false;
    bool hasStopped_ = false;
    bool hasMoved_ = false; ///< since tellHowItGoes()
    QString failure_;       ///< of the last delivery; empty: none has failed since one succeeded
    QString barred_;        ///< why the cluster hands out no jobs
    LogThrottle failures_;
    Courier courier_{options_}; ///< the last member, so that its replies are destroyed first
};

} // namespace dsmsg::bridge
