// SPDX-License-Identifier: GPL-3.0-or-later
//
// A client that sends what it may not: without a token, with an unknown, a narrow or a revoked one, and under
// ids that belong to messages for other recipients. It asks any node to forward, and repeats nothing. The
// checkers judge the answers.
#pragma once

#include "app/sim/world/Client.h"
#include "app/sim/world/TokenKeeper.h"

namespace dsmsg::sim {

class Stranger
{
public:
    Stranger(Lab& lab, int nodes, const TokenKeeper& keeper, Client::Call call);

    void start();
    void finish() { finished_ = true; }

private:
    Request compose();
    void tryCredential();
    void reuseId();
    void sendTwins();
    void send(const Request& request);

    Lab& lab_;
    const int nodes_;
    const TokenKeeper& keeper_;
    Client::Call call_;
    Random random_;
    const Duration pace_;
    std::uint64_t composed_ = 0;
    bool finished_ = false;
};

} // namespace dsmsg::sim
