// SPDX-License-Identifier: GPL-3.0-or-later
//
// The shared subscriptions of one client. Each is a worker of the queue that has its name, so a message that
// the client does not acknowledge goes to another member.
#pragma once

#include <list>
#include <map>

#include "core/messaging/sessions/Steps.h"
#include "core/mqtt/Item.h"

namespace dsmsg::mqtt {

class Shares
{
public:
    std::size_t size() const { return shares_.size(); }
    std::vector<std::string> names() const;
    void subscribe(const messaging::Subscription& subscription);
    /// Called when the subscription's queue exists.
    void confirm(const std::string& name);
    /// Cancels the subscription's take. Jobs that are taken already still go to the client.
    void unsubscribe(const std::string& name);
    /// Cancels all takes.
    void end();
    /// The jobs that are taken, and not yet passed to the client.
    std::vector<Job> jobs() const;

    /// The takes to send now, for a client with `room` for more jobs. Report each result with taken().
    std::vector<queues::TakeJobs> takes(std::size_t room, const std::string& worker);
    /// Null `jobs`: the take failed, and waits for retry(). False: these jobs are no longer wanted.
    bool taken(const queues::TakeJobs& take, const queues::TakenJobs* jobs);
    /// Allows failed takes again. False: none had failed.
    bool retry();

    const Outgoing* peek() const { return jobs_.empty() ? nullptr : &jobs_.front(); }
    void pop() { jobs_.pop_front(); }

private:
    struct Share
    {
        messaging::Subscription subscription;
        std::shared_ptr<std::atomic<bool>> cancelled = std::make_shared<std::atomic<bool>>(false);
        bool isConfirmed = false;
        bool isTaking = false;
        bool hasFailed = false;
    };

    std::map<std::string, Share> shares_;
    std::list<Outgoing> jobs_;
};

} // namespace dsmsg::mqtt
