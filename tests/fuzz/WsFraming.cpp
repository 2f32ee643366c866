// SPDX-License-Identifier: GPL-3.0-or-later
//
// WebSocket frames parse the same however the network splits them, and no message exceeds the limit.
#include <string>
#include <vector>

#include "core/base/Assert.h"
#include "core/http/ws/WireReader.h"
#include "tests/fuzz/Targets.h"

namespace dsmsg::fuzz {

namespace {

constexpr std::size_t messageBytesMax = 1500;

/// Each message or control frame with its kind before it; at the end, why the rest was refused.
std::vector<std::string> piecesOf(std::string_view input, std::size_t atOnce)
{
    http::WireReader reader(messageBytesMax);
    std::vector<std::string> pieces;
    for (std::size_t at = 0; at < input.size() && !reader.violation(); at += atOnce) {
        std::string_view bytes = input.substr(at, atOnce);
        while (const auto piece = reader.next(bytes)) {
            DSMSG_ASSERT(piece->payload.size() <= messageBytesMax, "a message is larger than allowed");
            pieces.push_back(static_cast<char>(piece->kind) + std::string(piece->payload));
        }
        DSMSG_ASSERT(bytes.empty() || reader.violation(), "bytes were left that nobody reads");
    }
    if (reader.violation())
        pieces.push_back("refused: " + reader.violation()->reason);
    return pieces;
}

} // namespace

void wsFraming(std::string_view input)
{
    DSMSG_ASSERT(piecesOf(input, input.size() + 1) == piecesOf(input, 1),
                 "a byte at a time is read in another way");
}

} // namespace dsmsg::fuzz
