// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/world/TokenKeeper.h"

#include <algorithm>
#include <utility>

namespace dsmsg::sim {

messaging::Credential TokenKeeper::credentialOf(const std::string& name)
{
    return {messaging::Credential::Kind::Token, text("hash of ", name)};
}

messaging::SetToken TokenKeeper::creation(const std::string& name, const messaging::Grant& grant)
{
    return {name, messaging::Token{name, *credentialOf(name).secretHash, "key", {grant}, {}, {}}};
}

TokenKeeper::TokenKeeper(Lab& lab, int nodes, Call call)
    : lab_(lab)
    , nodes_(nodes)
    , call_(std::move(call))
    , random_(lab.dice())
    , pace_(random_.between(200000, 1500000))
{
}

void TokenKeeper::start()
{
    lab_.events.after(Duration(random_.between(0, 6000000)), [this] { next(); });
}

void TokenKeeper::next()
{
    if (finished_)
        return;
    const auto slot = static_cast<int>(random_.below(static_cast<std::uint64_t>(nodes_)));
    send(draw(), slot);
    lab_.events.after(Duration(random_.between(1, 2 * pace_.count())), [this] { next(); });
}

messaging::SetToken TokenKeeper::draw()
{
    if (!lab_.judge.tokenHistory().hasTokens())
        return creation(firstName, {messaging::Act::Administer});
    if (narrow_ > 0 && random_.chance(2, 5))
        return {narrowName(narrow_ - 1 - random_.below(std::min<std::uint64_t>(narrow_, 3))), std::nullopt};
    const std::uint64_t number = narrow_++;
    return creation(narrowName(number), {messaging::Act::Send, recipientOf(number)});
}

void TokenKeeper::send(const messaging::SetToken& change, int slot)
{
    call_(slot, change, [this, change](const OrderReply& reply) {
        if (reply.kind == OrderReply::Kind::Redirected)
            send(change, reply.leader);
    });
}

} // namespace dsmsg::sim
