// SPDX-License-Identifier: GPL-3.0-or-later
//
// A hook is the endpoint for one source of webhooks, which authenticates by signature instead of by token. It
// is stored as a Token with a Hook. Unlike a token's, its secret is stored in the clear: HMAC needs it.
#pragma once

#include <string>
#include <string_view>

#include "core/base/Cbor.h"
#include "core/base/Clock.h"
#include "core/messaging/records/Record.h"

namespace dsmsg::messaging {

inline constexpr std::size_t hooksMax = 1000; ///< not an option, because it must be equal on every node
/// This prefix plus a hook's name is the name of its token, its sender and its id space.
inline constexpr std::string_view hookPrefix = "hook:";

struct Hook
{
    std::string from; ///< signing::Kind::name
    std::string secret;
    std::string previous{}; ///< the secret that a rotation has replaced; empty: none
    UnixTime previousEnds{};
    std::string header{};  ///< the signature's header, if the kind names none
    std::string hash{};    ///< its hash algorithm; empty: sha256
    std::string idFrom{};  ///< a place (signing/Parts.h); empty: the kind's default
    std::string keyFrom{}; ///< a place; empty: its messages have no key
    std::string url{};     ///< the public URL, for a kind that signs it; empty: taken from the request
    std::string verifyToken{}; ///< for a kind that checks the address with a GET
    bool isExclusive = false;  ///< only hooks may send to its recipient

    bool operator==(const Hook&) const = default;
    static const Table table;
};

/// The release that knows this kind of source.
Need needOfHookFrom(std::string_view kind);
/// Why these settings cannot verify any request; empty: they are valid.
std::string flawOf(const Hook& hook);

} // namespace dsmsg::messaging
