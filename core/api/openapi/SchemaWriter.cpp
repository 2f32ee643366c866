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

void SchemaWriter::write(const Type& type, Flow flow)
{
    json_.beginObject();
    writeKeywords(type, flow);
    json_.endObject();
}

void SchemaWriter::write(const Member& member, Flow flow)
{
    json_.beginObject();
    std::string description(member.description);
    if (member.presence == Presence::UnlessMinimal) {
        description.append(description.empty() ? "" : "; ").append("absent after Prefer: return=minimal");
        json_.field("x-unless-minimal", true);
    }
    if (!description.empty())
        json_.field("description", description);
    // An empty list and a null can change a setting, so an unset member must not be sent as either. Java
    // sends the empty list unless the member may be null, and Go sends the null unless it is told to omit it.
    const bool mayBeUnset = flow == Flow::Given && member.presence == Presence::Optional;
    const bool isContainer = member.type.kind == Type::Kind::Array || member.type.kind == Type::Kind::Map;
    if (mayBeUnset)
        json_.field("x-omitempty", true);
    writeKeywords(member.type, flow, mayBeUnset && isContainer ? Null::Allowed : Null::Refused);
    json_.endObject();
}

void SchemaWriter::writeContent(const Type& body, Flow flow)
{
    std::map<std::string_view, std::vector<Type>> forms;
    for (const Type& form : body.kind == Type::Kind::Choice ? body.parts : std::vector{body})
        forms[form.mediaType].push_back(form);
    json_.key("content").beginObject();
    for (const auto& [mediaType, parts] : forms) {
        json_.key(mediaType).beginObject().key("schema");
        if (flow == Flow::Shown && mediaType == "*/*")
            json_.raw(R"({"type":"string","format":"binary"})");
        else
            write(parts.size() == 1 ? parts.front() : Type{Type::Kind::Choice, {}, parts}, flow);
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
        write(resolved({Type::Kind::Reference, name}), referredTo_[name]);
    }
    json_.endObject();
}

void SchemaWriter::writeKeywords(const Type& type, Flow flow, Null null)
{
    switch (type.kind) {
    case Type::Kind::Any:
        if (flow == Flow::Shown) // Go would round the numbers of a payload to float64
            json_.field("x-go-type", "json.RawMessage");
        return;
    case Type::Kind::Plain:
        writeType(type.text, null);
        if (type.text == "integer" || type.text == "number") // generators would take 32 bits
            json_.field("format", type.text == "integer" ? "int64" : "double");
        return;
    case Type::Kind::Reference:
        return writeReference(type, flow);
    case Type::Kind::Array:
        writeType("array", null);
        json_.key("items");
        return write(type.parts.front(), flow);
    case Type::Kind::Map:
        writeType("object", null);
        return writeValues(type.parts.front(), flow);
    case Type::Kind::Literal:
    case Type::Kind::Choice:
        return writeChoice(type, flow);
    case Type::Kind::Object:
    case Type::Kind::ExactObject:
        return writeObject(type, flow, null);
    }
}

void SchemaWriter::writeType(std::string_view name, Null null)
{
    if (null == Null::Allowed)
        json_.key("type").beginArray().value(name).value("null").endArray();
    else
        json_.field("type", name);
}

/// Java's class for text|text[] cannot write its list again. Its generator ignores a pattern, and takes a
/// plain map.
void SchemaWriter::writeValues(const Type& value, Flow flow)
{
    if (value.kind != Type::Kind::Choice) {
        json_.key("additionalProperties");
        return write(value, flow);
    }
    json_.key("patternProperties").beginObject().key(".*");
    write(value, flow);
    json_.endObject();
}

void SchemaWriter::writeReference(const Type& reference, Flow flow)
{
    const auto [first, isNew] = referredTo_.emplace(reference.text, flow);
    DSMSG_ASSERT(first->second == flow || resolved(reference).members.empty(),
                 "an object is both given and shown; define it twice");
    if (isNew)
        unwritten_.insert(reference.text);
    json_.field("$ref", std::string("#/components/schemas/").append(reference.text));
}

void SchemaWriter::writeObject(const Type& object, Flow flow, Null null)
{
    const std::vector<Member> members = membersOf(object);
    writeType("object", null);
    json_.key("properties").beginObject();
    for (const Member& member : members) {
        json_.key(member.name);
        write(member, flow);
    }
    json_.endObject().key("required").beginArray();
    for (const Member& member : members) {
        if (member.presence == Presence::Always)
            json_.value(member.name);
    }
    json_.endArray();
    // Unless it is allowed in so many words, a Java client refuses an answer with a later release's member.
    if (flow == Flow::Shown || object.kind == Type::Kind::ExactObject)
        json_.field("additionalProperties", flow == Flow::Shown);
}

} // namespace dsmsg::api::openapi
