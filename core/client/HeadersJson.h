// SPDX-License-Identifier: MIT
//
// The headers of a message as JSON, and their limits. QJsonObject is of no use here: it sorts names and drops
// repeats.
#pragma once

#include "core/base/Result.h"
#include "core/client/JsonText.h"
#include "core/client/Types.h"

namespace dsmsg::client {

/// Writes headers as pairs, [["a","1"],["b","2"]], whose order survives every JSON library.
QByteArray headersJson(const Headers& headers);

/// Reads what a node takes or writes: an object of texts and arrays of texts, or an array of pairs. Numbers
/// and booleans count as their text, and null is left out. An absent value gives no headers.
Result<Headers> readHeaders(const JsonValue& value);
/// Reads headers from a JSON object. None unless all of `text` is one object of headers.
std::optional<Headers> readHeadersObject(const QByteArray& text);

/// The size of all names and texts in UTF-8.
qsizetype headerBytes(const Headers& headers);
/// Says why a node would refuse these headers.
Result<void> checkHeaders(const Headers& headers);

} // namespace dsmsg::client
