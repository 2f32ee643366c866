// SPDX-License-Identifier: GPL-3.0-or-later
//
// Accessors for the members of JSON objects. They spare their callers temporary keys and values.
#pragma once

#include <QJsonArray>
#include <QJsonObject>

namespace dsmsg {

/// A member that is missing, or of another type, is empty, 0 or false.
QString textAt(const QJsonObject& object, const char* key);
double numberAt(const QJsonObject& object, const char* key);
qint64 integerAt(const QJsonObject& object, const char* key);
bool flagAt(const QJsonObject& object, const char* key);
QJsonObject objectAt(const QJsonObject& object, const char* key);
QJsonArray arrayAt(const QJsonObject& object, const char* key);

/// The member `key` as a text. A list is joined by commas, and null is empty.
QString field(const QJsonObject& object, const char* key);

struct NamedValue
{
    const char* key;
    QJsonValue value;
};
QJsonObject objectWith(std::initializer_list<NamedValue> members);
void put(QJsonObject& object, const char* key, const QJsonValue& value);
QByteArray compact(const QJsonObject& object);

} // namespace dsmsg
