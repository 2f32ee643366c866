// SPDX-License-Identifier: GPL-3.0-or-later
//
// The example's queues. Each order is a job that prints an invoice, reports its progress, and sends a mail
// with its result. Some mails need a second attempt, and a few have a wrong address and die.
#pragma once

#include "core/client/Client.h"

namespace dsmsg::monitor {

class ExampleJobs : public QObject
{
public:
    /// `client` outlives it.
    explicit ExampleJobs(client::Client& client);

    void order(int beat);
    /// The workers finish their leased jobs, and take no more.
    void end();

private:
    void print(const client::QueueJob& job, int page);
    void sendMail(const client::QueueJob& job);

    client::Client& client_;
    const std::unique_ptr<client::QueueWorker> printer_;
    const std::unique_ptr<client::QueueWorker> mailer_;
};

} // namespace dsmsg::monitor
