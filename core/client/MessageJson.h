// SPDX-License-Identifier: MIT
//
// Messages as the nodes write them, in pages, in streams and in answers about queues.
#pragma once

#include "core/client/JsonText.h"
#include "core/client/Types.h"

namespace dsmsg::client {

/// None unless `value` is a whole number from -9 to 9.
std::optional<int> priorityOf(const JsonValue& value);
/// False: `object` is not a message.
bool readMessage(const JsonObject& object, Message& message);
/// Scans an array of messages.
bool readMessages(JsonScanner& scanner, Order order, QList<Message>& messages);

/// The predecessors or successors in `list`; empty if it is no array.
QList<RelatedJob> relatedJobsOf(const JsonValue& list);

/// None: `list` is not an array of numbers.
std::optional<QList<double>> numbersOf(const JsonValue& list);
/// The member `job` of a message. None: it is no object, or has a member that is unknown or of another type.
std::optional<JobOptions> jobOptionsOf(const JsonValue& value);

} // namespace dsmsg::client
