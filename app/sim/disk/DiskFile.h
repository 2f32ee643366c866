// SPDX-License-Identifier: GPL-3.0-or-later
//
// The content of a file, and its changes since the last sync, any part of which may survive a power cut.
// Sectors are written whole and in any order; each then holds what it held after some number of the writes to
// it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Random.h"

namespace dsmsg::testing {

class DiskFile
{
public:
    static constexpr std::size_t sectorBytes = 512;

    std::size_t size() const { return now_.size(); }
    /// Reads up to the end of the file, and returns the number of bytes.
    std::size_t read(char* to, std::size_t bytes, std::size_t at) const;
    void write(std::string_view bytes, std::size_t at);
    void resize(std::size_t bytes);
    void sync();
    void cutPower(Random& random);
    /// Flips a bit of the content, whether that is synced or not.
    void flipBit(std::size_t at, int bit);

private:
    struct Change
    {
        std::size_t at;
        std::string bytes;    ///< zeros where the file was cut off
        std::size_t fileSize; ///< afterwards
    };
    void cutSectors(Random& random);

    std::string now_;
    std::string synced_;
    std::vector<Change> changes_; ///< from `synced_` to `now_`
};

} // namespace dsmsg::testing
