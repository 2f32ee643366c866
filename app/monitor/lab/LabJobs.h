// SPDX-License-Identifier: GPL-3.0-or-later
//
// Jobs with keys in a queue of their own, and workers that do them while a scenario breaks the cluster. A
// stopped worker ends without settling, like a killed process: its jobs return when their leases expire.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include <QObject>
#include <QTimer>

#include "app/monitor/lab/JobLedger.h"
#include "core/client/Client.h"

namespace dsmsg::monitor {

class LabJobs : public QObject
{
public:
    struct Plan
    {
        QString queue; ///< used by this run only
        int jobs = 0;
        int workers = 0;
    };

    LabJobs(client::Client::Options options, Plan plan);
    ~LabJobs() override;

    void start();
    /// Stops half of the workers, each while it holds jobs.
    void stopWorkers();
    /// Waits until the queue is empty, at most `timeout`.
    void finish(Milliseconds timeout, std::function<void(JobCounts)> done);

private:
    class Worker;
    void sendNext();
    void look();

    const client::Client::Options options_;
    const Plan plan_;
    client::Client client_;
    JobLedger ledger_;
    std::vector<std::unique_ptr<Worker>> workers_;
    int sent_ = 0; ///< acknowledged
    bool sending_ = true;
    QTimer timeout_;
    std::function<void(JobCounts)> done_;
};

} // namespace dsmsg::monitor
