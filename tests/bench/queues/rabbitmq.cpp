// SPDX-License-Identifier: GPL-3.0-or-later
//
// Workers on a quorum queue of RabbitMQ. The broker does not answer an acknowledgement. But a worker that has
// as many jobs in hand as its prefetch allows gets another one only when the acknowledgement of an earlier
// one is committed. So with a prefetch of P each job that arrives says that the one P before it is settled. P
// is the size of a batch, and twice that for workers that ask ahead.
//
// A batch is acknowledged in one call (`multiple`). At the end the queue must hold exactly what was not
// acknowledged.
#include "tests/bench/queues/shift.h"

#include <deque>

#include "tests/bench/shared/rabbitmq.h"

namespace {

using namespace queues;
using namespace bench::rabbitmq;

void fill(const Link& link, const Workload& workload)
{
    link.declare();
    const std::string text(jobBytes, 'x');
    const amqp_bytes_t job{text.size(), const_cast<char*>(text.data())};
    amqp_basic_properties_t properties{};
    properties._flags = AMQP_BASIC_DELIVERY_MODE_FLAG;
    properties.delivery_mode = AMQP_DELIVERY_PERSISTENT;
    for (int i = 0; i < workload.stock(); ++i) {
        if (amqp_basic_publish(link.get(), channel, amqp_empty_bytes, link.queue(), 0, 0, &properties, job) !=
            AMQP_STATUS_OK)
            fail("cannot publish");
    }
    link.awaitReady(workload.stock());
}

/// The delivery tag of the next job.
std::uint64_t nextJob(const Link& link)
{
    amqp_maybe_release_buffers(link.get());
    amqp_envelope_t job;
    const timeval timeout{30, 0};
    Link::check(amqp_consume_message(link.get(), &job, &timeout, 0), "wait for a job");
    const std::uint64_t tag = job.delivery_tag;
    amqp_destroy_envelope(&job);
    return tag;
}

/// Returns how many jobs it has acknowledged.
int work(Worker& worker, const Workload& workload)
{
    const Link link(workload.ports.front(), workload.queue());
    const std::size_t inHand = workload.ahead() ? 2 : 1; // batches
    amqp_basic_qos(link.get(), channel, 0, std::uint16_t(inHand * std::size_t(workload.batch)), 0);
    link.check("set the prefetch");
    worker.begin();
    amqp_basic_consume(link.get(), channel, link.queue(), amqp_empty_bytes, 0, 0, 0, amqp_empty_table);
    link.check("consume");
    // Arrival times of the batches that are acknowledged, but perhaps not settled. Measuring from there is
    // fair: other systems include the time to get this batch, and here it is the time to get the next one,
    // whose arrival shows that this one is settled.
    std::deque<Clock::time_point> unsure;
    for (int acknowledged = 0;; acknowledged += workload.batch) {
        std::uint64_t last = 0;
        for (int i = 0; i < workload.batch; ++i)
            last = nextJob(link);
        if (unsure.size() == inHand) {
            worker.settled(unsure.front(), workload.batch);
            unsure.pop_front();
        }
        if (!worker.goesOn())
            return acknowledged;
        unsure.push_back(Clock::now());
        if (amqp_basic_ack(link.get(), channel, last, 1) != AMQP_STATUS_OK)
            fail("cannot acknowledge");
    }
}

} // namespace

int main(int count, char** words)
{
    const Workload workload = readWorkload(count, words);
    const Link link(workload.ports.front(), workload.queue());
    if (workload.fills) {
        fill(link, workload);
        return 0;
    }
    std::atomic<int> acknowledged = 0;
    Shift(workload).run([&](Worker& worker) { acknowledged += work(worker, workload); });
    link.awaitReady(workload.stock() - acknowledged);
    link.remove();
}
