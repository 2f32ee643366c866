// SPDX-License-Identifier: GPL-3.0-or-later
//
// The clients that behave: each sends its next message when the last one is answered. How many messages a
// second they get through is what a crowd must not take from them.
#pragma once

#include <QSslConfiguration>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <string>
#include <thread>

#include "core/client/Access.h"

namespace dsmsg::flood {

/// Trusts the nodes whose authority is in Qt's default configuration.
inline client::Access trusting()
{
    return {.authorities = QSslConfiguration::defaultConfiguration().caCertificates()};
}

class Regulars
{
public:
    /// Sends to the node at `url`. TLS trusts the authorities of QSslConfiguration's default.
    Regulars(std::string url, std::size_t connections);
    ~Regulars();
    Regulars(const Regulars&) = delete;
    Regulars& operator=(const Regulars&) = delete;

    /// Messages a second, over so many whole seconds from now on.
    double rate(int seconds);

private:
    void run();

    const std::string url_;
    const std::size_t connections_;
    const int stop_; ///< a descriptor that ends the load when it becomes readable
    std::mutex lock_;
    std::condition_variable passed_;
    int seconds_ = 0;
    std::chrono::steady_clock::time_point lastPassed_;
    std::uint64_t acknowledged_ = 0;
    std::thread thread_;
};

} // namespace dsmsg::flood
