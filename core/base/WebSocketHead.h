// SPDX-License-Identifier: GPL-3.0-or-later
//
// The header of a WebSocket frame (RFC 6455 section 5.2).
#pragma once

#include <cstddef>
#include <string>

namespace dsmsg {

/// Appends a frame header; `first` is the byte with the opcode and flags. A client's frames must be `masked`.
/// The mask is all zeros, so the payload stays as it is.
inline void appendWebSocketHead(std::string& out, unsigned char first, std::size_t payloadBytes,
                                bool masked = false)
{
    const unsigned maskBit = masked ? 0x80 : 0;
    const std::size_t lengthBytes = payloadBytes < 126 ? 0 : payloadBytes <= 0xFFFF ? 2 : 8;
    const std::size_t length = lengthBytes == 0 ? payloadBytes : lengthBytes == 2 ? 126 : 127;
    out.push_back(static_cast<char>(first));
    out.push_back(static_cast<char>(maskBit | length));
    for (std::size_t i = lengthBytes; i > 0; --i)
        out.push_back(static_cast<char>(payloadBytes >> (8 * (i - 1)) & 0xFF));
    if (masked)
        out.append(4, '\0');
}

} // namespace dsmsg
