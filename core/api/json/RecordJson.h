// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads and writes the JSON of any record by its table (messaging/records/Record.h).
#pragma once

#include "core/api/json/ArgumentReader.h"
#include "core/base/JsonWriter.h"
#include "core/messaging/records/Record.h"

namespace dsmsg::api {

/// A record to fill. It gets those members of a body that its table names.
struct Target
{
    messaging::RecordRef record;
    messaging::FieldSet* given = nullptr; ///< gets the fields that the body has
};

template <class Struct>
Target targetOf(messaging::Patch<Struct>& patch)
{
    return {patch.values, &patch.given};
}

/// Reads a body whose members belong to these records, or are among `others`, which go into `otherValues`.
/// Null counts as absent, except for a field that may be null.
std::optional<Refusal> readRecords(std::string_view body, const HttpLimits& limits,
                                   std::initializer_list<Target> targets, Names others = {},
                                   std::span<JsonValue> otherValues = {});
/// Reads a body whose one member `name` lists 1 to `most` objects. A refusal names the place of its object.
std::optional<Refusal> readList(std::string_view body, const HttpLimits& limits, std::string_view name,
                                std::size_t most,
                                const std::function<std::optional<Refusal>(std::string_view)>& read);
/// Writes the members that clients see, into an object that is open.
void writeMembers(JsonWriter& json, messaging::RecordView record);

/// A field's name as "outer" and "inner"; the first is empty unless the field is in a nested object.
std::pair<std::string_view, std::string_view> splitName(const messaging::Field& field);
std::vector<std::string_view> choicesOf(const messaging::Form& form);

} // namespace dsmsg::api
