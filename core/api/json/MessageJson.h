// SPDX-License-Identifier: GPL-3.0-or-later
//
// The forms of messages and receipts that several routes share (API.md, Messages), in the format of either
// writer: JsonWriter or CborBodyWriter.
#pragma once

#include "core/base/JsonWriter.h"
#include "core/messaging/Message.h"
#include "core/node/Gateway.h"

namespace dsmsg::api {

/// {applied_offset, method, magnitude, accuracy:{confidence_interval, lower_bound, upper_bound}}: the
/// interval is the half width in seconds, the bounds are the times between which the corrected one truly
/// lies.
template <class Writer>
void writeCorrection(Writer& json, const messaging::Correction& correction, UnixTime corrected);
template <class Writer>
void writeReceipt(Writer& json, const replica::Receipt& receipt);
/// One element of `messages`.
template <class Writer>
void writeMessage(Writer& json, const messaging::StoredMessage& stored);
/// One message as a JSON text of its own. It may hold line ends between the tokens of the payload.
std::string messageAsJson(const messaging::StoredMessage& stored);
/// As writeMessage(), but leaves the object open for more members.
template <class Writer>
void beginMessage(Writer& json, const messaging::StoredMessage& stored);

/// As beginMessage(), with only the members that a worker needs.
void beginJob(JsonWriter& json, const messaging::StoredMessage& stored);
/// The message of a schedule: its sender, its payload and its properties.
void writeTemplate(JsonWriter& json, const messaging::Message& message);

} // namespace dsmsg::api
