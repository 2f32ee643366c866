// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/signing/Parts.h"

#include <QByteArray>

#include "core/base/HeaderText.h"
#include "core/base/Json.h"
#include "core/signing/KindTable.h"

namespace dsmsg::signing {

namespace {

/// Takes the text before `separator` off `rest`, and the separator.
std::string_view takeUntil(std::string_view& rest, char separator)
{
    const std::string_view taken = rest.substr(0, rest.find(separator));
    rest.remove_prefix(std::min(taken.size() + 1, rest.size()));
    return taken;
}

Parts::Found inJson(std::string_view path, std::string_view json)
{
    constexpr std::uint32_t depthMax = 256;
    std::array<JsonValue, 1> value;
    for (std::size_t begin = 0; begin <= path.size();) {
        const std::size_t end = std::min(path.find('.', begin), path.size());
        const std::array name{path.substr(begin, end - begin)};
        value = {};
        if (!readMembers(json, depthMax, name, value) || value[0].missing())
            return {};
        json = value[0].raw;
        begin = end + 1;
    }
    if (value[0].kind == JsonKind::String)
        return {decodeString(json).value_or(std::string(json)), json.substr(1, json.size() - 2)};
    return value[0].kind == JsonKind::Number ? Parts::Found{std::string(json), json} : Parts::Found{};
}

std::string decodedField(std::string_view text)
{
    return QByteArray::fromPercentEncoding(QByteArray(text.data(), std::ssize(text)).replace('+', ' '))
        .toStdString();
}

std::vector<std::string_view> rawFieldsOf(std::string_view form)
{
    constexpr std::size_t fieldsMax = 1000; // the last one holds the rest
    std::vector<std::string_view> fields;
    while (!form.empty())
        fields.push_back(fields.size() + 1 < fieldsMax ? takeUntil(form, '&') : std::exchange(form, {}));
    return fields;
}

Parts::Found inForm(std::string_view path, std::string_view form)
{
    for (std::string_view field : rawFieldsOf(form)) {
        const std::string name = decodedField(takeUntil(field, '='));
        if (name == path)
            return {decodedField(field), field};
        if (path.starts_with(name + '.'))
            return {inJson(path.substr(name.size() + 1), decodedField(field)).text};
    }
    return {};
}

/// Finds the field `name` in a multipart form (RFC 7578).
Parts::Found inMultipart(std::string_view name, std::string_view contentType, std::string_view body)
{
    constexpr std::size_t boundaryMax = 72; // with quotes
    const auto boundaries = markedIn(contentType, ";", "boundary=");
    if (boundaries.empty() || boundaries.front().size() > boundaryMax)
        return {};
    std::string delimiter = std::string("\r\n--").append(boundaries.front());
    std::erase(delimiter, '"');
    const std::string named = std::string(" name=\"").append(name).append("\"");
    while (!body.empty()) {
        const std::string_view part = body.substr(0, body.find(delimiter, 1));
        body.remove_prefix(part.size());
        const std::size_t head = part.find("\r\n\r\n");
        if (head != std::string_view::npos && part.find(named) < head)
            return {std::string(part.substr(head + 4)), part.substr(head + 4)};
    }
    return {};
}

std::string_view valueIn(const Fields& fields, std::string_view name)
{
    const auto found = std::ranges::find(fields, name, &Fields::value_type::first);
    return found == fields.end() ? std::string_view() : found->second;
}

} // namespace

bool Parts::hasForm() const
{
    return sameIgnoringCase(mediaType(contentType), "application/x-www-form-urlencoded");
}

std::string_view Parts::header(std::string_view lowerName) const
{
    const std::string_view text = valueIn(headers, lowerName);
    return text.empty() ? valueIn(headers, aliasOf(lowerName)) : text;
}

Parts::Found Parts::at(std::string_view place) const
{
    std::string_view what = place;
    const std::string_view where = takeUntil(what, ':');
    // By default curl sends JSON with the content type of a form.
    const bool isForm = hasForm() && !body.starts_with('{');
    if (where == "header")
        return {std::string(header(headerOf(place)))};
    if (where == "query")
        return inForm(what, query);
    if (where == "part")
        return inMultipart(what, contentType, body);
    if (where == "json" || (where == "body" && !isForm))
        return inJson(what, body);
    return isForm && !place.empty() ? inForm(what, body) : Found{};
}

std::string Parts::firstAt(std::string_view places) const
{
    std::string text;
    while (text.empty() && !places.empty())
        text = at(takeUntil(places, '|')).text;
    return text;
}

std::string headerOf(std::string_view place)
{
    if (takeUntil(place, ':') != "header")
        return {};
    std::string name(place);
    std::ranges::transform(name, name.begin(), toLowerAscii);
    return name;
}

std::string aliasOf(std::string_view lowerName)
{
    for (const auto& [usual, other] : table::aliases) {
        if (lowerName.starts_with(usual))
            return std::string(other).append(lowerName.substr(usual.size()));
    }
    return std::string(lowerName);
}

Fields formFieldsOf(std::string_view form)
{
    Fields fields;
    for (std::string_view field : rawFieldsOf(form)) {
        const std::string_view name = takeUntil(field, '=');
        fields.emplace_back(decodedField(name), decodedField(field));
    }
    return fields;
}

std::vector<std::string_view> markedIn(std::string_view list, std::string_view separators,
                                       std::string_view mark)
{
    std::vector<std::string_view> found;
    while (!list.empty()) {
        const std::size_t end = std::min(list.find_first_of(separators), list.size());
        if (const std::string_view element = withoutBlanks(list.substr(0, end));
            !element.empty() && element.starts_with(mark))
            found.push_back(element.substr(mark.size()));
        list.remove_prefix(std::min(end + 1, list.size()));
    }
    return found;
}

} // namespace dsmsg::signing
