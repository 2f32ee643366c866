// SPDX-License-Identifier: GPL-3.0-or-later
//
// Blocking connections to a server on this machine. Any error ends the program.
#pragma once

#include <array>
#include <string_view>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "tests/bench/shared/figures.h"

namespace bench {

inline int connectTo(int port)
{
    const int socket = ::socket(AF_INET, SOCK_STREAM, 0);
    const int on = 1;
    const sockaddr_in address{AF_INET, htons(static_cast<in_port_t>(port)), {htonl(INADDR_LOOPBACK)}, {}};
    if (setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) != 0 ||
        connect(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
        fail("cannot connect; does the server run, and is the limit on open files high enough?");
    return socket;
}

inline void sendAll(int socket, std::string_view bytes)
{
    while (!bytes.empty()) {
        const ssize_t count = send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL);
        if (count <= 0)
            fail("the server has closed a connection");
        bytes.remove_prefix(std::size_t(count));
    }
}

/// Waits for more bytes, and appends them to `input`.
inline void receive(int socket, std::string& input)
{
    thread_local std::array<char, 65536> buffer;
    const ssize_t count = recv(socket, buffer.data(), buffer.size(), 0);
    if (count <= 0)
        fail("the server has closed a connection");
    input.append(buffer.data(), std::size_t(count));
}

} // namespace bench
