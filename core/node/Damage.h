// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

#include "core/base/Result.h"
#include "core/storage/directory/DataDirectory.h"

namespace dsmsg::node {

/// The reason why a worker stops. Suspected damage is noted in the directory, so that the next start examines
/// it instead of trusting it (storage/directory/Quarantine.h).
inline std::string reasonToStop(const storage::DataDirectory& directory, const Error& error)
{
    if (error.kind != Error::Kind::Corrupt)
        return error.text;
    const auto noted = directory.noteDamage(error.text);
    return noted ? error.text : error.text + " (and it could not be noted: " + noted.error().text + ")";
}

} // namespace dsmsg::node
