// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/publish/CurlSend.h"

#include <utility>

#include "app/monitor/cluster/CurlLine.h"
#include "core/client/HeadersJson.h"
#include "core/client/Route.h"

namespace dsmsg::monitor {

QByteArray sendBody(const client::Draft& draft)
{
    QByteArray body;
    const auto add = [&body](const char* name, const QByteArray& json) {
        body += (body.isEmpty() ? QByteArray("{\"") : QByteArray(",\"")) + name + "\":" + json;
    };
    const auto addName = [&add](const char* name, const QString& text) {
        if (!text.isEmpty())
            add(name, client::jsonString(text));
    };
    addName("msg_id", draft.msgId);
    addName("id_space", draft.idSpace);
    addName("sender", draft.sender);
    addName("recipient", draft.recipient);
    if (draft.ts)
        add("ts", QByteArray::number(*draft.ts, 'f', 6));
    if (draft.ttl)
        add("ttl", QByteArray::number(*draft.ttl, 'g', 12));
    addName("key", draft.key);
    addName("group", draft.group);
    if (draft.priority)
        add("priority", QByteArray::number(*draft.priority));
    if (draft.delay)
        add("delay", QByteArray::number(*draft.delay, 'g', 12));
    if (draft.at)
        add("at", QByteArray::number(*draft.at, 'f', 6));
    if (!draft.headers.isEmpty())
        add("headers", client::headersJson(draft.headers));
    if (!draft.payload.isEmpty())
        add("payload", draft.payload);
    return body.isEmpty() ? QByteArray("{}") : body + '}';
}

QString curlSend(const QUrl& node, const client::Draft& draft, const client::Access& access)
{
    static const char* const levels[] = {"", "ack=leader", "ack=quorum", "ack=all"};
    client::HttpRequest request;
    request.method = client::HttpRequest::Method::Post;
    request.url = client::Route("sendMessage").at(node);
    if (draft.ack != client::Ack::Configured)
        request.url.setQuery(QString::fromLatin1(levels[std::size_t(draft.ack)]));
    request.body = sendBody(draft);
    constexpr qsizetype argumentMax = 100'000; // bytes; Linux starts no program with one of 128 KiB
    if (request.body.size() <= argumentMax)
        return curlLine(request, access);
    // Shells have printf built in, and curl reads the body from it.
    const QString body = QString::fromUtf8(std::exchange(request.body, "@-").replace('\'', "'\\''"));
    return QStringLiteral("printf %s '") + body + QStringLiteral("' | ") +
           curlLine(request, access).replace(QLatin1String(" -d @-"), QLatin1String(" --data-binary @-"));
}

} // namespace dsmsg::monitor
