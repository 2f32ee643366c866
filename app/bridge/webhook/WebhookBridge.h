// SPDX-License-Identifier: GPL-3.0-or-later
//
// Delivers the jobs of a queue to a URL, or those of all endpoints to theirs. It is a worker, so the queues
// handle retries, the order within a key and dead jobs, and several processes may run it at once.
#pragma once

#include <deque>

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

    void startWorker();
    void observe(const client::QueueWorkerState& state);
    void deliverSoon();
    void deliverHeld();
    void deliver(const client::QueueJob& job);
    void answered(const QString& lease, const QString& host, const Reply& reply);
    void settle(const QString& lease, client::QueueResult result);
    void noteTrouble(const QString& reason);
    void tellHowItGoes();
    void countWaiting();

    const WebhookOptions options_;
    std::optional<Receiver> receiver_ = options_.receiver; ///< with its secrets
    std::unique_ptr<client::QueueWorker> worker_;
    std::deque<client::QueueJob> held_; ///< leased jobs that wait to be started, or for the end of `pause_`
    QTimer pause_;                      ///< of `receiver_`; the cluster pauses an endpoint
    QTimer turn_;
    bool isFinishing_ = false;
    bool hasStopped_ = false;
    bool hasMoved_ = false; ///< since tellHowItGoes()
    QString failure_;       ///< of the last delivery; empty: none has failed since one succeeded
    QString barred_;        ///< why the cluster hands out no jobs
    LogThrottle failures_;
    Courier courier_{options_}; ///< the last member, so that its requests are destroyed first
};

} // namespace dsmsg::bridge
