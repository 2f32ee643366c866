// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes types of the notation as JSON Schema, and remembers the definitions that they refer to.
// It uses only what the common code generators turn into a working client with their default settings.
#pragma once

#include <set>

#include "core/api/openapi/Notation.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api::openapi {

/// Whether a client gives a value to the node, or the node shows it.
enum class Flow : std::uint8_t
{
    Given,
    Shown
};

class SchemaWriter
{
public:
    SchemaWriter(JsonWriter& json, Definitions definitions);

    std::vector<Member> membersOf(const Type& object) const
    {
        return openapi::membersOf(object, definitions_);
    }

    void write(const Type& type, Flow flow);
    /// Writes the member's type with its description.
    void write(const Member& member, Flow flow);
    /// The `content` of a request or an answer: a schema for each media type.
    void writeContent(const Type& body, Flow flow);
    /// Writes all definitions that were referred to, by name. Call it last.
    void writeDefinitions();

private:
    enum class Null : std::uint8_t
    {
        Refused,
        Allowed
    };

    Type resolved(const Type& type) const { return openapi::resolved(type, definitions_); }
    void writeKeywords(const Type& type, Flow flow, Null null = Null::Refused);
    void writeType(std::string_view name, Null null);
    void writeValues(const Type& value, Flow flow);
    void writeReference(const Type& reference, Flow flow);
    void writeObject(const Type& object, Flow flow, Null null);

    // SchemaChoices.cpp
    void writeChoice(const Type& choice, Flow flow);
    void writeEach(std::string_view keyword, const std::vector<Type>& parts, Flow flow);
    void addAlternatives(const Type& type, std::vector<Type>& alternatives) const;
    bool differByStatus(const std::vector<Type>& objects) const;
    Type merged(const std::vector<Type>& objects) const;

    JsonWriter& json_;
    const Definitions definitions_;
    std::map<std::string_view, Flow> referredTo_;
    std::set<std::string_view> unwritten_; ///< of those
};

} // namespace dsmsg::api::openapi
