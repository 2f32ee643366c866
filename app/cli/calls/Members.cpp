// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/calls/Members.h"

#include <QJsonDocument>

namespace dsmsg {

QString textAt(const QJsonObject& object, const char* key)
{
    return object.value(QLatin1String(key)).toString();
}

double numberAt(const QJsonObject& object, const char* key)
{
    return object.value(QLatin1String(key)).toDouble();
}

qint64 integerAt(const QJsonObject& object, const char* key)
{
    return object.value(QLatin1String(key)).toInteger();
}

bool flagAt(const QJsonObject& object, const char* key)
{
    return object.value(QLatin1String(key)).toBool();
}

QJsonObject objectAt(const QJsonObject& object, const char* key)
{
    return object.value(QLatin1String(key)).toObject();
}

QJsonArray arrayAt(const QJsonObject& object, const char* key)
{
    return object.value(QLatin1String(key)).toArray();
}

QString field(const QJsonObject& object, const char* key)
{
    const QJsonValue value = object[QLatin1String(key)];
    if (value.isBool())
        return QString::fromLatin1(value.toBool() ? "yes" : "no");
    return value.isArray() ? value.toVariant().toStringList().join(u", ") : value.toVariant().toString();
}

QJsonObject objectWith(std::initializer_list<NamedValue> members)
{
    QJsonObject object;
    for (const NamedValue& member : members)
        put(object, member.key, member.value);
    return object;
}

void put(QJsonObject& object, const char* key, const QJsonValue& value)
{
    object.insert(QLatin1String(key), value);
}

QByteArray compact(const QJsonObject& object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

} // namespace dsmsg
