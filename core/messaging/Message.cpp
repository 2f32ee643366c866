// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/messaging/Message.h"

namespace dsmsg::messaging {

IdHash hashMessageId(std::string_view msgId, std::string_view idSpace)
{
    // The separator never occurs in UTF-8, so an id of the common space cannot collide with one of another.
    return idSpace.empty() ? blake2s128({msgId}) : blake2s128({idSpace, "\xff", msgId});
}

const char* toString(CorrectionMethod method)
{
    switch (method) {
    case CorrectionMethod::Offset:
        return "offset";
    case CorrectionMethod::DriftCompensated:
        return "drift_compensated";
    case CorrectionMethod::Hybrid:
        break;
    }
    return "hybrid";
}

std::uint32_t contentMark(std::string_view sender, std::string_view recipient, std::string_view payload)
{
    std::string dense(payload.size(), '\0');
    std::size_t kept = 0;
    bool inString = false;
    bool escaped = false;
    for (const char c : payload) {
        inString = inString != (c == '"' && !escaped);
        escaped = inString && c == '\\' && !escaped;
        dense[kept] = c;
        kept += inString || (c != ' ' && c != '\t' && c != '\r' && c != '\n') ? 1 : 0;
    }
    dense.resize(kept);
    const std::string names = std::string(sender) + '\0' + std::string(recipient) + '\0';
    return crc32(dense, crc32(names));
}

} // namespace dsmsg::messaging
