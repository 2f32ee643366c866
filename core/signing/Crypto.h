// SPDX-License-Identifier: GPL-3.0-or-later
//
// The hashes, signatures and encodings of webhooks. Uses OpenSSL, because Qt 6.4 hashes several times more
// slowly, and clients need no token to have a body hashed.
#pragma once

#include "core/signing/Kind.h"

namespace dsmsg::signing {

std::string encoded(std::string_view bytes, Digits digits);
/// Decodes Hex or Base64. The result is empty if `text` is malformed.
std::string decoded(std::string_view text, Digits digits);

std::string sha256Hex(std::string_view text);
std::string hmacOf(std::string_view hash, std::string_view key, std::string_view text);
/// Compares in constant time. Nothing equals an empty secret.
bool equalsSecret(std::string_view shown, std::string_view secret);

/// Whether `key` is well-formed: raw bytes for Ed25519, a SubjectPublicKeyInfo in DER for ECDSA.
bool isPublicKey(Proof proof, std::string_view key);
bool isSignedBy(Proof proof, std::string_view key, std::string_view text, std::string_view signature);

} // namespace dsmsg::signing
