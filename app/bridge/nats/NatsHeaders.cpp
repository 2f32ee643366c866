// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/nats/NatsHeaders.h"

#include <algorithm>

#include <QByteArrayList>
#include <QHash>
#include <QRegularExpression>

namespace dsmsg::bridge {

namespace {

constexpr const char* orderHeader = "Dsmsg-Order";

QByteArray withMatchesEncoded(const QString& text, const QRegularExpression& pattern)
{
    QByteArray encoded;
    qsizetype done = 0;
    for (const QRegularExpressionMatch& match : pattern.globalMatch(text)) {
        encoded += QStringView(text).sliced(done, match.capturedStart() - done).toUtf8();
        encoded += '%' + match.capturedView().toUtf8().toHex('%').toUpper();
        done = match.capturedEnd();
    }
    return encoded + QStringView(text).sliced(done).toUtf8();
}

/// Encodes a header's name as an HTTP token, which every client library reads. NATS 2.9 overlooks a header
/// whose name occurs earlier in the block, so "Nats-" is broken up wherever it stands.
QByteArray encodedName(const QString& name)
{
    static const QRegularExpression special(
        QStringLiteral("[^-!#$&'*+.^_`|~0-9A-Za-z]|(?i:(?<=nats|^dsmsg|^nmqtt)-)|"
                       "(?<=^KV)-(?=Operation)|^S(?=tatus\\z)"));
    return withMatchesEncoded(name, special);
}

/// Encodes a header's value. A percent sign is encoded only if the text needs escapes, or seems to have some.
QByteArray encodedText(const QString& text)
{
    static const QString unsafe = QStringLiteral(R"([\x00-\x1F\x7F]|^ | \z|(?<=Nats)-)");
    static const QRegularExpression needsEscapes(
        unsafe + QLatin1String(R"(|%(25|[01][0-9A-F]|7F)|^%20|%20\z|Nats%2D)"));
    static const QRegularExpression special(unsafe + QLatin1String("|%"));
    return text.contains(needsEscapes) ? withMatchesEncoded(text, special) : text.toUtf8();
}

/// Decodes only what `encode` would write, because other programs use the percent sign as they like.
QString decoded(const QByteArray& bytes, QByteArray (*encode)(const QString&))
{
    if (!QByteArrayView(bytes).isValidUtf8())
        return QString::fromLatin1(bytes.toPercentEncoding());
    if (!bytes.contains('%'))
        return QString::fromUtf8(bytes);
    const QString text = QString::fromUtf8(QByteArray::fromPercentEncoding(bytes));
    return encode(text) == bytes ? text : QString::fromUtf8(bytes);
}

std::vector<NatsPublication::Header> headersIn(const QByteArray& lines)
{
    std::vector<NatsPublication::Header> headers;
    for (const QByteArray& line : lines.split('\n')) {
        if (line.trimmed().isEmpty())
            continue;
        const qsizetype colon = line.indexOf(':');
        const bool isFolded = line.startsWith(' ') || line.startsWith('\t');
        if (isFolded && !headers.empty())
            headers.back().value += ' ' + line.trimmed();
        else
            headers.push_back({line.first(std::max<qsizetype>(colon, 0)), line.sliced(colon + 1).trimmed()});
    }
    return headers;
}

} // namespace

void addNatsHeaders(NatsPublication& publication, const client::Headers& headers)
{
    QByteArrayList names;
    for (const auto& [name, text] : headers) {
        publication.headers.push_back({encodedName(name), encodedText(text)});
        if (!names.contains(publication.headers.back().name))
            names << publication.headers.back().name;
    }
    if (names.size() > 1)
        publication.headers.push_back({orderHeader, names.join(',')});
}

client::Headers readNatsHeaders(const QByteArray& lines)
{
    std::vector<NatsPublication::Header> found = headersIn(lines);
    const auto order = std::ranges::find(found, QByteArray(orderHeader), &NatsPublication::Header::name);
    if (order != found.end()) {
        QHash<QByteArray, qsizetype> places;
        for (const QByteArray& name : order->value.split(','))
            places.insert(name, places.size());
        std::ranges::stable_sort(found, {},
                                 [&](const auto& one) { return places.value(one.name, places.size()); });
    }
    client::Headers headers;
    for (const auto& [name, value] : found) {
        if (!name.startsWith("Nats-") && !name.startsWith("Dsmsg-"))
            headers.append({decoded(name, encodedName), decoded(value, encodedText)});
    }
    return headers;
}

} // namespace dsmsg::bridge
