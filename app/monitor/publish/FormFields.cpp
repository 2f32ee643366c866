// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/monitor/publish/FormFields.h"

#include <algorithm>

#include <QCoreApplication>
#include <QLocale>

#include "app/drafts/DraftMaker.h"
#include "app/drafts/TypedPayload.h"
#include "core/client/BodyJson.h"
#include "core/client/HeadersJson.h"

namespace dsmsg::monitor {

namespace {

struct PayloadFields
{
    QString text;
    bool json = true;
    QString contentType{};
};

/// Whether a text field keeps the text: it changes line ends other than LF, and hides control characters.
bool survivesEditing(const QString& text)
{
    return std::ranges::none_of(text, [](QChar c) {
        return (c.unicode() < u' ' && c != u'\n' && c != u'\t') || c == QChar::LineSeparator ||
               c == QChar::ParagraphSeparator;
    });
}

/// The most readable form that gives the same bytes. The JSON as it stands always does.
PayloadFields payloadFieldsOf(const QByteArray& payload)
{
    if (payload.startsWith('"')) {
        const QString text = client::textOf({JsonKind::String, client::viewOf(payload)});
        if (survivesEditing(text) && client::jsonString(text) == payload)
            return {text, false};
    } else if (payload.startsWith("{\"content_type\":")) {
        const client::Body body = client::bodyOf(payload);
        const QString type = QString::fromLatin1(body.contentType);
        const QString text =
            QByteArrayView(body.bytes).isValidUtf8() ? QString::fromUtf8(body.bytes) : QString();
        const auto again = drafts::typedPayload(client::jsonString(text), type);
        if (body.bytes != payload && survivesEditing(text) && again && *again == payload)
            return {text, false, type};
    }
    return {QString::fromUtf8(payload)};
}

QString secondsText(const std::optional<double>& seconds)
{
    return seconds ? QString::number(*seconds, 'f', QLocale::FloatingPointShortest) : QString();
}

/// Whether the form would change or refuse the message unless it takes it literally.
bool needsLiteral(const client::Draft& draft, const QStringList& texts)
{
    const QStringList names{draft.sender, draft.recipient, draft.key, draft.group};
    return draft.payload.size() > drafts::DraftMaker::payloadBytesMax ||
           std::ranges::any_of(names, [](const QString& name) { return name != name.trimmed(); }) ||
           std::ranges::any_of(names + texts,
                               [](const QString& text) { return text.contains(QLatin1String("{{")); });
}

} // namespace

QVariantMap formFieldsOf(const client::Draft& draft)
{
    const PayloadFields payload = payloadFieldsOf(draft.payload);
    const QString headers = headersText(draft.headers);
    return {{QStringLiteral("sender"), draft.sender},
            {QStringLiteral("recipient"), draft.recipient},
            {QStringLiteral("text"), payload.text},
            {QStringLiteral("json"), payload.json},
            {QStringLiteral("content_type"), payload.contentType},
            {QStringLiteral("headers"), headers},
            {QStringLiteral("key"), draft.key},
            {QStringLiteral("group"), draft.group},
            {QStringLiteral("priority"), draft.priority ? QString::number(*draft.priority) : QString()},
            {QStringLiteral("id_space"), draft.idSpace},
            {QStringLiteral("ts"), secondsText(draft.ts)},
            {QStringLiteral("ttl"), secondsText(draft.ttl)},
            {QStringLiteral("delay"), secondsText(draft.delay)},
            {QStringLiteral("at"), secondsText(draft.at)},
            {QStringLiteral("ack"), int(draft.ack)},
            {QStringLiteral("literal"), needsLiteral(draft, {payload.text, headers})}};
}

client::Draft draftOf(const client::Message& message)
{
    const client::JsonObject members(message.json);
    client::Draft draft;
    draft.sender = message.sender;
    draft.recipient = message.recipient;
    draft.payload = message.payload;
    draft.headers = message.headers;
    draft.key = message.key;
    draft.group = message.group;
    draft.idSpace = message.idSpace;
    if (message.priority != 0)
        draft.priority = message.priority;
    draft.ttl = client::numberOf(members["ttl"]);
    draft.at = client::numberOf(members["at"]);
    return draft;
}

QString headersText(const client::Headers& headers)
{
    QStringList lines;
    for (const auto& [name, text] : headers)
        lines.append(name + QLatin1String(": ") + text);
    const QString text = lines.join(QLatin1Char('\n'));
    const auto again = readHeadersText(text);
    return survivesEditing(text) && again && *again == headers
               ? text
               : QString::fromUtf8(client::headersJson(headers));
}

Result<client::Headers> readHeadersText(const QString& text)
{
    const QByteArray json = text.trimmed().toUtf8();
    if ((json.startsWith('[') || json.startsWith('{')) && client::isJsonValue(json))
        return client::readHeaders(
            {json.startsWith('[') ? JsonKind::Array : JsonKind::Object, client::viewOf(json)});
    client::Headers headers;
    for (const QStringView line : QStringView(text).tokenize(u'\n')) {
        const qsizetype colon = line.indexOf(u':');
        if (colon > 0)
            headers.append(
                {line.first(colon).trimmed().toString(), line.sliced(colon + 1).trimmed().toString()});
        else if (!line.trimmed().isEmpty())
            return Error{Error::Kind::Invalid,
                         QCoreApplication::translate(
                             "FormFields", "Write each header on a line of its own, such as \"trace: 1\".")
                             .toStdString()};
    }
    return headers;
}

} // namespace dsmsg::monitor
