// SPDX-License-Identifier: MIT
//
// Messages as the nodes write them, in pages, in streams and in answers about queues.
#pragma once

#include "core/client/JsonText.h"
#include "core/client/Types.h"

namespace dsmsg::client {

/// False: `object` is not a message.
bool readMessage(const JsonObject& object, Message& message);
/// Scans an array of messages.
bool readMessages(JsonScanner& scanner, Order order, QList<Message>& messages);

} // namespace dsmsg::client
