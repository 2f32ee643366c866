// SPDX-License-Identifier: GPL-3.0-or-later
//
// A user's day at the leader of a quorum queue of RabbitMQ. Senders read their confirms asynchronously.
// Workers have a prefetch, and acknowledge jobs that came together in one call.
//
// AMQP does not tell when an acknowledgement is committed. The prefetch bounds how many are not, and no job
// may return to the queue when the workers have left.
#include "tests/bench/day/day.h"

#include <set>

#include <poll.h>

#include "tests/bench/shared/rabbitmq.h"

namespace {

using namespace day;
using namespace bench::rabbitmq;

bool hasInput(const Link& link, int waitMs)
{
    pollfd socket{amqp_get_sockfd(link.get()), POLLIN, 0};
    return amqp_frames_enqueued(link.get()) || amqp_data_in_buffer(link.get()) ||
           poll(&socket, 1, waitMs) > 0;
}

void sendJobs(Day& day, const Link& link)
{
    amqp_confirm_select(link.get(), channel);
    link.check("ask for confirms");
    std::set<std::uint64_t> unconfirmed;
    const auto readConfirm = [&] {
        const amqp_basic_ack_t ack = nextConfirm(link);
        unconfirmed.erase(unconfirmed.lower_bound(ack.multiple ? 0 : ack.delivery_tag),
                          unconfirmed.upper_bound(ack.delivery_tag));
    };
    std::uint64_t tag = 0;
    for (auto ids = day.nextIds(); !ids.empty(); ids = day.nextIds()) {
        for (const std::string& id : ids) {
            publish(link, id, payloadOf(id));
            unconfirmed.insert(++tag);
        }
        while (hasInput(link, 0))
            readConfirm();
    }
    while (!unconfirmed.empty())
        readConfirm();
}

/// Returns the job's delivery tag.
std::uint64_t handleNext(Day& day, const Link& link)
{
    amqp_maybe_release_buffers(link.get());
    amqp_envelope_t job;
    Link::check(amqp_consume_message(link.get(), &job, nullptr, 0), "read a job");
    day.handle({static_cast<const char*>(job.message.body.bytes), job.message.body.len});
    const std::uint64_t tag = job.delivery_tag;
    amqp_destroy_envelope(&job);
    return tag;
}

void work(Day& day, const Link& link)
{
    amqp_basic_qos(link.get(), channel, 0, prefetch, 0);
    link.check("set the prefetch");
    amqp_basic_consume(link.get(), channel, link.queue(), amqp_empty_bytes, 0, 0, 0, amqp_empty_table);
    link.check("consume");
    while (day.goesOn()) {
        std::uint64_t last = 0;
        for (int held = 0; held < prefetch / 2 && hasInput(link, held == 0 ? idleMs : 0); ++held)
            last = handleNext(day, link);
        if (last != 0 && amqp_basic_ack(link.get(), channel, last, 1) != AMQP_STATUS_OK)
            fail("cannot acknowledge");
    }
}

} // namespace

int main(int count, char** words)
{
    const Options options = readOptions(count, words);
    const int port = options.ports.front();
    const Link link(port, queue);
    link.declare();
    Day day(options);
    day.run({.send = [&] { sendJobs(day, Link(port, queue)); },
             .work = [&] { work(day, Link(port, queue)); },
             .hasSettled = [&](int) { return link.ready() == 0; }});
    link.awaitReady(0);
    link.remove();
}
