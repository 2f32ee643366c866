// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/shared/rabbitmq.h"

#include <thread>
#include <utility>

#include <amqp_tcp_socket.h>

#include "tests/bench/shared/figures.h"

namespace bench::rabbitmq {

Link::Link(int port, std::string queue)
    : connection_(amqp_new_connection())
    , queue_(std::move(queue))
{
    amqp_socket_t* socket = amqp_tcp_socket_new(connection_);
    if (socket == nullptr || amqp_socket_open(socket, "127.0.0.1", port) != AMQP_STATUS_OK)
        fail("cannot connect");
    check(amqp_login(connection_, "/", 0, 131072, 0, AMQP_SASL_METHOD_PLAIN, "guest", "guest"), "login");
    amqp_channel_open(connection_, channel);
    check("open the channel");
}

Link::~Link()
{
    // What was sent before is read by the broker before it closes.
    amqp_connection_close(connection_, AMQP_REPLY_SUCCESS);
    amqp_destroy_connection(connection_);
}

void Link::check(const amqp_rpc_reply_t& reply, const char* what)
{
    if (reply.reply_type == AMQP_RESPONSE_LIBRARY_EXCEPTION)
        fail(std::string(what) + ": " + amqp_error_string2(reply.library_error));
    if (reply.reply_type != AMQP_RESPONSE_NORMAL)
        fail(std::string(what) + ": the broker refused");
}

void Link::declare() const
{
    amqp_table_entry_t type{};
    type.key = amqp_cstring_bytes("x-queue-type");
    type.value.kind = AMQP_FIELD_KIND_UTF8;
    type.value.value.bytes = amqp_cstring_bytes("quorum");
    amqp_queue_declare(connection_, channel, queue(), 0, 1, 0, 0, {1, &type});
    check("declare the queue");
}

int Link::ready() const
{
    const auto* answer = amqp_queue_declare(connection_, channel, queue(), 1, 1, 0, 0, amqp_empty_table);
    check("ask for the queue");
    return int(answer->message_count);
}

void Link::awaitReady(int messages) const
{
    const auto deadline = Clock::now() + std::chrono::minutes(2);
    for (int found = ready(); found != messages; found = ready()) {
        if (Clock::now() > deadline)
            fail("the queue has " + std::to_string(found) + " messages instead of " +
                 std::to_string(messages));
        std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
}

void Link::remove() const
{
    amqp_queue_delete(connection_, channel, queue(), 0, 0);
    check("delete the queue");
}

void publish(const Link& link, const std::string& id, const std::string& payload)
{
    amqp_basic_properties_t properties{};
    properties._flags = AMQP_BASIC_DELIVERY_MODE_FLAG | AMQP_BASIC_MESSAGE_ID_FLAG;
    properties.delivery_mode = AMQP_DELIVERY_PERSISTENT;
    properties.message_id = amqp_cstring_bytes(id.c_str());
    if (amqp_basic_publish(link.get(), channel, amqp_empty_bytes, link.queue(), 0, 0, &properties,
                           {payload.size(), const_cast<char*>(payload.data())}) != AMQP_STATUS_OK)
        fail("cannot publish");
}

amqp_basic_ack_t nextConfirm(const Link& link)
{
    amqp_maybe_release_buffers(link.get());
    amqp_frame_t frame;
    const timeval timeout{30, 0};
    if (amqp_simple_wait_frame_noblock(link.get(), &frame, &timeout) != AMQP_STATUS_OK)
        fail("no confirm came");
    if (frame.frame_type != AMQP_FRAME_METHOD || frame.payload.method.id != AMQP_BASIC_ACK_METHOD)
        fail("the broker refused a message");
    return *static_cast<amqp_basic_ack_t*>(frame.payload.method.decoded);
}

} // namespace bench::rabbitmq
