// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/TypedPayload.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include "core/client/BodyJson.h"
#include "core/client/JsonText.h"

namespace dsmsg::drafts {

namespace {

bool isJsonBody(const client::Body& body)
{
    return body.contentType.split(';').first().trimmed().toLower().endsWith("json") &&
           client::isJsonValue(body.bytes);
}

QByteArray nodeFormOf(const client::Body& body)
{
    if (!isJsonBody(body))
        return client::payloadOf(body);
    return "{\"content_type\":" + client::jsonString(QString::fromLatin1(body.contentType)) +
           ",\"json\":" + body.bytes + '}';
}

} // namespace

Result<QByteArray> typedPayload(const QByteArray& payload, const QString& contentType)
{
    static const QRegularExpression form(QStringLiteral("\\A(?=.*/)[ -~]{1,256}\\z"));
    if (!form.match(contentType).hasMatch())
        return Error{Error::Kind::Invalid, QCoreApplication::translate(
                                               "TypedPayload", "content_type must be a type such as text/csv")
                                               .toStdString()};
    const client::Body body{payload.startsWith('"')
                                ? client::textOf({JsonKind::String, client::viewOf(payload)}).toUtf8()
                                : payload,
                            contentType.toLatin1()};
    const bool isPlainJson = body.contentType == "application/json" && isJsonBody(body) &&
                             client::bodyOf(body.bytes).bytes == body.bytes;
    return isPlainJson ? body.bytes.trimmed() : nodeFormOf(body);
}

qsizetype storedBytes(const QByteArray& payload)
{
    const client::Body body = client::bodyOf(payload);
    return nodeFormOf(body) == payload ? body.bytes.size() : payload.size();
}

} // namespace dsmsg::drafts
