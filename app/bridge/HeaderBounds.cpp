// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/HeaderBounds.h"

namespace dsmsg::bridge {

namespace {

constexpr qsizetype headersMax = 256;
constexpr qsizetype headerNameBytesMax = 256;
constexpr qsizetype headerBytesMax = 65'536;
constexpr qsizetype omissionBytesMax = 32; ///< of the header that counts the omitted ones

client::Headers headersWithin(const client::Headers& headers, qsizetype count, qsizetype bytesLeft)
{
    client::Headers kept;
    for (const auto& [name, text] : headers) {
        const qsizetype nameBytes = name.toUtf8().size();
        const qsizetype bytes = nameBytes + text.toUtf8().size();
        if (kept.size() < count && nameBytes > 0 && nameBytes <= headerNameBytesMax && bytes <= bytesLeft) {
            kept.append({name, text});
            bytesLeft -= bytes;
        }
    }
    return kept;
}

} // namespace

bool fitHeaders(client::Headers& headers)
{
    const qsizetype count = headers.size();
    if (headersWithin(headers, headersMax, headerBytesMax).size() == count)
        return false;
    headers = headersWithin(headers, headersMax - 1, headerBytesMax - omissionBytesMax);
    headers.append({QLatin1String(omittedHeadersName), QString::number(count - headers.size())});
    return true;
}

} // namespace dsmsg::bridge
