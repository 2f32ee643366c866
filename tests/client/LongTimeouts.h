// SPDX-License-Identifier: GPL-3.0-or-later
//
// Time limits of clients in tests. No result may depend on the speed of the machine: a limit is as long as
// the test's own timeout, unless the test needs it to expire.
#pragma once

#include <utility>

#include "core/client/Client.h"
#include "tests/support/Timeout.h"

namespace dsmsg::test {

/// For a client that gives up on no node before the test does.
inline client::Client::Options withLongTimeouts(QList<QUrl> endpoints)
{
    constexpr Milliseconds patience(patienceMs);
    client::Client::Options options;
    options.endpoints = std::move(endpoints);
    options.limits.attempt = options.limits.total = options.limits.aliveWithin = patience;
    options.stream.openMax = options.stream.silenceMax = options.clock.exchangeMax = patience;
    options.seed = 1;
    return options;
}

} // namespace dsmsg::test
