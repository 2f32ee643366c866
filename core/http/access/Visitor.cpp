// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/access/Visitor.h"

#include <algorithm>
#include <array>

#include "core/http/Routes.h"

namespace dsmsg::http {

using messaging::Act;

namespace {

/// Whether a blank node may answer without knowing who asks: it tells only of itself, or the leader judges.
bool isForGuests(const Route& route)
{
    constexpr std::array<std::string_view, 8> aboutItself{"/status",          "/heartbeat",      "/metrics",
                                                          "/observe",         "/time",           "/clock",
                                                          "/ordering/status", "/cluster/members"};
    const auto leadsThere = [&](std::string_view path) { return route.path.starts_with(path); };
    return route.right == Right::Send || route.by != By::ThisNode ||
           (route.right != Right::Administer && std::ranges::any_of(aboutItself, leadsThere));
}

} // namespace

Visitor::Visitor(Kind kind, messaging::MessageReader& reader, messaging::Credential credential,
                 std::shared_ptr<const messaging::Token> token, std::string why)
    : kind_(kind)
    , credential_(std::move(credential))
    , token_(std::move(token))
    , why_(std::move(why))
    , whole_(reader)
    , reader_(reader, hidesFrom())
{
}

std::string Visitor::name() const
{
    return token_ ? token_->name : kind_ == Kind::Node ? "a node" : std::string(messaging::unnamedSender);
}

/// Who has no token may read nothing, but for everybody in an open cluster.
std::shared_ptr<const messaging::Token> Visitor::hidesFrom() const
{
    static const auto withoutRights = std::make_shared<const messaging::Token>();
    if (kind_ == Kind::Anybody || (token_ && token_->administers()))
        return nullptr;
    return token_ ? token_ : withoutRights;
}

std::optional<Refusal> Visitor::unless(bool may, Act act, std::string_view name) const
{
    if (may)
        return std::nullopt;
    if (!token_)
        return Refusal{403, "a node needs a token for that, as anybody does"};
    return Refusal{403, token_->lacks(act, name)};
}

std::optional<Refusal> Visitor::refusal(const Route& route, std::string_view name) const
{
    if (kind_ == Kind::Anybody || route.isPublic())
        return std::nullopt;
    if (kind_ == Kind::Guest || kind_ == Kind::Unjudged)
        return kind_ == Kind::Guest && isForGuests(route) ? std::nullopt : std::optional(Refusal{503, why_});
    if (kind_ == Kind::Stranger)
        return Refusal{401, why_};
    if (kind_ == Kind::Node)
        return unless(route.right == Right::Token || route.right == Right::Observe ||
                          route.right == Right::Join,
                      Act::Administer, name);
    const auto check = [&](Act act) { return unless(token_->may(act, name), act, name); };
    switch (route.right) {
    case Right::Observe:
        return check(Act::Observe);
    case Right::Read:
        return unless(token_->maySome(Act::Read) || token_->maySome(Act::Consume), Act::Read, {});
    case Right::Consume:
        return check(Act::Consume);
    case Right::Send:
        return name.empty() ? unless(token_->maySome(Act::Send), Act::Send, {}) : check(Act::Send);
    case Right::ReadAll:
    case Right::Administer:
    case Right::Disturb:
    case Right::Join:
        return check(Act::Administer);
    case Right::Nothing:
    case Right::Secret:
    case Right::Token:
        break;
    }
    return std::nullopt;
}

std::optional<Refusal> Visitor::sendRefusal(const replica::Draft& draft) const
{
    if (kind_ == Kind::Anybody || kind_ == Kind::Guest)
        return std::nullopt;
    if (!token_)
        return unless(false, Act::Send, draft.recipient);
    std::string why = token_->whyNotSend(draft.sender, draft.recipient);
    return why.empty() ? std::nullopt : std::optional(Refusal{403, std::move(why)});
}

} // namespace dsmsg::http
