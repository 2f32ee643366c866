// SPDX-License-Identifier: GPL-3.0-or-later
//
// A payload with a content type, in the JSON form that POST /send takes. Unlike POST /in, that route keeps
// the time of a message and takes many at once.
#pragma once

#include <QByteArray>
#include <QString>

#include "core/base/Result.h"

namespace dsmsg::drafts {

/// Wraps the JSON value `payload` as a body of this type: its text if it is a string, else the JSON itself.
Result<QByteArray> typedPayload(const QByteArray& payload, const QString& contentType);

/// The size to which a node applies its limit: that of the body if `payload` is spelled as a node writes it.
qsizetype storedBytes(const QByteArray& payload);

} // namespace dsmsg::drafts
