// SPDX-License-Identifier: GPL-3.0-or-later
//
// Publishes to a quorum queue with publisher confirms. RabbitMQ carries the id of a message, and does not
// compare it with others.
#include "tests/bench/sending/flight.h"

#include <deque>
#include <utility>

#include "tests/bench/shared/rabbitmq.h"

namespace {

using namespace sending;
using namespace bench::rabbitmq;

/// A confirm names one message, or all up to one.
void send(Lane& lane, const Workload& workload)
{
    const Link link(workload.ports.front(), workload.name());
    amqp_confirm_select(link.get(), channel);
    link.check("ask for confirms");

    struct Message
    {
        Clock::time_point sent;
        bool confirmed = false;
    };
    const std::string payload(workload.bytes, 'x');
    std::deque<Message> messages; // from the first that is not confirmed
    std::uint64_t first = 1;      // its number
    int inFlight = 0;
    const auto confirm = [&](Message& message) {
        if (std::exchange(message.confirmed, true))
            return;
        lane.acknowledged(message.sent);
        --inFlight;
    };
    while (lane.goesOn() || inFlight > 0) {
        for (; inFlight < lane.inFlight() && lane.goesOn(); ++inFlight) {
            messages.push_back({.sent = Clock::now()});
            publish(link, lane.nextId(), payload);
        }
        if (inFlight == 0)
            break;
        const amqp_basic_ack_t ack = nextConfirm(link);
        for (std::uint64_t tag = ack.multiple ? first : ack.delivery_tag; tag <= ack.delivery_tag; ++tag)
            confirm(messages.at(tag - first));
        for (; !messages.empty() && messages.front().confirmed; ++first)
            messages.pop_front();
    }
}

} // namespace

int main(int count, char** words)
{
    const Workload workload = readWorkload(count, words);
    const Link link(workload.ports.front(), workload.name());
    link.declare();
    Flight flight(workload);
    link.awaitReady(flight.run([&](Lane& lane) { send(lane, workload); }));
    link.remove();
    flight.print();
}
