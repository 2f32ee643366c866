// SPDX-License-Identifier: MIT
//
// The headers of a message as JSON. QJsonObject is of no use here: it sorts names and drops repeats.
#pragma once

#include "core/base/Result.h"
#include "core/client/JsonText.h"
#include "core/client/Types.h"

namespace dsmsg::client {

/// As pairs, [["a","1"],["b","2"]], whose order survives every JSON library.
QByteArray headersJson(const Headers& headers);

/// Reads what a node takes or writes: an object of texts and arrays of texts, or an array of pairs. Numbers
/// and booleans count as their text, and null is left out. An absent value gives no headers.
Result<Headers> readHeaders(const JsonValue& value);

} // namespace dsmsg::client
