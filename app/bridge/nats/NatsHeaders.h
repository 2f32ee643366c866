// SPDX-License-Identifier: GPL-3.0-or-later
//
// The headers of a dsmsg message as headers of NATS, and back. A character is percent-encoded if NATS cannot
// carry it, or if it would make the header one that servers, client libraries or bridges act on. Everything
// else stays as it is, so that other programs understand headers such as traceparent and baggage.
#pragma once

#include "app/bridge/nats/Nats.h"
#include "core/client/Types.h"

namespace dsmsg::bridge {

/// Adds the headers. If there are several, Dsmsg-Order lists their names, because libnats reorders them.
void addNatsHeaders(NatsPublication& publication, const client::Headers& headers);

/// Parses NatsStored::headers, and omits the headers of NATS and of bridges. A line without a colon becomes a
/// header with an empty name.
client::Headers readNatsHeaders(const QByteArray& lines);

} // namespace dsmsg::bridge
