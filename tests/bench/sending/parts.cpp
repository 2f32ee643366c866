// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lower bounds for every system. Prints the medians in ms of the sync of a small write and of a round
// trip over loopback. With BYTES, it prints how many synced appends of that size each of three writers makes
// a second.
//
//   send_parts DIRECTORY [BYTES SECONDS]
#include <algorithm>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <thread>

#include <fcntl.h>
#include <unistd.h>

#include "tests/bench/shared/sockets.h"

namespace {

using bench::Clock;
using bench::fail;

constexpr std::size_t messageBytes = 256; ///< a payload and its metadata

double medianMs(int times, const std::function<void()>& step)
{
    std::vector<double> all;
    for (int i = 0; i < times; ++i) {
        const auto begin = Clock::now();
        step();
        all.push_back(std::chrono::duration<double, std::milli>(Clock::now() - begin).count());
    }
    std::ranges::nth_element(all, all.begin() + times / 2);
    return all[std::size_t(times / 2)];
}

/// One write after the other into a file that has its length already, as the logs of databases are written: a
/// file that grows takes longer.
double syncMs(const std::string& directory)
{
    constexpr int times = 1000;
    const std::string path = directory + "/sync";
    const int file = open(path.c_str(), O_CREAT | O_TRUNC | O_RDWR | O_CLOEXEC, 0600);
    const std::string whole(times * messageBytes, 'x');
    if (file < 0 || pwrite(file, whole.data(), whole.size(), 0) != ssize_t(whole.size()) || fsync(file) != 0)
        fail("cannot write to " + path);
    off_t at = 0;
    const double median = medianMs(times, [&] {
        if (pwrite(file, whole.data(), messageBytes, at) != ssize_t(messageBytes) || fdatasync(file) != 0)
            fail("cannot write to " + path);
        at += off_t(messageBytes);
    });
    close(file);
    unlink(path.c_str());
    return median;
}

double appendsPerSecond(const std::string& directory, std::size_t bytes, std::chrono::seconds time)
{
    constexpr int writers = 3;
    const std::string piece(bytes, 'x');
    std::atomic<int> appends = 0;
    const auto begin = Clock::now();
    const auto append = [&](const std::string& path) {
        const int file = open(path.c_str(), O_CREAT | O_TRUNC | O_WRONLY | O_CLOEXEC, 0600);
        for (; Clock::now() < begin + time; ++appends) {
            if (write(file, piece.data(), bytes) != ssize_t(bytes) || fdatasync(file) != 0)
                fail("cannot write to " + path);
        }
        close(file);
    };
    const auto pathOf = [&](int writer) { return directory + "/append" + std::to_string(writer); };
    std::vector<std::jthread> threads;
    threads.reserve(writers);
    for (int writer = 0; writer < writers; ++writer)
        threads.emplace_back(append, pathOf(writer));
    threads.clear();
    const double seconds = std::chrono::duration<double>(Clock::now() - begin).count();
    for (int writer = 0; writer < writers; ++writer)
        unlink(pathOf(writer).c_str());
    return appends / seconds / writers;
}

void sendOne(int socket)
{
    bench::sendAll(socket, std::string(messageBytes, 'x'));
}

/// False when the other side has closed the connection.
bool receiveOne(int socket)
{
    char message[messageBytes];
    return recv(socket, message, sizeof message, MSG_WAITALL) == ssize_t(sizeof message);
}

double roundTripMs()
{
    const int listener = socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto* where = reinterpret_cast<sockaddr*>(&address);
    socklen_t size = sizeof address;
    const int here = socket(AF_INET, SOCK_STREAM, 0);
    if (bind(listener, where, size) != 0 || listen(listener, 1) != 0 ||
        getsockname(listener, where, &size) != 0 || connect(here, where, size) != 0)
        fail("cannot connect over loopback");
    const int there = accept(listener, nullptr, nullptr);
    const int on = 1;
    for (const int each : {here, there})
        setsockopt(each, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    const std::jthread echo([there] {
        while (receiveOne(there))
            sendOne(there);
    });
    const double median = medianMs(10'000, [here] {
        sendOne(here);
        if (!receiveOne(here))
            fail("the connection broke");
    });
    shutdown(here, SHUT_RDWR);
    return median;
}

} // namespace

int main(int count, char** words)
{
    if (count == 2)
        std::printf("%.3f %.3f\n", syncMs(words[1]), roundTripMs());
    else if (count == 4)
        std::printf("%.1f\n", appendsPerSecond(words[1], std::stoul(words[2]),
                                               std::chrono::seconds(std::stoi(words[3]))));
    else
        fail("usage: send_parts DIRECTORY [BYTES SECONDS]");
}
