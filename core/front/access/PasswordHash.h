// SPDX-License-Identifier: GPL-3.0-or-later
//
// The stored form of a password. It is that of Mosquitto's password file, so that users can move over:
// $7$ROUNDS$SALT$HASH for PBKDF2 with SHA-512, and $6$SALT$HASH for one round of SHA-512.
#pragma once

#include <string>
#include <string_view>

namespace dsmsg::front {

bool isPasswordHash(std::string_view text);
/// Hashing and matching each take milliseconds, so do not call them in an event loop.
std::string hashPassword(std::string_view password);
bool matchesPassword(std::string_view hash, std::string_view password);

} // namespace dsmsg::front
