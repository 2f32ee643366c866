// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/bridge/webhook/Receiver.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QVariant>

#include "core/client/JsonText.h"

namespace dsmsg::bridge {

bool Receiver::hasHttpUrl() const
{
    return url.isValid() && (url.scheme() == u"https" || url.scheme() == u"http") && !url.host().isEmpty();
}

Receiver endpointOf(const client::Message& message)
{
    const QJsonObject endpoint =
        QJsonDocument::fromJson(client::bytesOf(client::JsonObject(message.json)["endpoint"].raw)).object();
    Receiver receiver;
    receiver.url = QUrl(endpoint[u"url"].toString());
    receiver.sign = endpoint[u"sign"].toString().toStdString();
    for (const QString& secret : endpoint[u"secrets"].toVariant().toStringList())
        receiver.secrets.push_back(secret.toStdString());
    const QJsonObject headers = endpoint[u"headers"].toObject();
    for (const QString& name : headers.keys())
        receiver.fixedHeaders.emplace_back(name, headers[name].toString());
    receiver.passedHeaders = endpoint[u"pass_headers"].toVariant().toStringList();
    return receiver;
}

} // namespace dsmsg::bridge
