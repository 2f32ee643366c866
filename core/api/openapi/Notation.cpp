// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/openapi/Notation.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/Assert.h"

namespace dsmsg::api::openapi {

namespace {

constexpr std::array<std::pair<std::string_view, std::string_view>, 5> plainTypes{
    {{"int", "integer"}, {"num", "number"}, {"text", "string"}, {"bool", "boolean"}, {"null", "null"}}};

class Parser
{
public:
    explicit Parser(std::string_view text)
        : rest_(text)
    {
    }

    Type type()
    {
        Type choice{Type::Kind::Choice};
        do {
            choice.parts.push_back(alternative());
        } while (take("|"));
        return choice.parts.size() == 1 ? std::move(choice.parts.front()) : std::move(choice);
    }

    std::vector<Member> members()
    {
        std::vector<Member> all;
        while (!atEnd() && !rest_.starts_with('}')) {
            if (take("...")) {
                const Type other{Type::Kind::Reference, word()};
                all.push_back({{}, presence(), other});
            } else {
                addGroup(all);
            }
            take(",");
        }
        return all;
    }

    std::string_view word()
    {
        DSMSG_ASSERT(!atEnd(), "a schema ends too early");
        const std::size_t size = std::min(rest_.find_first_of(" \n,:=?~|@'\"(){}[]<>"), rest_.size());
        DSMSG_ASSERT(size > 0, "a schema lacks a name");
        return cut(size);
    }

    void expect(std::string_view sign)
    {
        const bool found = take(sign);
        DSMSG_ASSERT(found, "a schema lacks a bracket or an equals sign");
    }

    bool atEnd()
    {
        cut(std::min(rest_.find_first_not_of(" \n"), rest_.size()));
        return rest_.empty();
    }

private:
    /// Members that share a type and a description.
    void addGroup(std::vector<Member>& all)
    {
        const std::size_t first = all.size();
        do {
            const std::string_view name = word();
            all.push_back({name, presence()});
        } while (!take(":"));
        const Type shared = type();
        const std::string_view description = take("\"") ? until('"') : std::string_view();
        for (std::size_t i = first; i < all.size(); ++i) {
            all[i].type = shared;
            all[i].description = description;
        }
    }

    Presence presence()
    {
        if (take("?"))
            return Presence::Optional;
        return take("~") ? Presence::UnlessMinimal : Presence::Always;
    }

    Type alternative()
    {
        Type result = single();
        while (take("[]"))
            result = {Type::Kind::Array, {}, {result}};
        if (take("@"))
            result.mediaType = word();
        return result;
    }

    Type single()
    {
        if (take("'"))
            return {Type::Kind::Literal, until('\'')};
        if (take("("))
            return closedBy(")", type());
        if (take("map<"))
            return closedBy(">", {Type::Kind::Map, {}, {type()}});
        if (take("{"))
            return closedBy("}", {Type::Kind::Object, {}, {}, members()});
        if (take("exactly{"))
            return closedBy("}", {Type::Kind::ExactObject, {}, {}, members()});
        const std::string_view name = word();
        for (const auto& [brief, full] : plainTypes) {
            if (name == brief)
                return {Type::Kind::Plain, full};
        }
        return name == "any" ? Type() : Type{Type::Kind::Reference, name};
    }

    Type closedBy(std::string_view bracket, Type inner)
    {
        expect(bracket);
        return inner;
    }

    bool take(std::string_view sign)
    {
        const bool found = !atEnd() && rest_.starts_with(sign);
        cut(found ? sign.size() : 0);
        return found;
    }

    std::string_view until(char quote)
    {
        const std::size_t size = rest_.find(quote);
        DSMSG_ASSERT(size != std::string_view::npos, "a schema lacks a closing quote");
        return cut(size + 1).substr(0, size);
    }

    std::string_view cut(std::size_t size)
    {
        const std::string_view front = rest_.substr(0, size);
        rest_.remove_prefix(size);
        return front;
    }

    std::string_view rest_;
};

} // namespace

Type readType(std::string_view text)
{
    return Parser(text).type();
}

std::vector<Member> readMembers(std::string_view text)
{
    return Parser(text).members();
}

void readDefinitions(std::string_view text, Definitions& definitions)
{
    for (Parser parser(text); !parser.atEnd();) {
        const std::string_view name = parser.word();
        parser.expect("=");
        const bool isNew = definitions.emplace(name, parser.type()).second;
        DSMSG_ASSERT(isNew, "a schema is defined twice");
    }
}

Type resolved(const Type& type, const Definitions& definitions)
{
    if (type.kind != Type::Kind::Reference)
        return type;
    const auto found = definitions.find(type.text);
    DSMSG_ASSERT(found != definitions.end(), "a schema or a route names a schema that is not defined");
    return resolved(found->second, definitions);
}

std::vector<Member> membersOf(const Type& object, const Definitions& definitions)
{
    std::vector<Member> all;
    for (const Member& member : resolved(object, definitions).members) {
        for (Member& one : member.name.empty() ? membersOf(member.type, definitions) : std::vector{member}) {
            one.presence = std::max(one.presence, member.presence);
            all.push_back(std::move(one));
        }
    }
    return all;
}

} // namespace dsmsg::api::openapi
