// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string_view>

namespace dsmsg {

/// At most the first `bytesMax` bytes of UTF-8, cut between two characters.
inline std::string_view utf8Prefix(std::string_view text, std::size_t bytesMax)
{
    std::size_t end = bytesMax;
    while (end > 0 && end < text.size() && (static_cast<unsigned char>(text[end]) & 0xc0) == 0x80)
        --end;
    return text.substr(0, end);
}

} // namespace dsmsg
