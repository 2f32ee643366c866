// SPDX-License-Identifier: GPL-3.0-or-later
//
// A connection to one node of RabbitMQ, and what a load asks of a quorum queue.
#pragma once

#include <string>

#include <amqp.h>

namespace bench::rabbitmq {

constexpr amqp_channel_t channel = 1;

class Link
{
public:
    Link(int port, std::string queue);
    ~Link();
    Link(const Link&) = delete;
    Link& operator=(const Link&) = delete;

    amqp_connection_state_t get() const { return connection_; }
    amqp_bytes_t queue() const { return amqp_cstring_bytes(queue_.c_str()); }

    /// Checks the reply to the last synchronous call.
    void check(const char* what) const { check(amqp_get_rpc_reply(connection_), what); }
    static void check(const amqp_rpc_reply_t& reply, const char* what);

    /// The node that is asked to declare a quorum queue leads it.
    void declare() const;
    void remove() const;
    /// The number of messages that are not delivered to a worker.
    int ready() const;
    void awaitReady(int messages) const;

private:
    amqp_connection_state_t connection_;
    std::string queue_;
};

void publish(const Link& link, const std::string& id, const std::string& payload);
amqp_basic_ack_t nextConfirm(const Link& link);

} // namespace bench::rabbitmq
