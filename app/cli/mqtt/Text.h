// SPDX-License-Identifier: GPL-3.0-or-later
//
// Builds the texts of `dsmsg mqtt`, most of which quote names that devices have chosen.
#pragma once

#include <QJsonObject>
#include <QString>

namespace dsmsg::cli::mqttParts {

/// `format` with %1, %2 and %3 replaced by the values, which are made safe for a terminal.
QString phrase(const char* format, QStringView first = {}, QStringView second = {}, QStringView third = {});
/// "key=value", encoded for a query.
QString parameter(const char* key, const QString& value);
/// Whether `word` is in `list`, whose words are separated by blanks. One that ends in * is a prefix.
bool isAmong(const QString& word, const char* list);

} // namespace dsmsg::cli::mqttParts
