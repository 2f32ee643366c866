// SPDX-License-Identifier: GPL-3.0-or-later
//
// A message as the texts of the form, from which the form makes the same message again, byte for byte.
// Any thread.
#pragma once

#include <QVariantMap>

#include "core/base/Result.h"
#include "core/client/Types.h"

namespace dsmsg::monitor {

/// For MessageForm::fromMap(). The id is left out: under its own id the message would be a duplicate.
QVariantMap formFieldsOf(const client::Draft& draft);
/// What a stored message was sent with, except for its id and its time.
client::Draft draftOf(const client::Message& message);

/// A line "name: text" for each header. Where lines would change a header, they are JSON pairs.
QString headersText(const client::Headers& headers);
/// Reads such lines, or the JSON that POST /send takes.
Result<client::Headers> readHeadersText(const QString& text);

} // namespace dsmsg::monitor
