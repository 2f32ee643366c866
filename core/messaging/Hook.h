// SPDX-License-Identifier: GPL-3.0-or-later
//
// A hook is the endpoint for one source of webhooks, which authenticates by signature instead of by token. It
// is stored as a Token with a Hook. Unlike a token's, its secret is stored in the clear: HMAC needs it.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/Cbor.h"
#include "core/base/Clock.h"
#include "core/messaging/records/Record.h"

namespace dsmsg::messaging {

inline constexpr std::size_t hooksMax = 1000; ///< a bound of the applied state, as those in Orders.h
/// This prefix plus a hook's name is the name of its token, its sender and its id space.
inline constexpr std::string_view hookPrefix = "hook:";

/// How a kind of source signs, according to its documentation. A "place" is "header:NAME" or "body:PATH".
struct HookKind
{
    enum class Digits : std::uint8_t
    {
        Hex,
        Base64,
        Any
    };

    std::string_view name;
    std::string_view header;     ///< with the signatures; empty: the hook names it, and the hash
    std::string_view separators; ///< between several signatures
    std::string_view mark;       ///< before each signature
    Digits digits = Digits::Hex;
    std::string_view signs; ///< the signed text, with {body}, {time}, {id}, or {url} and {form}
    std::string_view time;  ///< the header with {time}; empty: it follows "t=" among the signatures
    std::string_view id;    ///< the place of the id, which stays the same in a redelivery
};

std::span<const HookKind> hookKinds();
/// Null: there is none.
const HookKind* hookKindNamed(std::string_view name);

struct Hook
{
    std::string from; ///< HookKind::name
    std::string secret;
    std::string previous{}; ///< the secret that a rotation has replaced; empty: none
    UnixTime previousEnds{};
    std::string header{};  ///< only where the kind has none
    std::string hash{};    ///< same; empty: sha256
    std::string idFrom{};  ///< a place; empty: that of the kind
    std::string keyFrom{}; ///< a place; empty: its messages have no key
    std::string url{};     ///< the public URL, for a kind that signs it; empty: taken from the request

    bool operator==(const Hook&) const = default;
    static const Table table;
};

/// The HMAC key that a secret of this kind encodes; none: the secret is malformed.
std::optional<std::string> signingKeyOf(const HookKind& kind, std::string_view secret);
/// Why these settings cannot verify any request; empty: they are valid.
std::string flawOf(const Hook& hook);

} // namespace dsmsg::messaging
