// SPDX-License-Identifier: GPL-3.0-or-later
//
// Formats endpoints and their attempts for people. Customers choose much of the text, so all of it is made
// printable.
#pragma once

#include <QJsonArray>
#include <QJsonObject>

namespace dsmsg::cli::endpointParts {

/// A line for each setting and count that has a value.
QString endpointInWords(const QJsonObject& endpoint);
QString endpointTable(const QJsonArray& endpoints);
QString attemptInWords(const QJsonObject& attempt);
QString attemptTable(const QJsonArray& attempts);

} // namespace dsmsg::cli::endpointParts
