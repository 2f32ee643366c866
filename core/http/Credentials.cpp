// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/Credentials.h"

#include <QByteArray>

namespace dsmsg::http {

void takeTicket(Request& request)
{
    constexpr std::string_view ticketName = "ticket=";
    std::string& query = request.query;
    for (std::size_t at = query.find(ticketName); at != std::string::npos;
         at = query.find(ticketName, at + 1)) {
        if (at != 0 && query[at - 1] != '&')
            continue;
        const std::size_t end = std::min(query.find('&', at), query.size());
        const std::size_t begin = at + ticketName.size();
        request.ticket = query.substr(begin, end - begin);
        if (at == 0)
            query.erase(0, end + 1);
        else
            query.erase(at - 1, end - at + 1);
        return;
    }
}

/// Accepts Bearer (RFC 6750) and Basic (RFC 7617). With Basic the password is the token: many senders of
/// webhooks can only be given https://name:password@host.
std::string tokenShownIn(const Request& request)
{
    const std::string_view header = request.header("authorization");
    const std::size_t blank = std::min(header.find(' '), header.size());
    const std::string_view scheme = header.substr(0, blank);
    const std::string_view shown = withoutBlanks(header.substr(blank));
    if (!sameIgnoringCase(scheme, "basic"))
        return std::string(sameIgnoringCase(scheme, "bearer") ? shown : header);
    const std::string pair =
        QByteArray::fromBase64(QByteArray(shown.data(), static_cast<qsizetype>(shown.size()))).toStdString();
    return pair.substr(pair.find(':') + 1);
}

bool awaitsChallenge(const Request& request)
{
    return request.header("authorization").empty() && request.header("origin").empty();
}

front::Proof proofIn(const Request& request)
{
    return {tokenShownIn(request), request.ticket, request.fromNode};
}

} // namespace dsmsg::http
