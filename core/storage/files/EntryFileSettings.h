// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

namespace dsmsg::storage {

/// Which entries go to the entry files.
struct EntryFileSettings
{
    /// A file grows, and mostly costs a second sync, which takes longer than writing a smaller entry four
    /// times.
    std::uint32_t entryBytesLeast = 64U << 10;
    std::uint32_t fileBytes = 32U << 20; ///< at this size, the next transaction begins a new file
};

} // namespace dsmsg::storage
