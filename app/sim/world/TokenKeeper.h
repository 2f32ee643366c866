// SPDX-License-Identifier: GPL-3.0-or-later
//
// An administrator of tokens. It makes the first one during the run, which closes the cluster, then narrow
// ones, and revokes some of those.
#pragma once

#include <functional>

#include "app/sim/world/Lab.h"
#include "app/sim/world/SimProcess.h"
#include "core/base/Random.h"

namespace dsmsg::sim {

class TokenKeeper
{
public:
    /// Carries a change of tokens to a node and the answer back; either may be lost.
    using Call = std::function<void(int slot, const messaging::SetToken&, OrderAnswer)>;

    /// The first token. It may do everything and is never revoked; regular clients show it from the start.
    static constexpr const char* firstName = "keeper";
    /// A narrow token may send to one recipient only. No name is given out twice.
    static std::string narrowName(std::uint64_t number) { return text("narrow", number); }
    static std::string recipientOf(std::uint64_t number) { return text("client", number % 4); }
    static messaging::Credential credentialOf(const std::string& name);
    static messaging::SetToken creation(const std::string& name, const messaging::Grant& grant);

    TokenKeeper(Lab& lab, int nodes, Call call);

    void start();
    void finish() { finished_ = true; }
    /// Narrow tokens that were asked for so far, numbered from 0.
    std::uint64_t narrow() const { return narrow_; }

private:
    void next();
    messaging::SetToken draw();
    void send(const messaging::SetToken& change, int slot);

    Lab& lab_;
    const int nodes_;
    Call call_;
    Random random_;
    const Duration pace_;
    std::uint64_t narrow_ = 0;
    bool finished_ = false;
};

} // namespace dsmsg::sim
