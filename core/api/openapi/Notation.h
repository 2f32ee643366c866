// SPDX-License-Identifier: GPL-3.0-or-later
//
// A short notation for the shape of JSON, close to the types of TypeScript.
//
//   int num text bool null any   a value of that type
//   'ok'                         exactly this text
//   Message                      the definition of that name
//   A[]   map<A>   A|B   (A)     an array, an object with any names, a choice, a group
//   {seq term: int "for people", key?: text, ...Other}
//                                an object. Names may share a type, and ... copies the members of Other
//   exactly{seq: int}            an object whose other members are refused
//   A @text/plain                a body of that media type, not of application/json
//
// A member with ? may be absent. A member with ~ is absent only after "Prefer: return=minimal".
// Definitions are written as "Name = type". A flaw in the notation is a programming error, and asserts.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

namespace dsmsg::api::openapi {

enum class Presence : std::uint8_t
{
    Always,
    UnlessMinimal,
    Optional
};

/// A member of an object type. It is a template because a Type and its members contain each other.
template <class Value>
struct MemberOf
{
    std::string_view name; ///< empty: stands for all members of `type`
    Presence presence = Presence::Always;
    Value type{};
    std::string_view description{};

    bool operator==(const MemberOf&) const = default;
};

struct Type;
using Member = MemberOf<Type>;

/// A parsed type. It holds views into the text that it was read from.
struct Type
{
    enum class Kind : std::uint8_t
    {
        Any,
        Plain,     ///< `text` is the type's name in JSON Schema
        Literal,   ///< `text` is the value
        Reference, ///< `text` names the definition
        Array,     ///< of parts[0]
        Map,       ///< of parts[0]
        Choice,    ///< one of `parts`
        Object,
        ExactObject,
    };

    Kind kind = Kind::Any;
    std::string_view text{};
    std::vector<Type> parts{};
    std::vector<Member> members{};
    std::string_view mediaType = "application/json";

    bool operator==(const Type&) const = default;
};

using Definitions = std::map<std::string_view, Type>;

Type readType(std::string_view text);
/// Reads the text between the braces of an object.
std::vector<Member> readMembers(std::string_view text);
void readDefinitions(std::string_view text, Definitions& definitions);

/// The type itself, or the definition that it refers to.
Type resolved(const Type& type, const Definitions& definitions);
/// The members of an object, or of a reference to one, including those that it copies from others.
std::vector<Member> membersOf(const Type& object, const Definitions& definitions);

} // namespace dsmsg::api::openapi
