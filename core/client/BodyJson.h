// SPDX-License-Identifier: MIT
//
// Bytes of any type as a payload, which is one JSON value, and back:
//   {"content_type":T,"text":S}     bytes that are UTF-8
//   {"content_type":T,"base64":B}   other bytes
//   {"content_type":T,"json":V}     JSON of a type of its own, as POST /in stores it
#pragma once

#include "core/client/Types.h"

namespace dsmsg::client {

/// Wraps `body` in the form with `text` or `base64`, spelled as a node writes it. Only with that spelling
/// does the node store the bytes themselves, and apply its size limit to them.
QByteArray payloadOf(const Body& body);
/// Unwraps the three forms above. Any other payload is returned unchanged, as application/json.
Body bodyOf(const QByteArray& payload);

} // namespace dsmsg::client
