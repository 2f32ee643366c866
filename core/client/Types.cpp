// SPDX-License-Identifier: MIT
#include "core/client/Types.h"

#include "core/base/NewUuid.h"
#include "core/client/BodyJson.h"
#include "core/client/JsonText.h"

namespace dsmsg::client {

namespace {

constexpr std::string_view hexDigits = "0123456789abcdef";

QByteArray escapeOf(QChar character)
{
    switch (const char16_t unit = character.unicode()) {
    case '"':
        return "\\\"";
    case '\\':
        return "\\\\";
    case '\b':
        return "\\b";
    case '\f':
        return "\\f";
    case '\n':
        return "\\n";
    case '\r':
        return "\\r";
    case '\t':
        return "\\t";
    default:
        return QByteArray("\\u") + hexDigits[unit >> 12] + hexDigits[unit >> 8 & 15] +
               hexDigits[unit >> 4 & 15] + hexDigits[unit & 15];
    }
}

/// The number of characters from `at` on that need no escape in a JSON string.
qsizetype plainLength(QStringView text, qsizetype at)
{
    const qsizetype start = at;
    for (; at < text.size(); ++at) {
        const QChar c = text[at];
        if (c < QChar(0x20) || c == QLatin1Char('"') || c == QLatin1Char('\\'))
            break;
        if (!c.isSurrogate())
            continue;
        // UTF-8 can encode only whole surrogate pairs.
        if (!c.isHighSurrogate() || at + 1 == text.size() || !text[at + 1].isLowSurrogate())
            break;
        ++at;
    }
    return at - start;
}

} // namespace

QByteArray jsonString(const QString& text)
{
    QByteArray json = "\"";
    for (qsizetype at = 0; at < text.size(); ++at) {
        const qsizetype plain = plainLength(text, at);
        json += QStringView(text).mid(at, plain).toUtf8();
        at += plain;
        if (at < text.size())
            json += escapeOf(text[at]);
    }
    return json + '"';
}

bool isJsonValue(const QByteArray& text)
{
    JsonScanner scanner = scannerOf(viewOf(text));
    JsonValue value;
    return scanner.value(value) && scanner.atEnd() && QByteArrayView(text).isValidUtf8();
}

QList<Draft> parallelThen(QList<Draft> parallel, Draft then)
{
    constexpr qsizetype digits = 26; // few, so that 200 000 ids fit into `after`
    const QString stem =
        (then.msgId.isEmpty() ? QString::fromStdString(newUuid()).remove(u'-').left(digits) : then.msgId) +
        u'/';
    int number = 0;
    for (Draft& draft : parallel) {
        ++number;
        if (draft.msgId.isEmpty()) {
            draft.msgId = stem + QString::number(number);
            draft.keepFirst = draft.keepFirst || then.keepFirst;
        }
        then.job.after.append(draft.msgId);
    }
    parallel.append(std::move(then));
    return parallel;
}

QString Message::uniqueId() const
{
    if (idSpace.isEmpty())
        return msgId;
    QString space = idSpace;
    space.replace(u'%', QLatin1String("%25")).replace(u'/', QLatin1String("%2F"));
    return u'@' + space + u'/' + msgId;
}

QString Message::payloadText() const
{
    JsonScanner scanner = scannerOf(viewOf(payload));
    JsonValue value;
    const bool isText = payload.startsWith('"') && scanner.value(value);
    return isText ? textOf(value) : QString::fromUtf8(payload);
}

/// The body includes the whitespace around a JSON payload, taken from `json`: a sender's signature covers it.
Body Message::body() const
{
    Body body = bodyOf(payload);
    const std::string_view whole = viewOf(json);
    const std::string_view value = body.bytes == payload ? JsonObject(whole)["payload"].raw : "";
    if (value.empty() || value != viewOf(payload))
        return body;
    constexpr std::string_view blanks = " \t\r\n";
    const auto begin = std::size_t(value.data() - whole.data());
    const std::size_t first = whole.find_last_not_of(blanks, begin - 1) + 1;
    body.bytes = bytesOf(whole.substr(first, whole.find_first_not_of(blanks, begin + value.size()) - first));
    return body;
}

} // namespace dsmsg::client
