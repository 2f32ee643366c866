// SPDX-License-Identifier: GPL-3.0-or-later
//
// The example from one start to its stop: it sets up its queues, hook, endpoint and rules, and then drives
// its parts every two seconds. It lives in the example's thread.
#pragma once

#include <deque>

#include "app/monitor/example/ExampleDevice.h"
#include "app/monitor/example/ExampleJobs.h"
#include "app/monitor/example/ExampleReceiver.h"
#include "app/monitor/example/ExampleWebhooks.h"

namespace dsmsg::monitor {

class ExampleRun : public QObject
{
    Q_OBJECT

public:
    /// `age`: of the example. Its orders and curves go on where an earlier run has left them.
    ExampleRun(const client::Client::Options& options, QString hookSecret, Milliseconds age, QObject* parent);

    /// Deletes this when its workers have finished their jobs.
    void end();

Q_SIGNALS:
    void ready();
    /// A step of the setup has failed, and is tried again later.
    void failed(const QString& reason);
    void restsChanged(bool rests); ///< see ExampleWebhooks

private:
    struct Step
    {
        client::Call::Request request;
        bool creates = false; ///< a conflict with an existing name counts as success
    };

    void planSetup();
    void setUp();
    void live();
    void beat();

    client::Client client_;
    const QString hookSecret_;
    ExampleReceiver receiver_;
    std::deque<Step> steps_;
    std::optional<ExampleJobs> jobs_;
    std::optional<ExampleWebhooks> webhooks_;
    std::deque<ExampleDevice> devices_;
    QTimer beats_;
    int beat_;
    bool hasEnded_ = false;
};

} // namespace dsmsg::monitor
