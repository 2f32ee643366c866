// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes types of the notation as JSON Schema, and remembers the definitions that they refer to.
#pragma once

#include <set>

#include "core/api/openapi/Notation.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api::openapi {

class SchemaWriter
{
public:
    SchemaWriter(JsonWriter& json, Definitions definitions);

    /// The members of an object, or of a reference to one, including those that it copies from others.
    std::vector<Member> membersOf(const Type& object) const;

    void write(const Type& type);
    /// Writes the member's type with its description.
    void write(const Member& member);
    /// The `content` of a request or an answer: a schema for each media type.
    void writeContent(const Type& body);
    /// Writes all definitions that were referred to, by name. Call it last.
    void writeDefinitions();

private:
    const Type& definition(std::string_view name) const;
    void writeKeywords(const Type& type);
    void writeChoice(const std::vector<Type>& parts);
    void writeObject(const Type& object);

    JsonWriter& json_;
    const Definitions definitions_;
    std::set<std::string_view> referredTo_;
    std::set<std::string_view> unwritten_; ///< of those
};

} // namespace dsmsg::api::openapi
