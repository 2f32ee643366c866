// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/openapi/SchemaWriter.h"

#include <algorithm>

#include "core/base/Assert.h"

namespace dsmsg::api::openapi {

SchemaWriter::SchemaWriter(JsonWriter& json, Definitions definitions)
    : json_(json)
    , definitions_(std::move(definitions))
{
}

const Type& SchemaWriter::definition(std::string_view name) const
{
    const auto found = definitions_.find(name);
    DSMSG_ASSERT(found != definitions_.end(), "a schema or a route names a schema that is not defined");
    return found->second;
}

std::vector<Member> SchemaWriter::membersOf(const Type& object) const
{
    if (object.kind == Type::Kind::Reference)
        return membersOf(definition(object.text));
    std::vector<Member> all;
    for (const Member& member : object.members) {
        for (Member& one : member.name.empty() ? membersOf(member.type) : std::vector{member}) {
            one.presence = std::max(one.presence, member.presence);
            all.push_back(std::move(one));
        }
    }
    return all;
}

void SchemaWriter::write(const Type& type)
{
    write(Member{.name = {}, .type = type});
}

void SchemaWriter::write(const Member& member)
{
    json_.beginObject();
    std::string description(member.description);
    if (member.presence == Presence::UnlessMinimal) {
        description.append(description.empty() ? "" : "; ").append("absent after Prefer: return=minimal");
        json_.field("x-unless-minimal", true);
    }
    if (!description.empty())
        json_.field("description", description);
    writeKeywords(member.type);
    json_.endObject();
}

void SchemaWriter::writeContent(const Type& body)
{
    std::map<std::string_view, std::vector<Type>> forms;
    for (const Type& form : body.kind == Type::Kind::Choice ? body.parts : std::vector{body})
        forms[form.mediaType].push_back(form);
    json_.key("content").beginObject();
    for (const auto& [mediaType, parts] : forms) {
        json_.key(mediaType).beginObject().key("schema");
        write(parts.size() == 1 ? parts.front() : Type{Type::Kind::Choice, {}, parts});
        json_.endObject();
    }
    json_.endObject();
}

void SchemaWriter::writeDefinitions()
{
    json_.beginObject();
    while (!unwritten_.empty()) {
        const std::string_view name = unwritten_.extract(unwritten_.begin()).value();
        json_.key(name);
        write(definition(name));
    }
    json_.endObject();
}

void SchemaWriter::writeKeywords(const Type& type)
{
    switch (type.kind) {
    case Type::Kind::Any:
        return;
    case Type::Kind::Plain:
        json_.field("type", type.text);
        return;
    case Type::Kind::Literal:
        return writeChoice({type});
    case Type::Kind::Reference:
        if (referredTo_.insert(type.text).second)
            unwritten_.insert(type.text);
        json_.field("$ref", std::string("#/components/schemas/").append(type.text));
        return;
    case Type::Kind::Array:
        json_.field("type", "array").key("items");
        return write(type.parts.front());
    case Type::Kind::Map:
        json_.field("type", "object").key("additionalProperties");
        return write(type.parts.front());
    case Type::Kind::Choice:
        return writeChoice(type.parts);
    case Type::Kind::Object:
    case Type::Kind::ExactObject:
        return writeObject(type);
    }
}

/// Writes A|B as an `enum` or a list of types if possible: code generators handle those better than `anyOf`.
void SchemaWriter::writeChoice(const std::vector<Type>& parts)
{
    const auto allAre = [&](Type::Kind kind) {
        return std::ranges::all_of(parts, [kind](const Type& part) { return part.kind == kind; });
    };
    const bool literals = allAre(Type::Kind::Literal);
    const bool plain = allAre(Type::Kind::Plain);
    if (literals)
        json_.field("type", "string");
    json_.key(std::string_view(literals ? "enum" : plain ? "type" : "anyOf")).beginArray();
    for (const Type& part : parts) {
        if (literals || plain)
            json_.value(part.text);
        else
            write(part);
    }
    json_.endArray();
}

void SchemaWriter::writeObject(const Type& object)
{
    const std::vector<Member> members = membersOf(object);
    json_.field("type", "object").key("properties").beginObject();
    for (const Member& member : members) {
        json_.key(member.name);
        write(member);
    }
    json_.endObject().key("required").beginArray();
    for (const Member& member : members) {
        if (member.presence == Presence::Always)
            json_.value(member.name);
    }
    json_.endArray();
    if (object.kind == Type::Kind::ExactObject)
        json_.field("additionalProperties", false);
}

} // namespace dsmsg::api::openapi
