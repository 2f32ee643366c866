// SPDX-License-Identifier: GPL-3.0-or-later
//
// Describes how a kind of source signs its webhooks, and how it wants them answered. The rows are in
// KindTable.h. Parts.h explains places, and Patterns.h patterns.
#pragma once

#include <chrono>
#include <span>
#include <string>
#include <string_view>

#include "core/base/Releases.h"

namespace dsmsg::signing {

enum class Proof : std::uint8_t
{
    Hmac,
    Plain, ///< the request carries the secret itself
    Ed25519,
    Ecdsa
};

enum class Digits : std::uint8_t
{
    Text, ///< not encoded
    Hex,
    Base64,
    Any
};

/// The answer to one sort of request.
struct Reply
{
    enum class To : std::uint8_t
    {
        Event, ///< the only sort that is stored
        SignedCheck,
        UnsignedCheck, ///< its answer must be constant
        GetCheck       ///< a GET with the hook's verify token at `place`
    };

    To to = To::Event;
    std::string_view place{};                     ///< identifies the sort; empty: any request
    std::string_view value{};                     ///< the text required at `place`; empty: any text
    std::string_view body = R"({"status":"ok"})"; ///< a pattern
    std::string_view contentType = "application/json";
    int status = 200;
};

/// A signature that a source sends beside the one that hooks check. It is written in hex.
struct Second
{
    std::string_view header;
    std::string_view mark{};
    std::string_view hash = "sha256"; ///< of its HMAC; empty: it is the SHA-256 of the secret and the text
    std::string_view signs = "{body}";
    std::string_view place{}; ///< the row applies only if `value` stands there
    std::string_view value{};
};

/// For a kind with a `lateId`: a delivery whose time is further away than this is late.
inline constexpr std::chrono::hours unsignedIdTolerance{1};

struct Kind
{
    std::string_view name;
    Release since = Release::V1_1;

    Proof proof = Proof::Hmac;
    std::string_view hash = "sha256";
    std::string_view hashSettings{}; ///< a header that may ask for SHA-256 instead
    Digits keyDigits = Digits::Text;
    std::string_view keyMark{};   ///< the prefix of a secret; optional before an encoded one
    std::string_view keyAdvice{}; ///< the hint shown for a malformed secret

    std::string_view signature{};  ///< where to find it (Parts.h); empty: the hook names header and hash
    std::string_view separators{}; ///< between several signatures
    std::string_view mark{};       ///< the prefix of each signature
    Digits digits = Digits::Hex;
    std::string_view signs = "{body}"; ///< the pattern of the signed text
    std::string_view unescapes{};      ///< characters that are percent-decoded in {url}
    std::string_view bodyHash{};       ///< the parameter with the SHA-256 of a body that is no {form}
    std::span<const Second> seconds{}; ///< for each header, the last row that applies counts
    std::string_view twin{};           ///< a kind as which the source may sign too, or instead

    std::string_view time{};     ///< the places of {time}
    std::string_view timeMark{}; ///< or the prefix of {time} in the list of signatures
    std::uint32_t ticksPerSecond = 1;
    std::chrono::seconds tolerance{300}; ///< between {time} and the node's clock

    std::string_view id{};         ///< the place of an id that stays the same in a redelivery
    std::string_view composedId{}; ///< the pattern of an id for events that have none at `id`
    std::string_view lateId{};     ///< the place of a signed id, which a late delivery gets
    std::string_view counter{};    ///< precedes a number in the body that changes in a redelivery
    std::string_view keeps{};      ///< a header that is stored although it looks like a credential

    std::span<const Reply> replies{}; ///< the first match wins; without one, the default Reply
    int refusal = 403;

    bool hasPublicKey() const { return proof == Proof::Ed25519 || proof == Proof::Ecdsa; }
    bool signsUrl() const { return signs.contains("{url}"); }
    bool signsTime() const { return !time.empty() || !timeMark.empty(); }
    /// The reply to the GET by which the source checks the address; null: it sends none.
    const Reply* getCheck() const;
};

std::span<const Kind> kinds();
/// Null if no kind has that name.
const Kind* kindNamed(std::string_view name);
/// The names of all kinds, separated by commas.
std::string kindsInWords();

/// The key that a secret of this kind encodes; empty: the secret is malformed.
std::string keyOf(const Kind& kind, std::string_view secret);
/// Why `secret` is invalid for that kind; empty: it is valid.
std::string flawOfSecret(const Kind& kind, std::string_view secret);
/// The warning for a valid secret that is too short; empty: it is long enough.
std::string_view weaknessOfSecret(const Kind& kind, std::string_view secret);

} // namespace dsmsg::signing
