// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Hook.h"

#include <QByteArray>
#include <algorithm>
#include <array>

#include "core/base/HeaderText.h"

namespace dsmsg::messaging {

namespace {

using Digits = HookKind::Digits;

// clang-format off
constexpr std::array<HookKind, 7> kindsOfHooks{{
    {"github",   "x-hub-signature-256",   "",   "sha256=", Digits::Hex,    "{body}",             "",                          "header:x-github-delivery"},
    {"stripe",   "stripe-signature",      ",",  "v1=",     Digits::Hex,    "{time}.{body}",      "",                          "body:id"},
    {"shopify",  "x-shopify-hmac-sha256", "",   "",        Digits::Base64, "{body}",             "",                          "header:x-shopify-webhook-id"},
    {"slack",    "x-slack-signature",     "",   "v0=",     Digits::Hex,    "v0:{time}:{body}",   "x-slack-request-timestamp", "body:event_id"},
    {"twilio",   "x-twilio-signature",    "",   "",        Digits::Base64, "{url}{form}",        "",                          "header:i-twilio-idempotency-token"},
    {"standard", "webhook-signature",     " ",  "v1,",     Digits::Base64, "{id}.{time}.{body}", "webhook-timestamp",         "header:webhook-id"},
    {"hmac",     "",                      ", ", "",        Digits::Any,    "{body}",             "",                          ""},
}};
// clang-format on

constexpr std::string_view secretMark = "whsec_";

bool isHeaderName(std::string_view name)
{
    return !name.empty() && std::ranges::all_of(name, [](char c) {
        const char lower = toLowerAscii(c);
        return (lower >= 'a' && lower <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_' || c == '.';
    });
}

bool isPlace(std::string_view place)
{
    const std::string_view what = place.substr(place.find(':') + 1);
    return (place.starts_with("header:") && isHeaderName(what)) ||
           (place.starts_with("body:") && !what.empty());
}

std::string flawOfSecret(const HookKind& kind, const std::string& secret)
{
    if (secret.empty())
        return "give the secret with which the source signs";
    if (kind.name == "stripe" && !secret.starts_with(secretMark))
        return "Stripe signs with the signing secret of the endpoint, which begins with whsec_, and not with an API key";
    if (!signingKeyOf(kind, secret))
        return "a secret of Standard Webhooks is whsec_ and base64. Copy it whole; if the source signs with the text of its secret, give that text in base64";
    return {};
}

std::string flawOfSettings(const HookKind& kind, const Hook& hook)
{
    if (!kind.header.empty() && !(hook.header.empty() && hook.hash.empty()))
        return "header and hash are only for a hook from hmac; those of " + hook.from + " are known";
    if (kind.header.empty() && !isHeaderName(hook.header))
        return "name the header that has the signature, such as X-Signature";
    if (!hook.hash.empty() && hook.hash != "sha1" && hook.hash != "sha256" && hook.hash != "sha512")
        return "hash must be sha1, sha256 or sha512";
    if (!hook.url.empty() && !kind.signs.starts_with("{url}"))
        return "url is only for a hook from twilio; " + hook.from + " does not sign it";
    const bool isWeb = hook.url.starts_with("https://") || hook.url.starts_with("http://");
    if (!hook.url.empty() && (!isWeb || hook.url.find('@') != std::string::npos))
        return "url must be the address that the source calls, beginning with https:// or http://, without user and password";
    for (const std::string& place : {hook.idFrom, hook.keyFrom}) {
        if (!place.empty() && !isPlace(place))
            return "\"" + place +
                   "\" names no part of a request; write header:NAME or body:PATH, as in body:data.id";
    }
    return {};
}

} // namespace

std::span<const HookKind> hookKinds()
{
    return kindsOfHooks;
}

const HookKind* hookKindNamed(std::string_view name)
{
    const auto* const found = std::ranges::find(kindsOfHooks, name, &HookKind::name);
    return found == kindsOfHooks.end() ? nullptr : &*found;
}

std::optional<std::string> signingKeyOf(const HookKind& kind, std::string_view secret)
{
    if (kind.name != "standard")
        return std::string(secret);
    secret.remove_prefix(secret.starts_with(secretMark) ? secretMark.size() : 0);
    const auto key = QByteArray::fromBase64Encoding(QByteArray(secret.data(), qsizetype(secret.size())),
                                                    QByteArray::AbortOnBase64DecodingErrors);
    return key && !key.decoded.isEmpty() ? std::optional(key.decoded.toStdString()) : std::nullopt;
}

std::string flawOf(const Hook& hook)
{
    if (const HookKind* kind = hookKindNamed(hook.from)) {
        std::string flaw = flawOfSecret(*kind, hook.secret);
        return flaw.empty() ? flawOfSettings(*kind, hook) : flaw;
    }
    std::string names;
    for (const HookKind& kind : kindsOfHooks)
        names.append(names.empty() ? "" : ", ").append(kind.name);
    return "from must be one of " + names;
}

} // namespace dsmsg::messaging
