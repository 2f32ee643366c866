// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

namespace dsmsg::storage {

/// Which entries go to the entry files.
struct EntryFileSettings
{
    /// The smallest entry that goes to a file. That usually costs a second sync, which for smaller entries is
    /// slower than writing them four times (two databases and their WALs).
    std::uint32_t entryBytesLeast = 64U << 10;
    std::uint32_t fileBytes = 32U << 20; ///< at this size, the next transaction begins a new file
};

} // namespace dsmsg::storage
