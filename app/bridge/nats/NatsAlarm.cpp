// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/nats/NatsAlarm.h"

#include <condition_variable>

#include <dlfcn.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

namespace dsmsg::bridge {

namespace {

/// The alarm repeats at this interval: when its socket is shut down, libnats tries the host's next address.
constexpr std::chrono::milliseconds betweenShutdowns{100};

thread_local NatsAlarm* alarmOfThread = nullptr;

} // namespace

NatsAlarm::NatsAlarm(std::chrono::milliseconds deadline)
    : watcher_([this, deadline](const std::stop_token& stop) {
        std::unique_lock lock(mutex_);
        std::condition_variable_any stopped;
        const auto isStopped = [&stop] { return stop.stop_requested(); };
        for (auto wait = deadline; !stopped.wait_for(lock, stop, wait, isStopped); wait = betweenShutdowns)
            ::shutdown(socket_, SHUT_RDWR);
    })
{
    alarmOfThread = this;
}

NatsAlarm::~NatsAlarm()
{
    alarmOfThread = nullptr;
    watch(-1);
}

void NatsAlarm::watch(int socket)
{
    const std::scoped_lock lock(mutex_);
    if (socket_ >= 0)
        ::close(socket_);
    socket_ = socket < 0 ? -1 : ::fcntl(socket, F_DUPFD_CLOEXEC, 0);
}

} // namespace dsmsg::bridge

/// Replaces connect() for all libraries of the program, and forwards the call to the system's.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): those of glibc are reserved
extern "C" int connect(int socket, const sockaddr* address, socklen_t size)
{
    using dsmsg::bridge::alarmOfThread;
    static auto* const ofSystem = reinterpret_cast<decltype(&connect)>(::dlsym(RTLD_NEXT, "connect"));
    if (alarmOfThread != nullptr && (address->sa_family == AF_INET || address->sa_family == AF_INET6))
        alarmOfThread->watch(socket);
    return ofSystem(socket, address, size);
}
