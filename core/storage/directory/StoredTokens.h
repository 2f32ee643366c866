// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds out whether a data directory has tokens, without locking, creating or changing a file. A node that
// refuses to start leaves the directory as the previous release wrote it.
#pragma once

#include <cstdint>

#include <QString>

namespace dsmsg::storage {

enum class StoredTokens : std::uint8_t
{
    NoState, ///< the directory is missing, or no node has stored anything in it
    None,    ///< hooks do not count
    Some,
    Unreadable, ///< opening the directory tells why
};

StoredTokens storedTokensIn(const QString& directory);

} // namespace dsmsg::storage
