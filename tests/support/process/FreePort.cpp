// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/process/FreePort.h"

#include <QHostAddress>
#include <QRandomGenerator>
#include <QTcpServer>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace dsmsg::test {

namespace {

/// True: no other test has the port, and none gets it while this process lives
/// (tests/support/python/ports.py).
bool reserve(quint16 port)
{
    const int reservation = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    const sockaddr_in address{
        AF_INET, htons(static_cast<quint16>(port + 32'768)), {htonl(INADDR_LOOPBACK)}, {}};
    if (::bind(reservation, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0)
        return true;
    ::close(reservation);
    return false;
}

} // namespace

quint16 freePort()
{
    // Below the range of outgoing connections (32768 and up): a node that is down for a moment must find its
    // port free when it comes back. A port that bind(0) gives could be anybody's by then.
    constexpr int lowest = 15'000;
    constexpr int beyond = 32'000;
    for (;;) {
        const auto port = static_cast<quint16>(QRandomGenerator::system()->bounded(lowest, beyond));
        if (QTcpServer probe; reserve(port) && probe.listen(QHostAddress::LocalHost, port))
            return port;
    }
}

} // namespace dsmsg::test
